/** What a report takes from its header and its windows, part by part. */

import assert from 'node:assert/strict'
import { DRIVER_NAMES, type RunEvent } from '../../../src/metrics/documents/report-document.ts'
import { buildReport } from '../../../src/metrics/report/build-report.ts'
import type { Window } from '../../../src/metrics/windows/window.ts'
import {
  accounts,
  batch,
  counts,
  encoded,
  header,
  journey,
  openLoad,
  participant,
  scenario,
  sentWindow,
  suite,
  window,
} from './fixtures.ts'

const browse = scenario('browse', openLoad(4, 3))
const full = window({
  counts: counts({ sent: 4, succeeded: 3, failed: 1 }),
  errors: { timeout: 1 },
  checks: [[3, 1]],
  latency: encoded(400, 500),
  serviceTime: encoded(300),
  lateness: encoded(100),
  bytesSent: 10,
  bytesReceived: 20,
})

describe('the totals of a report', () => {
  it('have all that the only scenario and step has in which anything was fired', () => {
    const quiet = scenario('quiet', openLoad(0, 3))
    const shop = suite([journey(browse, { name: 'one' }, { name: 'two' }), quiet])
    const { totals, scenarios } = buildReport(header([participant('a')]), shop, 1, [batch('a', 0, full)])
    const [only] = scenarios
    const { scheduled, unaccounted, ...rest } = totals
    assert.deepEqual({ ...rest, scheduled: 4, unaccounted: 0 }, only!.steps[0]!.totals)
    assert.deepEqual(totals, only!.totals)
    assert.deepEqual([rest.latency.max, rest.serviceTime.max, rest.lateness.max], [0.5, 0.3, 0.1])
    assert.deepEqual([rest.errors, rest.checks], [{ timeout: 1 }, { passed: 3, failed: 1 }])
  })

  it('know what became of the requests of a lost node while the run goes on', () => {
    const nodes = [participant('a', { lostAt: 1500 }), participant('b')]
    const going = header(nodes, { status: 'running', settled: false, durationMs: 3000 })
    const windows = ['a', 'b'].map((bootId) => batch(bootId, 0, sentWindow(5, 3)))
    const { sent, succeeded, unaccounted } = accounts(buildReport(going, suite([browse]), 1, windows).totals)
    assert.deepEqual([sent, succeeded, unaccounted], [8, 6, 2])
  })
})

describe('the driver of a scenario', () => {
  it('is named where all steps have the same, and is one of those that documents list', () => {
    const of = (...drivers: readonly string[]) => {
      const steps = drivers.map((driver) => ({ task: { type: 'http', parameters: { driver } } }))
      return buildReport(header([participant('a')]), suite([journey(browse, ...steps)]), 1, []).scenarios[0]!.driver
    }
    assert.deepEqual([of('wire', 'wire'), of('wire', 'undici')], ['wire', null])
    assert.deepEqual(DRIVER_NAMES.toSorted(), ['node/h2', 'undici', 'wire', 'wire/auto', 'wire/h2'])
  })
})

describe('the events of a report', () => {
  const all: Required<RunEvent> = {
    message: 'it is crossed',
    threshold: { observed: 7, index: 1 },
    bootId: 'a',
    node: 'alpha',
    kind: 'threshold-crossed',
    at: 100,
  }

  it('have all that is known of them, in one order, and nothing else', () => {
    const bare: RunEvent = { message: 'began', kind: 'run-started', at: 0 }
    const { events } = buildReport(header([participant('a')], { events: [bare, all] }), suite([browse]), 1, [])
    assert.equal(
      JSON.stringify(events),
      '[{"at":0,"kind":"run-started","message":"began"},{"at":100,"kind":"threshold-crossed","node":"alpha",' +
        '"bootId":"a","threshold":{"index":1,"observed":7},"message":"it is crossed"}]',
    )
  })
})

describe('the coverage of a node', () => {
  const coverageOf = (...seconds: readonly Partial<Window>[]) => {
    const head = header([participant('a', { lastSequence: 9 })])
    const batches = seconds.map((given, sequence) => batch('a', sequence, window(given)))
    const { firstAt, lastAt } = buildReport(head, suite([browse]), 1, batches).coverage.nodes[0]!
    return [firstAt, lastAt]
  }
  const none = { firstAt: -1, lastAt: -1 }

  it('has the times of its first and last send, whatever seconds without one lie around', () => {
    const sends = [none, { firstAt: 1200, lastAt: 1900 }, none, { firstAt: 3100, lastAt: 3100 }, none]
    assert.deepEqual(coverageOf(...sends), [1200, 3100])
    assert.deepEqual(coverageOf(...sends.toReversed()), [1200, 3100])
    assert.deepEqual(coverageOf(none), [null, null])
  })

  it('takes a send a millisecond before the start for one', () => {
    const early = { firstAt: -1, lastAt: 30 }
    assert.deepEqual(coverageOf(early, { firstAt: 1200, lastAt: 1900 }), [-1, 1900])
    assert.deepEqual(coverageOf({ firstAt: -1.5, lastAt: -1 }, { firstAt: 1200, lastAt: 1900 }), [-1.5, 1900])
    assert.deepEqual(coverageOf({ firstAt: -1.5, lastAt: -1 }), [-1.5, -1])
    assert.deepEqual(coverageOf(early), [-1, 30])
  })

  it('has nothing of a batch of another run, whichever comes first', () => {
    const other = { ...batch('a', 0, sentWindow(9)), runId: 'r00000001-0000000002' }
    const report = buildReport(header([participant('a')]), suite([browse]), 1, [other, batch('a', 0, sentWindow(4))])
    assert.deepEqual([report.totals.sent, report.coverage.nodes[0]!.requests], [4, 4])
  })
})
