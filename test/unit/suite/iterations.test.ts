/** Loads that say how many iterations there are. */

import assert from 'node:assert/strict'
import fc from 'fast-check'
import { parseSuite } from '../../../src/reading/suites/parse.ts'
import { summarizeSuite } from '../../../src/suite/load/planned/summary.ts'

const parse = (load: string) =>
  parseSuite({ format: 'yaml', text: `name: s\nscenarios: [{ name: a, load: ${load}, http: "http://h/" }]` })

function planOf(load: string): readonly (number | null)[] {
  const result = parse(load)
  assert.ok(result.ok, JSON.stringify(result))
  const [{ planned, users, durationMs }] = summarizeSuite(result.suite).scenarios as [never] as [
    { planned: number | null; users: number | null; durationMs: number },
  ]
  return [planned, users, durationMs]
}

describe('a number of iterations in a load', () => {
  it('says how long a rate lasts, and there are exactly as many', () => {
    assert.deepEqual(planOf('{ rate: 50/s, iterations: 1000 }'), [1000, null, 20_000])
    assert.deepEqual(planOf('{ rate: 50/s, iterations: 1000, warmup: 5s }'), [1000, null, 25_000])
    fc.assert(
      fc.property(fc.integer({ min: 1, max: 86_400 }), fc.integer({ min: 1, max: 10_000 }), (iterations, rate) => {
        assert.equal(planOf(`{ rate: ${rate}/s, iterations: ${iterations} }`)[0], iterations)
      }),
      { numRuns: 60 },
    )
  })

  it('is what users make, within ten minutes unless something else is said', () => {
    assert.deepEqual(planOf('{ users: 5, iterations: 1000 }'), [1000, 5, 600_000])
    assert.deepEqual(planOf('{ users: 5, iterationsPerUser: 20, duration: 1h }'), [100, 5, 3_600_000])
    assert.deepEqual(planOf('{ users: 5, duration: 1s }'), [null, 5, 1000])
  })

  it('needs a time where another scenario follows', () => {
    const scenarios = (load: string) =>
      `[{ name: a, load: ${load}, http: "http://h/" }, { name: b, load: { users: 1, iterations: 1 }, http: "http://h/" }]`
    const parsed = (load: string) =>
      parseSuite({ format: 'yaml', text: `name: s\nmode: sequential\nscenarios: ${scenarios(load)}` })
    const refused = parsed('{ users: 3, iterations: 30 }')
    assert.deepEqual(refused.ok ? [] : refused.problems.map(({ path }) => path), ['scenarios[0].load.duration'])
    assert.ok(parsed('{ users: 3, iterations: 30, duration: 5s }').ok)
    assert.ok(parsed('{ rate: 3/s, iterations: 30 }').ok)
  })

  it('goes with nothing that says another number', () => {
    for (const [load, path, said] of [
      ['{ users: 2, iterations: 5, iterationsPerUser: 3 }', 'iterations', /together with `iterationsPerUser`/],
      ['{ users: 2, iterations: 5, warmup: 1s }', 'warmup', /does not go with a number of iterations/],
      ['{ rate: 5/s, iterations: 5, duration: 3s }', 'iterations', /together with `rate` and `duration`/],
      ['{ rate: 5/s, iterations: 5, arrivals: poisson }', 'arrivals', /random number/],
      ['{ rate: 5/s, iterationsPerUser: 5 }', 'iterationsPerUser', /only `users` make/],
      ['{ stages: [{ duration: 1s, users: 5 }], iterations: 4 }', 'iterations', /the course of the load/],
      ['{ rate: 1/h, iterations: 1000 }', undefined, /last 1000h/],
    ] as const) {
      const result = parse(load)
      assert.ok(!result.ok, load)
      const [problem] = result.problems
      assert.equal(problem?.path, `scenarios[0].load${path === undefined ? '' : `.${path}`}`, load)
      assert.match(problem?.message ?? '', said)
      assert.ok(problem?.hint)
    }
  })
})
