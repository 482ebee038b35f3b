/**
 * Whether reports name a step that has become half as slow again, with its second, and nothing where nothing has changed.
 *
 *     npm run bench:changes -- [--cli dist/bin/vajra.js] [--only real|made-up|cost] [--seed 1] [--json] [--save]
 */

import { resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { EXIT } from '../src/base/errors.ts'
import { deriveSeed, mix32 } from '../src/base/random.ts'
import { costOf } from './changes/cost.ts'
import { type MadeUp, madeUpRun, NOISES, reportOf } from './changes/made-up.ts'
import { RUNS, realRuns, SIDE_BY_SIDE } from './changes/real-runs.ts'
import { changeOf, errorOf, isFound, RATE, SECONDS, SLOWER, STEPS, TOLERANCE } from './changes/verdicts.ts'
import { benchmark, publish, say } from './support/benchmark.ts'
import { useProgram, withCluster } from './support/clusters.ts'
import { describeMachine, loadNow, machineText } from './support/machine.ts'
import { markdownTable } from './support/tables.ts'

const PAGE = { file: 'RESULTS-changes.md', title: 'What stands out, counted', told: 'more' }

const MOST = { falseAlarms: 2, missed: 1 }
const TRIALS = 100
const HEADS = ['unchanged: claims a change', `+50 % in one step: found, ± ${TOLERANCE} s`]

interface Part {
  readonly text: string
  readonly ok?: boolean
}

async function real(seed: number): Promise<Part> {
  say(`${RUNS.unchanged + RUNS.changed} runs of ${SECONDS} s, ${SIDE_BY_SIDE} at a time`)
  const runs = await withCluster(async (cluster) => {
    const node = await cluster.startNode('node-1')
    await cluster.formed(1)
    return realRuns(cluster, node, seed)
  })
  for (const { change, report } of runs) {
    const isRight = change === undefined ? report.standsOut === undefined : isFound(report, change)
    if (!isRight) say(`wrong: ${JSON.stringify({ change, told: report.standsOut })}`)
  }
  const falseAlarms = runs.filter(({ change, report }) => !change && report.standsOut !== undefined).length
  const found = runs.flatMap(({ change, report }) =>
    change && isFound(report, change) ? [errorOf(report, change)!] : [],
  )
  const blaming = runs.filter(
    ({ change, report }) =>
      change && report.standsOut?.shifts.some(({ steps }) => steps.some(({ step }) => step !== change.step)),
  )
  const row = [
    `${SECONDS} s, ${STEPS.length} steps, ${RATE}/s each`,
    `${falseAlarms} of ${RUNS.unchanged}`,
    `${found.length} of ${RUNS.changed}`,
    `${Math.max(0, ...found)} s`,
    `${blaming.length} of ${RUNS.changed}`,
  ]
  return {
    text: markdownTable(['real runs', ...HEADS, 'off by at most', 'names another step too'], [row]),
    ok: falseAlarms <= MOST.falseAlarms && RUNS.changed - found.length <= MOST.missed,
  }
}

function madeUp(seed: number): Part {
  const plain = { seconds: SECONDS, steps: STEPS, rate: RATE, noise: NOISES.lognormal }
  const kinds: [string, Omit<MadeUp, 'seed'>][] = [
    ...Object.entries(NOISES).map(([name, noise]): [string, Omit<MadeUp, 'seed'>] => [name, { ...plain, noise }]),
    ['lognormal, 2 % fail', { ...plain, failing: () => 0.02 }],
    ['lognormal, 30 s', { ...plain, seconds: 30 }],
    ['lognormal, 2/s', { ...plain, rate: 2 }],
    ['lognormal, 0.3/s, 10 min', { ...plain, rate: 0.3, seconds: 600 }],
    ['slow wander, 10 min', { ...plain, noise: NOISES['slow wander'], seconds: 600 }],
  ]
  const rows = kinds.map(([name, plan], kind) => {
    say(name)
    const count = (holds: (plan: MadeUp, trial: number) => boolean) => {
      const seeded = (trial: number) => ({ ...plan, seed: mix32(deriveSeed(seed, kind * TRIALS + trial)) })
      return `${Array.from({ length: TRIALS }).filter((_, trial) => holds(seeded(trial), trial)).length} of ${TRIALS}`
    }
    const finds = (one: MadeUp, trial: number) => {
      const change = changeOf(trial, one.seconds)
      const factor = (step: string, second: number) => (step === change.step && second >= change.second ? SLOWER : 1)
      return isFound(reportOf(madeUpRun({ ...one, factor })), change)
    }
    const invents = (one: MadeUp) => {
      const factor = (step: string, second: number) => (step === 'pay' ? 1 + second / one.seconds : 1)
      const told = reportOf(madeUpRun({ ...one, factor })).standsOut?.shifts ?? []
      return told.some(({ reachedAt, steps }) => reachedAt === undefined && steps.some(({ step }) => step === 'pay'))
    }
    return [name, count((one) => reportOf(madeUpRun(one)).standsOut !== undefined), count(finds), count(invents)]
  })
  return { text: markdownTable(['made-up runs', ...HEADS, 'drift to 2 ×: names a second'], rows) }
}

function cost(seed: number): Part {
  const many = Array.from({ length: 100 }, (_, index) => `step-${index}`)
  const changing = (_: string, second: number) => (second % 120 < 60 ? 1 : 2)
  const plans: [string, Omit<MadeUp, 'seed' | 'noise'>][] = [
    ['1 h, 10 steps, 3 nodes, 100/s each', { seconds: 3600, steps: STEPS, rate: 100, nodes: ['a', 'b', 'c'] }],
    ['10 min, 100 steps, 10/s each', { seconds: 600, steps: many, rate: 10 }],
    ['1 h, 10 steps that change each minute', { seconds: 3600, steps: STEPS, rate: 10, factor: changing }],
    ['24 h, 2 steps, 10/s each', { seconds: 86_400, steps: STEPS.slice(0, 2), rate: 10 }],
  ]
  const rows = plans.map(([name, plan]) => {
    say(name)
    const { reportMs, lookingMs } = costOf({ ...plan, seed, noise: NOISES['slow wander'] })
    return [
      name,
      `${Math.round(reportMs)} ms`,
      `${Math.round(lookingMs)} ms`,
      (reportMs / (reportMs - lookingMs)).toFixed(2),
    ]
  })
  return { text: markdownTable(['making a report', 'CPU', 'of it for changes', 'times that without'], rows) }
}

async function main(): Promise<number> {
  const { values } = parseArgs({
    options: {
      cli: { type: 'string', default: 'bin/vajra.ts' },
      only: { type: 'string' },
      seed: { type: 'string', default: '1' },
      json: { type: 'boolean', default: false },
      save: { type: 'boolean', default: false },
    },
  })
  const chosen = Object.entries({ real, 'made-up': madeUp, cost }).filter(([name]) => name === (values.only ?? name))
  if (chosen.length === 0) throw new Error('--only takes real, made-up or cost')
  const loadBefore = loadNow()
  useProgram(resolve(values.cli))
  const parts: Part[] = []
  for (const [, measure] of chosen) parts.push(await measure(Number(values.seed)))
  const machine = describeMachine(loadBefore, values.cli)
  const text = [...parts.map((part) => part.text), machineText(machine)].join('\n\n')
  const command = ['npm run bench:changes --', ...process.argv.slice(2)].join(' ')
  publish({ ...PAGE, command }, { text, data: { machine, parts } }, values)
  return parts.every(({ ok }) => ok !== false) ? EXIT.ok : EXIT.failure
}

await benchmark('changes', main)
