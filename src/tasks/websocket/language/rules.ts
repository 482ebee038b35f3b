/** What the shape of the `websocket` task cannot say. Takes raw input, and skips what the shape has refused. */

import type { Remark } from '../../../base/errors.ts'
import { isMap, type RawMap } from '../../../suite/notation/raw.ts'
import { formatPath, show } from '../../../suite/notation/show.ts'
import { isTemplate } from '../../../suite/templates/template.ts'
import { endpointProblems } from '../../common/language/endpoint.ts'
import { receiveProblems } from '../../common/language/receive.ts'
import { webProblems } from '../../common/language/web-request.ts'
import type { RulesAround } from '../../language.ts'
import { isCloseCode, octetsOf, REASON_BYTES } from './parameters.ts'
import { longForm, mapSchema, RULES } from './shape.ts'

/** @param key null for the step as a whole */
type Add = (key: string | null, message: string, hint: string, isWarning?: boolean) => void

const OF_CONNECTING = ['headers', 'protocols', 'compression', 'auth', 'tls', 'proxy', 'socket']
const ACTIONS = ['send', 'binary', 'receive', 'count', 'ping', 'wait', 'close']

const OWN_HEADERS = {
  'sec-websocket-protocol': 'write `protocols: [NAME]`',
  'sec-websocket-extensions': 'write `compression: true`',
  'sec-websocket-key': 'remove it',
  'sec-websocket-version': 'remove it',
}

export function rawStep(raw: unknown): RawMap {
  if (typeof raw === 'string') return longForm(raw)
  return isMap(raw) ? raw : {}
}

export function problems(raw: unknown, around: RulesAround): Remark[] {
  if (typeof raw !== 'string' && !isMap(raw)) return []
  const step = rawStep(raw)
  const { path } = around
  const placeOf = (key: string | null): string => formatPath(key === null || !isMap(raw) ? path : [...path, key])
  const found: Remark[] = [...receiveProblems(step.receive, [...path, 'receive'])]
  const add: Add = (key, message, hint, isWarning = false) => {
    found.push({ path: placeOf(key), message, hint, ...(isWarning && { isWarning }) })
  }
  const address = step.connect ?? step.url
  if (address !== undefined) {
    const ofUrl = formatPath([...path, 'url'])
    const place = placeOf(step.connect === undefined ? 'url' : 'connect')
    const ofEndpoint = endpointProblems({ ...step, url: address }, around, RULES)
    found.push(...ofEndpoint.map((one) => (one.path === ofUrl ? { ...one, path: place } : one)))
    found.push(...webProblems(step, around, OWN_HEADERS))
    addressProblems(step, add)
  } else if (Object.keys(step).every((key) => key in mapSchema.shape)) laterProblems(step, around, add)
  messageProblems(step, add)
  closeProblems(step.close, add)
  return found
}

function addressProblems(step: RawMap, add: Add): void {
  const { connect, url, protocols } = step
  if (connect !== undefined && url !== undefined) add('url', '`connect` and `url` are both given', 'keep one of them')
  else if (url !== undefined) {
    const hint = 'write `connect` in place of `url`: that opens a connection for the iteration'
    const misplaced = ['close', 'connection'].find((key) => step[key] !== undefined)
    if (misplaced !== undefined)
      add(misplaced, 'the connection of `url` is kept for later iterations, and not for later steps', hint)
    else if ((step.send ?? step.binary ?? step.ping) === undefined) add('url', 'nothing is sent to this URL', hint)
  }
  const names = Array.isArray(protocols) ? protocols.filter((one) => typeof one === 'string') : []
  for (const [index, name] of names.entries()) {
    if (names.indexOf(name) < index) add('protocols', `${show(name)} is offered twice`, 'remove one')
    else if (!isTemplate(name) && !/^[!#$%&'*+.^_`|~0-9A-Za-z-]+$/.test(name)) {
      add('protocols', `${show(name)} is not the name of a subprotocol`, 'use letters, digits, dots and dashes')
    }
  }
}

/** Of a step that goes on with the connection of an earlier one. */
function laterProblems(step: RawMap, { path, connections = [] }: RulesAround, add: Add): void {
  for (const key of OF_CONNECTING.filter((one) => step[one] !== undefined)) {
    add(key, 'this step opens no connection', 'move it to the step that has `connect`')
  }
  if (ACTIONS.every((key) => step[key] === undefined)) {
    return add(null, 'the step does nothing', 'give it `connect`, `send`, `receive`, `ping`, `wait` or `close`')
  }
  const suite = connections.at(-1)?.raw
  if (suite === undefined) return
  const { scenarios, setup, teardown } = suite
  const own = path[0] === 'scenarios' && Array.isArray(scenarios) ? scenarios[Number(path[1])] : [setup, teardown]
  const opened = openedIn(own)
  if (opened.includes(step.connection)) return
  const named = typeof step.connection === 'string' ? ` ${show(step.connection)}` : ''
  const other = opened.find((name) => typeof name === 'string')
  const hint =
    other === undefined
      ? `open it in an earlier step, \`websocket: { connect: /path${named && `, connection: ${step.connection}`} }\`; or give this one a \`url\``
      : `name one that a step opens: \`connection: ${other}\``
  add(
    named === '' ? null : 'connection',
    `no step opens ${named === '' ? 'a connection without a name' : `the connection${named}`}`,
    hint,
  )
}

/** Names of the connections that steps open, undefined for one without. */
function openedIn(entry: unknown): unknown[] {
  if (Array.isArray(entry)) return entry.flatMap(openedIn)
  if (!isMap(entry)) return []
  const step = rawStep(entry.websocket)
  // A key that is not known may be meant for `connect`, and is told where it stands.
  const opens = step.connect !== undefined || Object.keys(step).some((key) => !(key in mapSchema.shape))
  return [...(opens ? [step.connection] : []), ...openedIn(entry.steps), ...openedIn(entry.mix)]
}

function messageProblems({ send, binary }: RawMap, add: Add): void {
  if (send !== undefined && binary !== undefined)
    add('binary', 'a step sends one message', 'give `binary` a step of its own')
  const [only, ...more] = isMap(send) ? Object.keys(send) : []
  if (more.length === 0 && (only === 'json' || only === 'binary')) {
    const hint =
      only === 'json'
        ? 'if only what is in it is meant, write that right under `send`'
        : 'write `binary` in place of `send`'
    add('send', `this is sent as JSON, with the key \`${only}\` in it`, hint, true)
  }
  if (!isMap(binary)) return
  if (Object.keys(binary).length !== 1)
    add('binary', 'it takes one of `base64`, `hex` and `file`', 'for example { hex: 01ff }')
  for (const encoding of ['base64', 'hex'] as const) {
    const text = binary[encoding]
    if (typeof text !== 'string' || isTemplate(text) || octetsOf(text, encoding) !== undefined) continue
    add('binary', `${show(text)} is not ${encoding}`, `for example ${encoding === 'hex' ? '01ff' : 'Af8='}`)
  }
}

function closeProblems(close: unknown, add: Add): void {
  const { code, reason } = isMap(close) ? close : { code: close, reason: undefined }
  if (typeof code === 'number' && !isCloseCode(code)) {
    add('close', `${code} is no code that may be sent`, 'write 1000 to 1003, 1007 to 1014, or 3000 to 4999')
  }
  if (typeof reason === 'string' && new TextEncoder().encode(reason).length > REASON_BYTES) {
    add('close', `the reason is longer than ${REASON_BYTES} bytes`, 'make it shorter')
  }
}
