import assert from 'node:assert/strict'
import { encodeBatch } from '../../../src/mesh/batch-codec.ts'
import { LiveOverview } from '../../../src/node/reporting/live-overview.ts'
import { withEmptyTimeline } from '../../../src/node/reporting/overviews.ts'
import { storedSeconds } from '../../../src/node/reporting/stored-seconds.ts'
import type { RunMaterial } from '../../../src/node/runs/book/run-material.ts'
import { makeReport } from '../../../src/node/runs/report-maker.ts'
import { openStore } from '../../../src/stores/sqlite/sqlite-store.ts'
import type { StorePort } from '../../../src/stores/store-port.ts'
import { member, shareTable } from '../coordination/fixtures.ts'
import { batch, encoded, openLoad, RUN_ID, scenario, sentWindow, suite, threshold } from '../metrics/fixtures.ts'
import { completeReport } from '../outputs/fixtures.ts'

const thresholds = [threshold('duration', 'p(95)<10ms'), threshold('duration', 'max>5ms for 3s')]

function runOf(...nodes: string[]): RunMaterial {
  const source = { text: '', format: 'yaml' } as const
  return {
    runId: RUN_ID,
    record: { runId: RUN_ID, createdAt: 0, origin: 'a', originName: 'a', source, voters: ['a'] },
    suite: suite([scenario('s', openLoad(2, 1000))], { thresholds }),
    table: shareTable(RUN_ID, 'a', nodes, { phase: 'running', members: nodes.map((name) => member(name)) }),
    over: false,
  }
}

describe('the overview of a run that goes on', () => {
  let store: StorePort
  let overview: LiveOverview
  let [now, read] = [0, 0]

  function* batches(...asked: Parameters<StorePort['batches']>) {
    for (const one of store.batches(...asked)) {
      read++
      yield one
    }
  }

  beforeEach(() => {
    store = openStore({ path: ':memory:' })
    overview = new LiveOverview({ batches }, runOf('a'), () => now)
  })
  afterEach(() => store.close())

  function put(bootId: string, from: number, to = from): void {
    for (let sequence = from; sequence <= to; sequence++) {
      const bytes = encodeBatch(batch(bootId, sequence, { ...sentWindow(1), latency: encoded(sequence * 1000) }))
      store.putBatches([{ runId: RUN_ID, bootId, sequence, bytes }])
    }
  }

  /** A second later, and once all is read. */
  async function next(run: RunMaterial) {
    for (;;) {
      now += 1000
      const document = await overview.get(run)
      if (document.loads.length > 0) return document
    }
  }

  it('says what the report so far says, as nodes join and windows come late', async () => {
    put('a', 0, 1)
    await next(runOf('a'))
    const run = runOf('a', 'b')
    for (const [bootId, from, to] of [
      ['b', 0, 1],
      ['a', 2, 20],
      ['b', 4, 20],
      ['b', 2, 3],
      ['a', 21, 40],
      ['b', 21, 40],
    ] as const) {
      put(bootId, from, to)
      await next(run)
    }
    // What stands out is looked for once, in the end.
    const {
      timeline: _,
      digest: __,
      standsOut: ___,
      coverage,
      ...whole
    } = await makeReport(store, { ...run, settled: false })
    assert.equal(whole.totals.sent, 82)
    assert.deepEqual((await next(run)).report, { ...whole, coverage: { ...coverage, windowsExpected: 82 } })
  })

  it('reads only what is new, once for all who ask; another table shows at once', async () => {
    const run = runOf('a')
    put('a', 0, 99)
    await next(run)
    put('a', 100)
    read = 0
    const first = await next(run)
    assert.equal(await overview.get(run), first)
    assert.deepEqual([read, first.report.totals.sent], [1, 101])
    const { report } = await overview.get({ ...run, table: { ...run.table!, phase: 'stopping' } })
    assert.equal(report.status, 'stopping')
  })

  it('gets stored seconds in their order, beyond any gap', async () => {
    for (const sequence of [0, 15, 16, 500, 901]) put('a', sequence)
    for (const sequence of [3, 200]) put('b', sequence)
    const wanted = ['a', 'b'].map((bootId) => ({ bootId, from: 1, to: 900 }))
    const found: number[] = []
    for await (const { sequence } of storedSeconds(store, RUN_ID, wanted)) found.push(sequence)
    assert.deepEqual(found, [3, 15, 16, 200, 500])
  })
})

describe('the overview of a stored run', () => {
  it('reads all of the report but its timeline, whatever its texts say', () => {
    const report = completeReport({ tags: { a: ',"timeline":[', timeline: '[]' } })
    assert.deepEqual(JSON.parse(withEmptyTimeline(JSON.stringify(report))), { ...report, timeline: [] })
  })
})
