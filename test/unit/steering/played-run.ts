/** A steered run in virtual time: nodes fire the plan at a model of a target, and a coordinator decides by their windows. */

import assert from 'node:assert/strict'
import { deriveSeed } from '../../../src/base/random.ts'
import type { Report } from '../../../src/metrics/documents/report-document.ts'
import type { LoadRevision } from '../../../src/metrics/documents/run-course.ts'
import { buildReport } from '../../../src/metrics/report/build-report.ts'
import { Histogram } from '../../../src/metrics/windows/histogram.ts'
import type { WindowBatch } from '../../../src/metrics/windows/window.ts'
import { RunWatch } from '../../../src/node/runs/book/run-watch.ts'
import { parseSuite } from '../../../src/reading/suites/parse.ts'
import type { OpenLoad, Suite } from '../../../src/suite/contents/spec.ts'
import { planArrivals } from '../../../src/suite/load/planned/arrivals.ts'
import type { Answering } from '../../support/limited-targets.ts'
import { batch, counts, header, participant, window } from '../metrics/fixtures.ts'

export interface Play {
  readonly load: object
  readonly target: Answering
  /** The coordinator, which fires half, is killed in this second: its share is not fired for two, and nobody decides. */
  readonly killedAt?: number
  /** Seconds of one node that come too late for the coordinator. */
  readonly late?: readonly number[]
  /** Arrivals are dropped while so many are in flight. */
  readonly inFlight?: number
  /** What the nodes do to a rate: the part that they send, how late, and how busy they are. */
  readonly nodes?: (rate: number) => { readonly part?: number; readonly lateMs?: number; readonly busy?: number }
}

export interface Played {
  readonly report: Report
  readonly revisions: readonly LoadRevision[]
  /** The same report from the windows in another order. */
  readonly reportOf: (order: (batches: WindowBatch[]) => WindowBatch[]) => Report
}

export function suiteWith(load: object): Suite {
  const text = JSON.stringify({ name: 'shop', scenarios: [{ name: 'browse', load, http: 'http://shop.test/' }] })
  const parsed = parseSuite({ text, format: 'json' })
  assert.ok(parsed.ok, JSON.stringify(parsed))
  return parsed.suite
}

/** From the end of a second to the change that is decided by it. */
const DECIDING_MS = 1200
const TAKE_OVER_SECONDS = 2

const [latency, lateness] = [Histogram.forSecond(), Histogram.forSecond()]

class Firing {
  readonly #ends = new Map<number, { readonly ms: number; readonly ok: boolean }[]>()
  #inFlight = 0

  end(at: number, ms: number, ok: boolean): void {
    const sequence = Math.floor(at / 1000)
    this.#ends.set(sequence, this.#ends.get(sequence) ?? [])
    this.#ends.get(sequence)!.push({ ms, ok })
  }

  batch(bootId: string, sequence: number, sent: number, dropped: number, lateMs: number, busy: number): WindowBatch {
    const ends = this.#ends.get(sequence) ?? []
    const failed = ends.filter(({ ok }) => !ok).length
    latency.reset()
    lateness.reset()
    for (const { ms } of ends) latency.record(Math.round(ms * 1000))
    for (let count = 0; count < sent; count++) lateness.record(Math.round(lateMs * 1000))
    this.#inFlight += sent - ends.length
    const told = counts({ sent, dropped, failed, succeeded: ends.length - failed })
    const one = window({
      counts: told,
      latency: latency.encode(),
      lateness: lateness.encode(),
      inFlight: this.#inFlight,
    })
    return { ...batch(bootId, sequence, one), generator: { pacing: 'eco', busy, starved: 0 } }
  }
}

export function play(given: Play): Played {
  const { load, target, killedAt = Infinity, late = [], inFlight = Infinity, nodes } = given
  let ends: number[] = []
  const suite = suiteWith(load)
  const open = suite.scenarios[0]!.load as OpenLoad
  const revisions: LoadRevision[] = []
  const batches: WindowBatch[] = []
  const firing = { a: new Firing(), b: new Firing() }
  const tellers = (...names: string[]) => names.map((bootId) => ({ bootId, firstSequence: 0, lastSequence: Infinity }))
  let watch = new RunWatch(suite, 0, [])
  const planOf = () => planArrivals(open, 1, deriveSeed(0, 0), revisions)
  let plan = planOf()
  let sequence = 0
  for (; sequence * 1000 < suite.durationMs && watch.order?.kind !== 'end'; sequence++) {
    const {
      part = 1,
      lateMs = 0.2,
      busy = 100,
    } = nodes?.(revisions.findLast(({ at }) => at < sequence * 1000)?.value ?? 0) ?? {}
    const told = { a: { sent: 0, dropped: 0 }, b: { sent: 0, dropped: 0 } }
    const cursor = plan.cursor([{ slot: 0, from: 0 }], sequence * 1000)
    for (let count = 0; cursor.next() && cursor.at < (sequence + 1) * 1000; count++) {
      const name = count % 2 === 1 || sequence >= killedAt + TAKE_OVER_SECONDS ? 'b' : 'a'
      if (name === 'a' && sequence >= killedAt) continue
      if (inFlight < Infinity) ends = ends.filter((at) => at > cursor.at)
      const isSent = ends.length < inFlight && Math.floor((count + 1) * part) > Math.floor(count * part)
      told[name][isSent ? 'sent' : 'dropped']++
      if (!isSent) continue
      const { afterMs, ok } = target(cursor.at)
      if (inFlight < Infinity) ends.push(cursor.at + afterMs)
      firing[name].end(cursor.at + afterMs + lateMs, afterMs + lateMs, ok)
    }
    const alive = sequence < killedAt ? (['a', 'b'] as const) : (['b'] as const)
    const own = alive.map((name) =>
      firing[name].batch(name, sequence, told[name].sent, told[name].dropped, lateMs, busy),
    )
    batches.push(...own)
    if (sequence === killedAt) continue
    const isNew = sequence === killedAt + 1
    if (isNew) watch = new RunWatch(suite, 0, [...revisions])
    const isLate = late.includes(sequence)
    for (const one of isNew ? batches : own.slice(isLate ? 1 : 0)) watch.add(one.bootId, one)
    watch.expect(isLate ? tellers('b') : tellers(...alive), [...revisions])
    const { order } = watch
    if (order?.kind !== 'change') continue
    assert.equal(order.number, revisions.length + 1)
    revisions.push({ scenario: 0, at: (sequence + 1) * 1000 + DECIDING_MS, value: order.rate })
    plan = planOf()
    watch.expect(tellers(...alive), [...revisions])
  }
  const lost = killedAt < sequence && { lastSequence: killedAt - 1, lostAt: killedAt * 1000 }
  const participants = [
    participant('a', { lastSequence: sequence - 1, ...lost }),
    participant('b', { lastSequence: sequence - 1 }),
  ]
  const { order } = watch
  const events =
    order?.kind === 'end' ? [{ at: sequence * 1000, kind: 'run-stopping' as const, message: order.reason }] : []
  const about = header(participants, { revisions, events, durationMs: sequence * 1000 })
  const reportOf: Played['reportOf'] = (order) => buildReport(about, suite, 0, order([...batches]))
  return { report: reportOf((all) => all), revisions, reportOf }
}
