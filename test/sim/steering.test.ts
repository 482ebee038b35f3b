import assert from 'node:assert/strict'
import type { ScenarioFacts } from '../../src/coordination/shares/facts.ts'
import { LOAD, RUN_ID, Scene } from './scene.ts'
import type { SimNode } from './sim-node.ts'

const MOST = 300

function steered(kind: 'find' | 'hold', seed: number): Scene {
  const scene = Scene.formed(3, seed)
  const scenario: ScenarioFacts = {
    name: 'load',
    startMs: 0,
    durationMs: LOAD.durationMs,
    unit: 'rate',
    steered: { kind, from: LOAD.rate, most: MOST },
  }
  scene.world.submit(scene.world.nodes[0]!, RUN_ID, LOAD, { scenarios: [scenario] })
  scene.expect(() => scene.isRunning(), 5000, 'the run starts')
  scene.world.advance(1000)
  return scene
}

const change = (value: number, id = 'steered-1') =>
  ({ kind: 'scale', runId: RUN_ID, change: { id, scenario: 0, value } }) as const
const tableOf = (node: SimNode) => node.state.runs.get(RUN_ID)!.table!

describe('a steered load in a simulated mesh', () => {
  it('is never above its most, whoever asks', () => {
    const scene = steered('find', 1)
    scene.coordinator.input(change(MOST + 1, 'too-much'))
    scene.coordinator.input(change(MOST))
    scene.finish(30_000, true)
    assert.deepEqual(
      tableOf(scene.follower).revisions.map(({ value }) => value),
      [MOST],
    )
  })

  it('is changed once where the coordinator dies at any step, and the next one comes to another rate', () => {
    for (let after = 0; after <= 1200; after += 100) {
      const scene = steered('find', 100 + after)
      const { world, coordinator, follower } = scene
      coordinator.input(change(200))
      world.advance(after)
      world.kill(coordinator)
      scene.expect(
        () => scene.isFormed() && world.survivors().some(({ state }) => state.leadership),
        5000,
        'a successor',
      )
      scene.coordinator.input(change(150))
      scene.finish()
      assert.deepEqual(
        tableOf(follower).revisions.map(({ id, confirmed }) => [id, confirmed]),
        [['steered-1', true]],
      )
    }
  })

  it('completes when its search is done', () => {
    const scene = steered('find', 2)
    scene.coordinator.input({ kind: 'stop', runId: RUN_ID, stop: 'done', reason: 'the search has ended' })
    scene.finish()
    const { phase, reason, stopAt } = tableOf(scene.follower)
    assert.deepEqual([phase, reason, stopAt! < 2000], ['completed', null, true])
  })

  it('has no events of the changes with which a value is held', () => {
    const scene = steered('hold', 3)
    scene.coordinator.input(change(200))
    scene.finish(30_000, true)
    const { revisions, events } = tableOf(scene.follower)
    assert.deepEqual([revisions.length, events.filter(({ kind }) => kind === 'scaled')], [1, []])
  })
})
