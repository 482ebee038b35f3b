/** The `kafka` task as suites, reports and `vajra tasks` know it. */

import { isMap } from '../../../suite/notation/raw.ts'
import { isCredentialHeader, looksLikeReference } from '../../../suite/notation/references.ts'
import { isSigned, PLAIN, type PlacedText, textsOfJson } from '../../../suite/templates/placed-text.ts'
import { endpointLanguage } from '../../common/language/endpoint.ts'
import type { TaskLanguage } from '../../language.ts'
import { type KafkaParameters, originOf } from './kafka-parameters.ts'
import { buildKafkaParameters, kafkaProblems } from './kafka-rules.ts'
import { kafkaSchema, type WrittenKafka } from './kafka-schema.ts'
import { explainKafka } from './kafka-words.ts'

const TEXTS = ['produce', 'key', 'value', 'partition', 'consume', 'group']

function textsOf(raw: unknown, path: readonly PropertyKey[]): PlacedText[] {
  if (!isMap(raw)) return []
  const headers = Object.entries(isMap(raw.headers) ? raw.headers : {}).map(([name, value]) => {
    const text = String(value)
    const place = { forms: [], answersOnly: isCredentialHeader(name) && !isSigned(text) }
    return { value, path: [...path, 'headers', name], place: looksLikeReference(text) ? null : place }
  })
  return [
    ...TEXTS.map((key) => ({ value: raw[key], path: [...path, key], place: PLAIN })),
    ...textsOfJson(raw.json, [...path, 'json']),
    ...headers,
    ...['auth', 'clientId'].map((key) => ({ value: raw[key], path: [...path, key], place: null })),
  ]
}

export const language = {
  ...endpointLanguage,
  title: 'Kafka',
  description: 'Produces a message to a topic of Kafka, or consumes messages in a group.',
  category: 'network',
  schema: kafkaSchema,
  metrics: { kafka_lag: 'count', kafka_age: 'ms' },
  listens: ({ action }) => action === 'consume',
  answers: ['json', 'header', 'regex', 'body'],
  templates: { keys: [...TEXTS, 'json', 'headers'], textsOf },
  problems: kafkaProblems,
  build: buildKafkaParameters,
  nameOf: ({ produce, consume }) => (produce === undefined ? `consume ${consume}` : `produce ${produce}`),
  targetsOf: (parameters) => [
    ...endpointLanguage.targetsOf(parameters),
    ...parameters.brokers.map((broker) => originOf(broker, parameters.secure)),
  ],
  explain: explainKafka,
} satisfies TaskLanguage<WrittenKafka, KafkaParameters>
