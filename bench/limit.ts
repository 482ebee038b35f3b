/**
 * How near `vajra limit` comes to limits that are known, and how long it takes: on meshes of three, of which every other one
 * has its coordinator killed in the middle.
 *
 *     npm run bench:limit -- [--rounds 10] [--lanes 5] [--only cliff,noise] [--cli dist/bin/vajra.js] [--json] [--save]
 */

import { resolve } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { parseArgs } from 'node:util'
import { Cluster } from '../examples/support/cluster.ts'
import { EXIT } from '../src/base/errors.ts'
import { seededRandom } from '../src/base/random.ts'
import type { LimitReport } from '../src/metrics/documents/steering-document.ts'
import { startLimitedServer } from '../test/support/limited-server.ts'
import { TARGET_NAMES, type TargetName, UNTIL } from '../test/support/limited-targets.ts'
import { benchmark, publish, say } from './support/benchmark.ts'
import { describeMachine, loadNow, machineText } from './support/machine.ts'
import { quantile } from './support/quantiles.ts'
import { markdownTable } from './support/tables.ts'

const SOURCES = 'bin/vajra.ts'
/** Limits are drawn from these, in requests a second; `most` is so many times the limit. */
const [LOWEST, HIGHEST] = [150, 500]
const MOST_TIMES = 1.4
/** The coordinator is killed between these seconds. */
const [KILL_FROM, KILL_TO] = [15, 55]
const WITHIN = 0.05
const IN_SECONDS = 180
/** The target counts what came in so many seconds together: on the way, single ones give to each other. */
const COUNTED_SECONDS = 3

const PAGE = {
  file: 'RESULTS-limit.md',
  title: 'Limits that are known, and what is found',
  command: 'npm run bench:limit -- --save',
  told: 'how it is measured',
  anchor: '#finding-limits-npm-run-benchlimit',
}

interface Case {
  readonly name: TargetName
  readonly isKilled: boolean
  readonly seed: number
}

interface Result extends Case {
  readonly limit: number
  readonly found: LimitReport
  /** Of the rate that is told, as a part of the limit. */
  readonly error: number
  readonly seconds: number
  /** As parts of `most`: the highest rate that was asked for, and that came. */
  readonly asked: number
  readonly came: number
}

async function search(one: Case, cli: string): Promise<Result> {
  const random = seededRandom(one.seed)
  const limit = Math.round(LOWEST * (HIGHEST / LOWEST) ** random())
  const most = Math.round(MOST_TIMES * limit)
  const [cluster, target] = [new Cluster({}, cli), await startLimitedServer({ ...one, limit })]
  try {
    const nodes = await cluster.startNodes(['a', 'b', 'c'], ['--pacing', 'eco'])
    await cluster.formed(3, 60_000)
    const flags = ['--until', UNTIL.join(), '--most', `${most}`, '--node', nodes.map(({ http }) => http).join()]
    const begun = performance.now()
    const command = cluster.command(['limit', target.url, ...flags, '--json', '--quiet', '--yes'], 660_000)
    if (one.isKilled) {
      await sleep(1000 * (KILL_FROM + (KILL_TO - KILL_FROM) * random()))
      await cluster.kill(await cluster.coordinator())
    }
    const { stdout, stderr } = await command
    const seconds = (performance.now() - begun) / 1000
    if (stdout === '') throw new Error(stderr)
    const found = JSON.parse(stdout) as LimitReport
    const counts = await target.seconds()
    const sums = counts.map((_, at) => counts.slice(at, at + COUNTED_SECONDS).reduce((sum, count) => sum + count))
    const asked = Math.max(...found.trials.map(({ rate }) => rate)) / most
    const error = (found.holds?.rate ?? 0) / limit - 1
    return { ...one, limit, found, error, seconds, asked, came: Math.max(...sums) / COUNTED_SECONDS / most }
  } finally {
    await Promise.all([cluster.close(), target.close()])
  }
}

const percent = (part: number): string => `${part > 0 ? '+' : ''}${(100 * part).toFixed(1)} %`

const isGood = ({ error, seconds, found }: Result): boolean =>
  Math.abs(error) <= WITHIN && seconds < IN_SECONDS && found.outcome === 'found' && found.by === 'target'

function rowOf(results: readonly Result[]): string[] {
  const { name, isKilled } = results[0]!
  const sorted = (of: (one: Result) => number) => results.map(of).sort((a, b) => a - b)
  const [errors, times] = [sorted(({ error }) => error), sorted(({ seconds }) => seconds)]
  return [
    name,
    isKilled ? 'killed' : 'stays',
    `${results.filter(isGood).length} of ${results.length}`,
    `${percent(quantile(errors, 0.5))} (${percent(errors[0]!)} to ${percent(errors.at(-1)!)})`,
    `${quantile(times, 0.5).toFixed(0)} (${times.at(-1)!.toFixed(0)})`,
    sorted(({ asked }) => asked)
      .at(-1)!
      .toFixed(3),
    sorted(({ came }) => came)
      .at(-1)!
      .toFixed(3),
  ]
}

async function main(): Promise<number> {
  const { values } = parseArgs({
    options: {
      rounds: { type: 'string', default: '10' },
      lanes: { type: 'string', default: '5' },
      only: { type: 'string', default: TARGET_NAMES.join() },
      cli: { type: 'string', default: SOURCES },
      json: { type: 'boolean', default: false },
      save: { type: 'boolean', default: false },
    },
  })
  const [rounds, lanes, loadBefore] = [Number(values.rounds), Number(values.lanes), loadNow()]
  const kinds = TARGET_NAMES.filter((name) => values.only.split(',').includes(name)).flatMap((name) =>
    [false, true].map((isKilled) => ({ name, isKilled })),
  )
  const cases = Array.from({ length: rounds }, () => kinds).flatMap((all, round) =>
    all.map((kind, at) => ({ ...kind, seed: 1 + 100 * round + at })),
  )
  const results: Result[] = []
  const lane = async (index: number) => {
    // Nodes that start together would take the CPUs from those that fire.
    await sleep(index * 15_000)
    for (let one = cases.shift(); one !== undefined; one = cases.shift()) {
      const result = await search(one, resolve(values.cli))
      const { name, isKilled, limit, error, seconds, found } = result
      results.push(result)
      say(`${name}${isKilled ? ', killed' : ''}: ${limit}/s ${percent(error)} in ${seconds.toFixed(0)} s, ${found.by}`)
      if (!isGood(result)) say(JSON.stringify(found.trials))
    }
  }
  await Promise.all(Array.from({ length: lanes }, (_, index) => lane(index)))
  const groups = kinds.map((kind) => results.filter((one) => one.name === kind.name && one.isKilled === kind.isKilled))
  const machine = describeMachine(loadBefore, values.cli === SOURCES ? 'the sources' : values.cli)
  const heads = ['target', 'coordinator', 'within 5 % and 3 min', 'error: median (range)', 'seconds: median (most)']
  const text = [
    markdownTable([...heads, 'asked, of `most`', 'came, of `most`'], groups.map(rowOf)),
    `Limits from ${LOWEST}/s to ${HIGHEST}/s, found from 10/s; ${lanes} meshes of three side by side.`,
    machineText(machine),
  ].join('\n\n')
  publish(PAGE, { text, data: { results, machine } }, values)
  const isMet = groups.every((group) => group.filter(isGood).length >= 0.9 * group.length)
  return isMet && results.every(({ asked }) => asked <= 1) ? EXIT.ok : EXIT.failure
}

await benchmark('limit', main)
