/** What coordination needs to know of a suite, and nothing more. */

import { LIMITS } from '../../base/limits.ts'
import { rowsOfUse } from '../../suite/contents/data-spec.ts'
import {
  limitOf,
  type OnNodeLoss,
  type ShareStrategy,
  type Steering,
  type Suite,
  steeringOf,
} from '../../suite/contents/spec.ts'
import { type Division, divisionsOf } from '../../suite/steps/divisions.ts'

/** When a scenario has load. */
export interface ScenarioFacts {
  readonly name: string
  readonly startMs: number
  /** Warm-up plus measured part. */
  readonly durationMs: number
  /** What its load is counted in: arrivals per second, or users. */
  readonly unit: 'rate' | 'users'
  /** Its rate follows what is measured, from the one rate up to the other. Left out where it does not. */
  readonly steered?: Pick<Steering, 'kind' | 'from' | 'most'>
}

export interface DivisionFacts extends Division {
  /** As of the run, but of these scenarios alone. */
  readonly userRows?: number
}

export interface RunFacts {
  readonly suite: string
  readonly onNodeLoss: OnNodeLoss
  readonly shares: ShareStrategy
  /** Planned length of the run. */
  readonly durationMs: number
  readonly gracefulStopMs: number
  readonly scenarios: readonly ScenarioFacts[]
  /**
   * Set where iterations of users split the rows of a data source: the fewest rows that any scenario has of one. Each
   * node of the start has rows of its own, and only these nodes may fire. Infinite where that is so because users split a
   * number of iterations. Left out where nodes may come and go.
   */
  readonly userRows?: number
  /** What users may have none left of before the load is over: `iterations`, `rows of data`. Left out for nothing. */
  readonly usersEndWith?: string
  /** The longest time that the setup, or the teardown, may take; null where there is none. */
  readonly setupMs: number | null
  readonly teardownMs: number | null
  /** Left out where every node can fire every scenario. */
  readonly divisions?: readonly DivisionFacts[]
  /** What a node must have to run the setup, or the teardown; left out for nothing. */
  readonly choreNeeds?: { readonly setup?: readonly string[]; readonly teardown?: readonly string[] }
}

/** At least one. */
export function divisionsIn({ divisions, scenarios, userRows }: RunFacts): readonly DivisionFacts[] {
  return divisions ?? [{ scenarios: [...scenarios.keys()], needs: [], ...(userRows !== undefined && { userRows }) }]
}

/** How often the loads of a run may be changed. */
export function mostRevisions({ scenarios }: RunFacts): number {
  return scenarios.some(({ steered }) => steered !== undefined) ? LIMITS.steeredRevisions : LIMITS.revisionsPerRun
}

export function factsOf(suite: Suite): RunFacts {
  return {
    suite: suite.name,
    onNodeLoss: suite.onNodeLoss,
    shares: suite.shares,
    durationMs: suite.durationMs,
    gracefulStopMs: suite.gracefulStopMs,
    setupMs: suite.setup?.timeoutMs ?? null,
    teardownMs: suite.teardown?.timeoutMs ?? null,
    scenarios: suite.scenarios.map(({ name, startMs, durationMs, load }) => {
      const steering = steeringOf(load)
      const steered = steering && { steered: { kind: steering.kind, from: steering.from, most: steering.most } }
      return { name, startMs, durationMs, unit: load.model === 'open' ? 'rate' : 'users', ...steered }
    }),
    ...userRows(suite),
    ...usersEndWith(suite),
    ...divisions(suite),
    ...choreNeeds(suite),
  }
}

function divisions(suite: Suite): Pick<RunFacts, 'divisions'> {
  const all = divisionsOf(suite).map((division) => {
    const scenarios = division.scenarios.map((index) => suite.scenarios[index]!)
    return { ...division, ...userRows({ ...suite, scenarios }) }
  })
  return all.some(({ needs }) => needs.length > 0) ? { divisions: all } : {}
}

function choreNeeds({ setup, teardown }: Suite): Pick<RunFacts, 'choreNeeds'> {
  const needs = { ...(setup?.needs && { setup: setup.needs }), ...(teardown?.needs && { teardown: teardown.needs }) }
  return Object.keys(needs).length === 0 ? {} : { choreNeeds: needs }
}

function usersEndWith({ scenarios, data = [] }: Suite): Pick<RunFacts, 'usersEndWith'> {
  const closed = scenarios.filter(({ load }) => load.model === 'closed')
  const rowsEnd = closed.some(({ data: uses = [] }) => uses.some(({ source }) => data[source]!.onEnd === 'stop'))
  const ends = [
    ...(closed.some(({ load }) => limitOf(load) !== undefined) ? ['iterations'] : []),
    ...(rowsEnd ? ['rows of data'] : []),
  ]
  return ends.length === 0 ? {} : { usersEndWith: ends.join(' or ') }
}

function userRows({ scenarios, data = [] }: Suite): { readonly userRows?: number } {
  const rows = scenarios.flatMap(({ load, data: uses = [] }) => {
    if (load.model === 'open') return []
    const split = uses.flatMap((use) => {
      const source = data[use.source]!
      return source.share === 'split' && source.per === undefined ? [rowsOfUse(source, use)] : []
    })
    // A node without iterations of its own has nothing to do: that is no mistake, as too few rows are.
    return limitOf(load) !== undefined ? [...split, Number.POSITIVE_INFINITY] : split
  })
  return rows.length === 0 ? {} : { userRows: Math.min(...rows) }
}
