/**
 * The ceiling: the most that a suite can ask of its targets, reckoned before anything is sent. It takes every step to be
 * taken, every try to be needed and every answer to come at once, for the target decides about all three.
 */

import type { Problem } from '../../../base/errors.ts'
import { LIMITS } from '../../../base/limits.ts'
import type { Journey, Step } from '../../../suite/contents/journey-spec.ts'
import { type ClosedLoad, limitOf, type Scenario, type Suite, steeringOf } from '../../../suite/contents/spec.ts'
import { createProfile } from '../../../suite/load/planned/profile.ts'
import { MOST_MS } from '../../../suite/load/written/load-end.ts'
import { formatDuration } from '../../../suite/notation/units.ts'
import { type Allowance, byFlag } from './allowance.ts'

/** What suites have unless they say otherwise, in milliseconds: no ceiling refuses these. */
const USUAL_STOP_MS = 30_000
const USUAL_CHORE_MS = 60_000

const sum = (numbers: readonly number[]): number => numbers.reduce((all, one) => all + one, 0)

function requestsOfStep({ repeat, until, retry, task }: Step, follows = true): number {
  const inTime = until?.atMostMs == null || until.everyMs === 0 ? Infinity : until.atMostMs / until.everyMs
  const waits = until === undefined ? 1 : Math.min(until.times ?? Infinity, Math.floor(inTime) + 1)
  const { redirects = 0 } = (task.parameters.following ?? {}) as { readonly redirects?: number }
  // Each answer that is waited out has its retries anew, and each try its redirects.
  return repeat * waits * (1 + (retry?.times ?? 0)) * (follows ? 1 + redirects : 1)
}

/** Of each course that an iteration may take. */
function requestsOfBranches({ steps, branches }: Journey): number[] {
  return branches.map((branch) => sum(branch.steps.map((index) => requestsOfStep(steps[index]!))))
}

/** Least time between two iterations of a user. `think` has no part in it: a step that fails ends the iteration before. */
function rhythmMs({ thinkTimeMs, segments, repeat, users }: ClosedLoad, pacingMs: number): number {
  const isSteady = segments.every(({ fromUsers, toUsers }) => fromUsers === users && toUsers === users)
  const mayReturn = !isSteady && segments.length * repeat > 1
  // A user that has left with one stage may begin anew with the next.
  const stages = mayReturn ? segments.map(({ durationMs }) => durationMs).filter((ms) => ms > 0) : []
  return Math.min(Math.max(thinkTimeMs, pacingMs), ...stages)
}

/** Most iterations that begin within one second. Whole ones: a rare one still sends all its requests in a row. */
function iterationsASecond({ load, pacingMs }: Scenario): number {
  if (load.model === 'open') return Math.ceil(load.steering?.most ?? createProfile(load).peakRate)
  const inAll = load.warmupMs === 0 ? (limitOf(load) ?? Infinity) : Infinity
  return Math.min(inAll, load.users * Math.ceil(1000 / rhythmMs(load, pacingMs)))
}

export interface Demand {
  readonly iterations: number
  /** Of the longest iteration. */
  readonly requests: number
  /** Requests a second; infinite where nothing but the target bounds them. */
  readonly rate: number
}

export function demandOf(scenario: Scenario): Demand {
  const iterations = iterationsASecond(scenario)
  const requests = Math.max(...requestsOfBranches(scenario))
  return { iterations, requests, rate: iterations === 0 ? 0 : iterations * requests }
}

export function demandText({ iterations, requests, rate }: Demand): string {
  if (!Number.isFinite(rate)) return 'as many requests a second as the target answers'
  return `up to ${rate} requests a second (${iterations} × ${requests}: iterations a second × requests of one)`
}

/** Of the scenarios that begin within one second: all of a parallel suite, and very short ones of a sequential one. */
function together({ scenarios }: Suite, amountOf: (scenario: Scenario) => number): number {
  const from = (at: number) => scenarios.filter(({ startMs }) => startMs >= at && startMs < at + 1000)
  return Math.max(...scenarios.map(({ startMs }) => sum(from(startMs).map(amountOf))))
}

const OPEN_ENDED = 'nobody knows how long a number of iterations takes: give its load a `duration` too'

const isOpenEnded = ({ scenarios }: Suite): boolean =>
  scenarios.some(({ load }) => load.model === 'closed' && limitOf(load) !== undefined && load.durationMs === MOST_MS)

