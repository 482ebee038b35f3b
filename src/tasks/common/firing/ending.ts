/** How an execution has ended, made of whatever its task answered. */

import { LIMITS } from '../../../base/limits.ts'
import type { RawAnswer } from '../../../suite/answers/answer.ts'
import { exactJson } from '../../../suite/notation/exact-json.ts'
import { isMap } from '../../../suite/notation/raw.ts'
import type { Called } from '../../firing.ts'
import { NO_STATUS, Outcome } from '../../lane.ts'
import { answerOf } from '../../sdk-values.ts'

export interface Ending extends Called {
  /** Names and values of the headers in turns. */
  readonly fields: readonly string[]
  /** Of a failure: the target has answered, and refused. */
  readonly isRefusal?: true
}

const NO_BODY = new Uint8Array()
const NO_HEADERS: Ending['headers'] = Object.freeze({})
const NO_FIELDS: Ending['fields'] = Object.freeze([])

export function failed(kind: string, cause: string | null = null): Ending {
  const outcome = new Outcome().begin(kind)
  outcome.cause = cause
  return { outcome, headers: {}, fields: [], data: undefined }
}

/** Of an execution that never began. */
export function unsent(kind: string, cause: string | null = null): Ending {
  const ending = failed(kind, cause)
  ending.outcome.left = false
  return ending
}

/**
 * @param label what stands before the cause of a failure
 * @throws what looking at the result throws
 */
export function endingOf(result: unknown, label: string, redact: (text: string) => string): Ending {
  if (!isMap(result) || typeof result.ok !== 'boolean') {
    const what = result === undefined || result === null ? 'nothing' : `a value of type ${typeof result}`
    return failed('invalid_result', `${label}returned ${what}, not success() or failure()`)
  }
  const { ok, kind, error = 'failed', answer } = result
  let ending = succeeded(ok ? result.data : answer)
  if (!ok) {
    ending.outcome.kind = kindOf(kind, redact)
    ending.outcome.cause = `${label}${redact(String(error)).replaceAll(/\s+/g, ' ')}` || null
    if (answer !== undefined) ending = { ...ending, isRefusal: true }
  }
  ending.outcome.bytesSent = bytesOf(result.bytesSent)
  ending.outcome.bytesReceived = bytesOf(result.bytesReceived)
  return ending
}

function succeeded(given: unknown): Ending {
  if (given === undefined) return { outcome: new Outcome(), headers: NO_HEADERS, fields: NO_FIELDS, data: undefined }
  const { status = NO_STATUS, headers: named = {}, data } = answerOf(given)
  const outcome = new Outcome()
  outcome.status = status
  const headers: Record<string, string> = {}
  const fields: string[] = []
  for (const name of Object.keys(named)) {
    const value = named[name]
    if (value === undefined) continue
    if (Array.isArray(value)) for (const one of value) fields.push(name, String(one))
    else fields.push(name, String(value))
    headers[name.toLowerCase()] = Array.isArray(value) ? value.map(String).join(', ') : String(value)
  }
  return { outcome, headers, fields, data }
}

function kindOf(kind: unknown, redact: (text: string) => string): string {
  return typeof kind === 'string' && kind !== '' ? redact(kind).slice(0, LIMITS.errorKindLength) : 'failure'
}

export function bytesOf(bytes: unknown): number {
  return Number.isSafeInteger(bytes) && (bytes as number) > 0 ? (bytes as number) : 0
}

/** An answer as steps look at it. @throws where its data cannot be written as JSON */
export function rawAnswerOf({ outcome, fields, data, isRefusal }: Ending, wantsBody: boolean): RawAnswer {
  const body = wantsBody ? bodyOf(data) : NO_BODY
  return { status: Math.max(0, outcome.status), headers: fields, body, ...(isRefusal && { isRefusal }) }
}

function bodyOf(data: unknown): Uint8Array {
  if (data instanceof Uint8Array) return data
  return Buffer.from(typeof data === 'string' ? data : (exactJson(data) ?? ''))
}
