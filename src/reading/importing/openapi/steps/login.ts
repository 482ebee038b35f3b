/** An operation that gives the bearer token of the others: it is the setup. */

import { mapOf } from '../../../../suite/notation/raw.ts'
import type { Written } from '../../common/importer.ts'
import { jsonPath } from '../journey/expressions.ts'
import { tokenInAnswer } from '../journey/ids.ts'
import type { Stop } from '../journey/journey.ts'
import { type Access, accessOf } from '../requests/security.ts'
import type { Around, StepWriter } from './steps.ts'

const LOGIN = /\/(log-?in|sign[-_]?in|authenticate|token)\/?$/i

export interface Login {
  readonly stop: Stop
  /** Where its answer has the token. */
  readonly from: string
}

const bearerOf = ({ auth }: Access): unknown => (Object.keys(auth).length === 1 ? mapOf(auth).bearer : undefined)

/** Only where nothing is in doubt: one login that stands by itself, and one scheme that wants a token. */
export function loginOf(stops: readonly Stop[], { references, server }: Around): Login | undefined {
  const access = ({ operation }: Stop) => accessOf(operation, new Map(), references, server.origin)
  const [login, other] = stops.flatMap((stop) => {
    const { method, path, servers } = stop.operation
    const isOpen = method === 'POST' && LOGIN.test(path) && !path.includes('{') && servers.length === 0
    const keys = isOpen && bearerOf(access(stop)) === undefined && tokenInAnswer(stop.operation, references)
    return keys ? [{ stop, from: jsonPath(keys) }] : []
  })
  if (login === undefined || other !== undefined || login.stop.sources.size > 0) return undefined
  if (stops.some(({ sources }) => [...sources.values()].some(({ from }) => from === login.stop))) return undefined
  return new Set(stops.flatMap((stop) => bearerOf(access(stop)) ?? [])).size === 1 ? login : undefined
}

/** After the steps that are to send its token. */
export function writeLogin({ stop, from }: Login, writer: StepWriter, { remarks }: Around): Written {
  for (const [step, access] of writer.accesses) {
    if (bearerOf(access) === undefined) continue
    const http = step.http as Written
    http.headers = { ...mapOf(http.headers), authorization: 'Bearer {{setup.token}}' }
    const notes = access.notes.filter((note) => !/TOKEN where the nodes run$/.test(note))
    writer.accesses.set(step, { ...access, auth: 'none', notes })
  }
  // It changes nothing that would hold it back.
  const step = writer.write({ ...stop, effect: 'reads' })
  step.extract = { token: from }
  remarks.comment(step, 'taken to be the login, whose token the others send: give it a user that exists')
  return step
}
