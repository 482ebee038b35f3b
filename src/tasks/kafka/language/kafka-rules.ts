/** What the shape of the `kafka` task cannot say, and what its parameters become. */

import type { Remark } from '../../../base/errors.ts'
import { BUILTIN_NAMES } from '../../../suite/answers/extractions.ts'
import { nearestAuth } from '../../../suite/contents/auth-rules.ts'
import { isMap, type RawMap, rawDuration } from '../../../suite/notation/raw.ts'
import { isCredentialHeader, parseReference, REFERENCE_HINT } from '../../../suite/notation/references.ts'
import { formatPath, show } from '../../../suite/notation/show.ts'
import { isTemplate, slotsOf } from '../../../suite/templates/template.ts'
import { buildEndpoint, endpointProblems } from '../../common/language/endpoint.ts'
import { readAddress } from '../../common/language/endpoint-url.ts'
import type { BuildAround, RulesAround } from '../../language.ts'
import { type BrokerAddress, type KafkaParameters, TOPIC_NAME } from './kafka-parameters.ts'
import { ENDPOINT, KEYS_OF, type WrittenKafka } from './kafka-schema.ts'

const USUAL_WAIT_MS = 10_000
const USUAL_TIMEOUT_MS = 30_000

type Add = (place: readonly PropertyKey[], message: string, hint: string) => void

export function kafkaProblems(raw: unknown, around: RulesAround): Remark[] {
  if (!isMap(raw)) return []
  // Headers of messages have nothing to do with the log-in.
  const problems = endpointProblems({ ...raw, headers: undefined }, around, ENDPOINT)
  const add: Add = (place, message, hint) => {
    problems.push({ path: formatPath([...around.path, ...place]), message, hint })
  }
  checkAddresses(raw, add)
  const auth = nearestAuth({ raw: raw.auth, path: [...around.path, 'auth'] }, ...around.auth)?.raw
  if (raw.mechanism !== undefined && !(isMap(auth) && auth.basic !== undefined)) {
    const hint = 'give `auth: { basic: { username: …, password: env:NAME } }`, or remove it'
    add(['mechanism'], 'it is for a user name and a password, and there are none', hint)
  }
  if ((raw.produce === undefined) === (raw.consume === undefined)) {
    if (raw.produce !== undefined) add([], 'a step either produces or consumes', 'make two steps of it')
    else if (raw.topic === undefined) add([], 'no topic is named', 'write `produce: TOPIC` or `consume: TOPIC`')
    return problems
  }
  const [action, other] =
    raw.produce === undefined ? (['consume', 'produce'] as const) : (['produce', 'consume'] as const)
  for (const key of KEYS_OF[other].filter((one) => raw[one] !== undefined)) {
    add([key], `it goes with \`${other}\`, and this step has \`${action}\``, 'remove it')
  }
  const topic = raw[action]
  if (typeof topic === 'string' && !isTemplate(topic) && !TOPIC_NAME.test(topic)) {
    add(
      [action],
      `${show(topic)} is no name of a topic`,
      'one has up to 249 letters, digits, dots, dashes and underscores',
    )
  }
  const time = action === 'produce' ? 'gather' : 'wait'
  if ((rawDuration(raw[time]) ?? 0) >= (rawDuration(raw.timeout) ?? USUAL_TIMEOUT_MS)) {
    add([time], 'the step would have timed out by then', 'give it a longer `timeout`, which is 30s unless given')
  }
  if (action === 'produce') checkMessage(raw, add)
  else checkSubscription(raw, add)
  return problems
}

function checkAddresses({ url, brokers }: RawMap, add: Add): void {
  if (typeof url !== 'string') return
  const first = readAddress(url, undefined, ENDPOINT)
  if (!first.ok) return
  if (first.value.url.replace(/\/$/, '') !== first.value.origin) {
    add(['url'], 'the URL has more than host and port', 'name the topic in `produce` or `consume`')
  }
  for (const [index, one] of (Array.isArray(brokers) ? brokers : []).entries()) {
    if (typeof one !== 'string' || brokerOf(one, first.value.secure) !== undefined) continue
    add(
      ['brokers', index],
      `${show(one)} is not the address of a broker`,
      'write host:port; TLS is spoken as `url` says',
    )
  }
}

function brokerOf(text: string, secure: boolean): BrokerAddress | undefined {
  const read = readAddress(
    text.includes('://') ? text : `${secure ? 'kafkas' : 'kafka'}://${text}`,
    undefined,
    ENDPOINT,
  )
  if (!read.ok || read.value.secure !== secure || read.value.url !== `${read.value.origin}/`) return undefined
  return { host: read.value.host, port: read.value.port }
}

function checkMessage({ value, json, partition, headers }: RawMap, add: Add): void {
  if (value === undefined && json === undefined) {
    add([], 'the message has no value', 'give `value` for a text, `json`, or `value: null` for a tombstone')
  }
  if (value !== undefined && json !== undefined) add(['json'], 'a message has one value', 'keep `value` or `json`')
  if (typeof partition === 'string' && !isTemplate(partition) && !/^\d+$/.test(partition)) {
    add(['partition'], `${show(partition)} is no number of a partition`, 'they count from 0')
  }
  for (const [name, one] of Object.entries(isMap(headers) ? headers : {})) {
    if (typeof one !== 'string' || !isCredentialHeader(name) || isTemplate(one) || parseReference(one)) continue
    add(['headers', name], 'a literal credential is not allowed', REFERENCE_HINT)
  }
}

function checkSubscription(raw: RawMap, add: Add): void {
  if (raw.group === '') add(['group'], 'it is empty', 'remove it, to have a new group for each run')
  for (const key of ['consume', 'group']) {
    const text = raw[key]
    const names = typeof text === 'string' ? slotsOf(text).map(({ name }) => name.split(/[.(]/, 1)[0]!) : []
    if (names.some((name) => name !== 'env' && name !== 'node' && BUILTIN_NAMES.includes(name))) {
      add([key], 'it must be known before the run, and stay the same', 'use `{{env.NAME}}`, `{{node}}` or a variable')
    }
  }
}

export function buildKafkaParameters(written: WrittenKafka, around: BuildAround): KafkaParameters {
  const endpoint = buildEndpoint(written, around, ENDPOINT)
  const { produce, consume = '', brokers = [], mechanism = 'plain', clientId = 'vajra' } = written
  const common = { ...endpoint, brokers: brokers.map((one) => brokerOf(one, endpoint.secure)!), mechanism, clientId }
  if (produce === undefined) {
    const { group, from = 'latest', count, wait, allowEmpty = false } = written
    return {
      ...common,
      ...{ action: 'consume', topic: consume, from, allowEmpty },
      scenario: String(around.path[0] === 'scenarios' ? around.path[1] : around.path[0]),
      waitMs: wait ?? Math.min(USUAL_WAIT_MS, endpoint.timeoutMs * 0.9),
      ...(group !== undefined && { group }),
      ...(count !== undefined && { count }),
    }
  }
  const { key, value, json, headers = {}, partition, acks = 'all', compression = 'none', gather = 0 } = written
  return {
    ...common,
    ...{ action: 'produce', topic: produce, headers, acks: acks === 'all' ? -1 : acks, compression, gatherMs: gather },
    ...(value === undefined ? { json } : { value }),
    ...(key !== undefined && { key }),
    ...(partition !== undefined && { partition }),
  }
}
