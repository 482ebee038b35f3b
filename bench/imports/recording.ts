/** What a file says that its server answers. */

import type { RawMap } from '../../src/suite/notation/raw.ts'

/** Stands for every credential and for every value that a file leaves open. */
export const MADE_UP = 'made-up'

export interface Answer {
  readonly status: number
  readonly headers: readonly (readonly [name: string, value: string])[]
  readonly body: string | Uint8Array
}

export interface Recording {
  /** To a request: `untold` where the file has the request and no answer, `unknown` where it lacks the request. */
  answerTo(method: string, url: URL): Answer | 'untold' | 'unknown'
}

export type ReadRecording = (data: RawMap) => Recording

export const NO_RECORDING: Recording = { answerTo: () => 'untold' }

export interface Route {
  readonly method: string
  /** The end of a path; `*` stands for a value. What comes before it is the server's. */
  readonly path: string
}

/** Those that fit a request, and of them the ones that leave the least open. */
export function closest<One extends Route>(routes: readonly One[], method: string, { pathname }: URL): One[] {
  const fitting = routes.filter((route) => route.method === method && patternOf(route).test(pathname))
  const told = ({ path }: Route) => path.replaceAll('*', '').length
  const most = Math.max(...fitting.map(told))
  return fitting.filter((route) => told(route) === most)
}

function patternOf({ path }: Route): RegExp {
  const pieces = path.split('*').map((piece) => piece.replace(/[^\w/]/g, '\\$&'))
  return new RegExp(`${pieces.join('[^/]+')}$`)
}

/** Of requests that are alike each gets the next answer, and the last one stays. */
export function inTurn<One>(): (alike: readonly One[]) => One | undefined {
  const used = new Set<One | undefined>()
  return (alike) => {
    const next = alike.find((one) => !used.has(one)) ?? alike.at(-1)
    used.add(next)
    return next
  }
}
