import assert from 'node:assert/strict'
import { globSync, readFileSync } from 'node:fs'
import { criticalT, MANY_DEGREES } from '../../../src/metrics/comparison/student.ts'
import { critical } from '../../../src/metrics/steering/judging/excess.ts'

describe('a steered run is told the same on every machine', () => {
  it('by critical values of t that no last bits can round another way', () => {
    assert.deepEqual([2, 10, MANY_DEGREES].map(critical), [4.303, 2.228, 1.962])
    for (let degrees = 1; degrees <= MANY_DEGREES; degrees++) {
      const off = Math.abs(criticalT(0.05, degrees) - critical(degrees))
      assert.ok(off < 0.0005 - 1e-8, `${degrees} degrees`)
    }
  })

  it('without the functions that ECMAScript leaves to each engine', () => {
    const files = globSync(`${import.meta.dirname}/../../../src/metrics/steering/**/*.ts`)
    const approximated = /[\w)] \*\* |Math\.(pow|exp|log|a?sin|a?cos|a?tan|cbrt|hypot)/
    assert.ok(files.length > 10)
    assert.deepEqual(
      files.filter((file) => approximated.test(readFileSync(file, 'utf8'))),
      [],
    )
  })
})
