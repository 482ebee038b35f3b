/** What k6, Artillery, Locust and Gatling call the keys of suites, scenarios and steps, and where ours stand. */

import { STRAY_TRIES } from '../../suite/answers/tries.ts'
import { RATE, USERS } from '../../suite/load/written/other-words.ts'
import { keysWithin, type StrayKeys } from '../../suite/notation/issues.ts'
import { type Synonyms, wordsFor } from '../../suite/notation/suggest.ts'
import type { TaskLanguages } from '../../tasks/language.ts'

/** Of whatever fires something. */
const FIRED: Synonyms = {
  ...wordsFor('sleep pause wait delay waitTime', 'think'),
  ...wordsFor('check checks assert asserts assertion assertions validate verify', 'expect'),
  ...wordsFor('capture captures save saveAs', 'extract'),
  ...wordsFor('flow requests tasks exec', 'steps'),
  label: 'name',
}

const { times: _, ...TRIES } = STRAY_TRIES

/** Of steps, groups and parts of a mix. */
export function stepWords(tasks: TaskLanguages): StrayKeys {
  const { synonyms, within } = taskWords(tasks)
  return {
    synonyms: {
      ...FIRED,
      ...wordsFor('if ifTrue condition', 'when'),
      ...wordsFor('loop loops count', 'repeat'),
      times: ['repeat', 'until: { times: 5 }'],
      transaction: 'group',
      ...synonyms,
    },
    within: { ...within, ...TRIES },
  }
}

const OF_LOAD = [
  'rate',
  'users',
  'find',
  'hold',
  'duration',
  'stages',
  'profile',
  'iterations',
  'warmup',
  'thinkTime',
  'arrivals',
]

export function scenarioWords(tasks: TaskLanguages): StrayKeys {
  const { synonyms, within } = taskWords(tasks)
  return {
    name: 'scenarios',
    beside: ['target', 'thresholds', 'setup', 'teardown', 'env', 'variables', 'mode', 'gracefulStop'],
    synonyms: {
      ...FIRED,
      ...wordsFor(USERS, 'load: { users: 50, duration: 30s }'),
      ...wordsFor(`${RATE} throughput`, 'load: { rate: 50/s, duration: 30s }'),
      ...wordsFor('phases ramp rampUp spawnRate', 'load: { stages: … }'),
      ...wordsFor('executor options inject', 'load'),
      ...wordsFor('baseUrl host', 'target'),
      startTime: 'delayAfter',
      weight: 'mix',
      ...synonyms,
    },
    within: { ...within, ...keysAll(OF_LOAD, 'load'), ...TRIES },
  }
}

export function suiteWords(tasks: TaskLanguages): StrayKeys {
  return {
    synonyms: {
      ...wordsFor('baseUrl baseUri host hostname url uri server endpoint origin', 'target'),
      ...wordsFor(`${USERS} users`, 'scenarios: [{ load: { users: 50, duration: 30s } }]'),
      ...wordsFor(`${RATE} rate`, 'scenarios: [{ load: { rate: 50/s, duration: 30s } }]'),
      ...wordsFor('stages phases', 'scenarios: [{ load: { stages: … } }]'),
      ...wordsFor('duration iterations options', 'scenarios: [{ load: … }]'),
      ...wordsFor('scenario tests flow', 'scenarios'),
      ...wordsFor('vars variable', 'variables'),
      ...wordsFor('environment envs', 'env'),
      ...wordsFor('payload feeder feeders csv', 'data'),
      ...wordsFor('before beforeAll onStart', 'setup'),
      ...wordsFor('after afterAll onStop', 'teardown'),
      ...wordsFor('ensure slo slos criteria assertions', 'thresholds'),
      ...wordsFor('insecure insecureSkipTLSVerify', 'tls: { insecure: true }'),
      ...wordsFor('out output export exporters reporters reporting backends', 'outputs'),
      ...wordsFor('trace traces traceparent tempo instrumentHTTP propagator sampling', 'tracing'),
      title: 'name',
    },
    within: keysAll(['load', 'steps', 'mix', ...tasks.keys()], 'scenarios[]'),
  }
}

/** What the tasks are called elsewhere. Whatever is a key of one of them belongs there. */
function taskWords(tasks: TaskLanguages): Required<Pick<StrayKeys, 'synonyms' | 'within'>> {
  const synonyms: Synonyms = Object.assign({}, ...[...tasks.values()].map(({ otherWords }) => otherWords))
  const keys = [...tasks].flatMap(([name, { schema }]) => Object.entries(keysWithin(name, schema))).reverse()
  return { synonyms, within: Object.fromEntries(keys.filter(([key]) => !Object.hasOwn(synonyms, key))) }
}

function keysAll(keys: readonly string[], map: string): Readonly<Record<string, string>> {
  return Object.fromEntries(keys.map((key) => [key, map]))
}