/** What keeps a suite from being run. */
export function runProblems(suite: Suite, allowance: Allowance): Problem[] {
  const problems = [...rateProblems(suite, allowance), ...choreProblems(suite, allowance)]
  const users = together(suite, ({ load }) => (load.model === 'closed' ? load.users : 0))
  if (users > allowance.users) {
    const message = `${users} users are above the ceiling of ${allowance.users}`
    problems.push({ path: 'scenarios', message, hint: `take fewer; or ${byFlag(`--max-users ${users}`)}` })
  }
  const warm = sum(
    suite.scenarios.flatMap(({ steps }) => steps.map(({ task }) => Number(task.parameters.warmConnections ?? 0))),
  )
  const mostWarm = Math.max(allowance.users, allowance.rate)
  if (warm > mostWarm) {
    const message = `${warm} warmConnections are above the ceiling of ${mostWarm}`
    problems.push({ path: 'scenarios', message, hint: 'leave them out: as many are opened as the load needs' })
  }
  return [
    ...problems,
    ...tooLong('scenarios', suite.durationMs, allowance.durationMs).map((problem) =>
      isOpenEnded(suite) ? { ...problem, hint: OPEN_ENDED } : problem,
    ),
    ...tooLong('gracefulStop', suite.gracefulStopMs, Math.max(USUAL_STOP_MS, allowance.durationMs)),
  ]
}

/** How many requests of the longest iteration are redirects that may never come, as a beginning of a hint. */
function redirectsText({ steps, branches }: Journey): string {
  const countOf = (indices: readonly number[], follows: boolean) =>
    sum(indices.map((index) => requestsOfStep(steps[index]!, follows)))
  const [longest = []] = branches.map((branch) => branch.steps).sort((a, b) => countOf(b, true) - countOf(a, true))
  const all = countOf(longest, true)
  const redirects = all - countOf(longest, false)
  return redirects > 0
    ? `${redirects} of the ${all} requests of an iteration are redirects: lower \`redirects\`; or `
    : ''
}

/** @param less what helps where all is bounded */
function rateHint(scenario: Scenario, { iterations, requests }: Demand, less: string): string {
  if (steeringOf(scenario.load)?.most === LIMITS.rate)
    return 'give its `find` or `hold` a `most`: the highest rate that it may try'
  if (!Number.isFinite(iterations))
    return 'users have no rate of their own: give the scenario a `pacing`, as 1s, or its load a `thinkTime`; or take a `rate`'
  return Number.isFinite(requests) ? redirectsText(scenario) + less : 'give `until` a number of `times`'
}

function rateProblems(suite: Suite, allowance: Allowance): Problem[] {
  const rate = together(suite, (scenario) => demandOf(scenario).rate)
  if (rate <= allowance.rate) return []
  const ceiling = `above the ceiling of ${allowance.rate}/s`
  const less = `take less load, or fewer steps, repeats, tries and redirects; or ${byFlag(Number.isFinite(rate) ? `--max-rate ${rate}/s` : 'a higher --max-rate')}`
  const alone = suite.scenarios.flatMap((scenario, index) => {
    const demand = demandOf(scenario)
    if (demand.rate <= allowance.rate) return []
    const hint = rateHint(scenario, demand, less)
    return [{ path: `scenarios[${index}]`, message: `${demandText(demand)}: ${ceiling}`, hint }]
  })
  if (alone.length > 0) return alone
  return [{ path: 'scenarios', message: `together up to ${rate} requests a second: ${ceiling}`, hint: less }]
}

function choreProblems(suite: Suite, allowance: Allowance): Problem[] {
  return (['setup', 'teardown'] as const).flatMap((name) => {
    const chore = suite[name]
    if (chore === undefined) return []
    return [
      ...tooMany(name, sum(requestsOfBranches(chore)), allowance),
      ...tooLong(`${name}Timeout`, chore.timeoutMs, Math.max(USUAL_CHORE_MS, allowance.durationMs)),
    ]
  })
}

/** What keeps it from being tried. Its load plays no part, and nobody thinks: all requests may come within a second. */
export function trialProblems(suite: Suite, only: number | null, allowance: Allowance): Problem[] {
  const { setup, scenarios, teardown } = suite
  // One that uses values has the scenario that stores them taken first.
  const tried = scenarios.filter(({ store }, index) => only === null || only === index || store !== undefined)
  const parts = [setup, ...tried, teardown].filter((part) => part !== undefined)
  return [
    ...tooMany('scenarios', sum(parts.flatMap(requestsOfBranches)), allowance),
    ...choreProblems(suite, allowance),
  ]
}

function tooMany(path: string, requests: number, { rate }: Allowance): Problem[] {
  if (requests <= rate) return []
  const message = `up to ${requests} requests in a row: above the ceiling of ${rate}/s`
  return [
    { path, message, hint: `take fewer steps, repeats, tries and redirects; or ${byFlag('a higher --max-rate')}` },
  ]
}

function tooLong(path: string, ms: number, mostMs: number): Problem[] {
  if (ms <= mostMs) return []
  const message = `${formatDuration(ms)} is above the ceiling of ${formatDuration(mostMs)}`
  return [{ path, message, hint: `make it shorter; or ${byFlag(`--max-duration ${formatDuration(ms)}`)}` }]
}
