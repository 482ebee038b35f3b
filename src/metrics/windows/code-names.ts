/**
 * Names that code gives to steps, checks and metrics while it runs. There may be no end to them (addresses with ids): the
 * first ones are told apart, and those that thresholds ask for; all others count as one.
 */

import { LIMITS } from '../../base/limits.ts'
import type { MeasureUnit } from '../../suite/contents/measure-units.ts'
import type { Scenario, Suite } from '../../suite/contents/spec.ts'

/** Under this name counts what got no place of its own. Windows of such steps have no name. */
export const OTHER_NAME = '(other)'

/** Characters of a name. */
export const NAME_LENGTH = LIMITS.checkNameLength

/** Windows with names in one batch, and as many named checks and metrics. Half is left for what thresholds ask for. */
export const NAMED_PER_BATCH = 2 * LIMITS.windowsPerBatch

/** A name as it is kept: not empty, not too long, and the same after it has been sent, stored or printed. */
export function keptName(name: string): string {
  const short = name.length > NAME_LENGTH ? `${name.slice(0, NAME_LENGTH - 1)}…` : name
  return short.toWellFormed().replace(/[\p{Cc}\ufeff]/gu, '\ufffd') || OTHER_NAME
}

/** What the requests are counted as that led a call elsewhere. */
export function redirectsName(call: string): string {
  const end = ' redirects'
  return keptName(call.slice(0, NAME_LENGTH - end.length) + end)
}

/** Values in different units cannot be added up: they are different metrics. */
export function metricKey(name: string, unit: MeasureUnit | null): string {
  return `${name}\n${unit ?? ''}`
}

/** Whether a scenario runs code of users, which may give names, or a task that names its metrics. */
export function givesNames({ needs, steps }: Scenario): boolean {
  return needs !== undefined || steps.some(({ calls, metrics }) => calls === true || metrics !== undefined)
}

/** How many names of one kind a scenario has room for. */
export interface NameBounds {
  readonly names: number
  /** A check or a metric takes one in each step that has it. */
  readonly places: number
  /** What thresholds select by: these come on top. */
  readonly watched: ReadonlySet<string>
}

/** Whatever follows a colon in the metric of a threshold, in quotes or not. */
const SELECTED = /:[ \t]*(?:"((?:[^"\\]|\\.)*)"|([^,"{}]+))/g

export function nameBounds({ scenarios, thresholds }: Pick<Suite, 'scenarios' | 'thresholds'>): NameBounds {
  const places = Math.floor(NAMED_PER_BATCH / 2 / Math.max(1, scenarios.filter(givesNames).length))
  const selected = thresholds.flatMap(({ metric }) => [...metric.matchAll(SELECTED)])
  const watched = selected.map(([, quoted, bare]) => keptName(quoted?.replace(/\\(.)/g, '$1') ?? bare!.trimEnd()))
  return { names: Math.min(LIMITS.namesOfCode, places), places, watched: new Set(watched) }
}

/** Names of one kind. What it has said of one it says ever after, so a request ends under the name it was sent under. */
class Room {
  readonly #bounds: NameBounds
  readonly #names = new Set<string>()
  readonly #places = new Set<string>()

  constructor(bounds: NameBounds) {
    this.#bounds = bounds
  }

  admit(given: string, owner: string): string {
    const { names, places, watched } = this.#bounds
    const name = keptName(given)
    const isWatched = watched.has(name)
    if (name === OTHER_NAME || !(isWatched || this.#names.has(name) || this.#names.size < names)) return OTHER_NAME
    const place = `${name}\n${owner}`
    if (this.#places.has(place)) return name
    if (this.#places.size >= (isWatched ? 2 * places : places)) return OTHER_NAME
    if (!isWatched) this.#names.add(name)
    this.#places.add(place)
    return name
  }
}

/** The names of one scenario, on one thread or one node. */
export class CodeNames {
  readonly #steps: Room
  readonly #checks: Room
  readonly #metrics: Room

  /** @param suite without one, as of the only scenario of a suite without thresholds */
  constructor(suite: Pick<Suite, 'scenarios' | 'thresholds'> = { scenarios: [], thresholds: [] }) {
    const bounds = nameBounds(suite)
    this.#steps = new Room(bounds)
    this.#checks = new Room(bounds)
    this.#metrics = new Room(bounds)
  }

  /** What a call is counted as; {@link OTHER_NAME} when there is no room. */
  step(name: string): string {
    return this.#steps.admit(name, '')
  }

  /** @param window key of the window that it is in */
  check(name: string, window: string): string {
    return this.#checks.admit(name, window)
  }

  /** @param window key of the window that it is in */
  metric(name: string, unit: MeasureUnit | null, window: string): string {
    return this.#metrics.admit(name, metricKey(window, unit))
  }
}
