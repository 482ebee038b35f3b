/** The `redis` task as suites, reports and `vajra tasks` know it. */

import { isMap } from '../../../suite/notation/raw.ts'
import { textsOfJson } from '../../../suite/templates/placed-text.ts'
import { buildEndpoint, endpointLanguage } from '../../common/language/endpoint.ts'
import type { BuildAround, TaskLanguage } from '../../language.ts'
import type { RedisParameters, Words } from './redis-parameters.ts'
import { databaseOf, FORMS, redisProblems, SUBSCRIPTIONS, writtenCommands } from './redis-rules.ts'
import { REDIS, redisSchema, type WrittenRedis } from './redis-schema.ts'
import { explainRedis } from './redis-words.ts'
import { effectOf, readWords } from './words.ts'

const TEMPLATED = [...FORMS, ...SUBSCRIPTIONS]

export const language = {
  ...endpointLanguage,
  title: 'Redis',
  description: 'Sends commands to Redis or Valkey, or listens to channels.',
  category: 'database',
  schema: redisSchema,
  listens: ({ receive, effect }) => receive > 0 || effect === 'blocks',
  answers: ['json', 'regex', 'body', 'header'],
  templates: {
    keys: TEMPLATED,
    textsOf: (raw, path) =>
      Object.entries(isMap(raw) ? raw : {}).flatMap(([key, value]) =>
        (TEMPLATED as string[]).includes(key)
          ? textsOfJson(value, [...path, key])
          : [{ value, path: [...path, key], place: null }],
      ),
  },
  problems: redisProblems,
  build,
  nameOf(written) {
    const key = TEMPLATED.find((one) => written[one] !== undefined) ?? 'receive'
    return key === 'command' ? commandsOf(written)[0]![0].toUpperCase() : key
  },
  explain: explainRedis,
  leastCpuUs: () => 5,
} satisfies TaskLanguage<WrittenRedis, RedisParameters>

function commandsOf(written: WrittenRedis): Words[] {
  return writtenCommands(written).flatMap(([one]) => {
    const words = readWords(one)
    return words.ok ? [words.value] : []
  })
}

function build(written: WrittenRedis, around: BuildAround): RedisParameters {
  const { cluster = false, pool = 1, receive = 0 } = written
  const endpoint = buildEndpoint(written, around, REDIS)
  const commands = commandsOf(written)
  const by = SUBSCRIPTIONS.find((key) => written[key] !== undefined)
  return {
    ...endpoint,
    ...{ database: databaseOf(endpoint.url) ?? 0, cluster, pool, commands, receive },
    form: FORMS.find((key) => written[key] !== undefined) ?? null,
    effect: effectOf(commands),
    ...(by && { subscribe: { by, names: [written[by]!].flat() } }),
  }
}
