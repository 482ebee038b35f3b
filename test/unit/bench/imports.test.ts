import assert from 'node:assert/strict'
import { outcomeOf } from '../../../bench/imports/outcome.ts'
import { pointedAt } from '../../../bench/imports/pointing.ts'
import { RECORDED } from '../../../bench/imports/replay-server.ts'
import { foreignFile, importSuite } from '../../../src/reading/importing/import-suite.ts'
import type { TriedStep } from '../../../src/tasks/tried.ts'

/** @param answer none for a step that was not sent */
function step(answer: 'plain' | 'recorded' | 'none', kind?: string): TriedStep {
  const headers = answer === 'recorded' ? [[RECORDED, 'yes'] as const] : []
  return {
    ...{ part: 'scenario', scenario: 'a', step: 'b', leftOut: null, request: null, extracted: [], checks: [] },
    answer: answer === 'none' ? null : { status: 200, headers, body: null },
    durationMs: answer === 'none' ? null : 1,
    failure: kind === undefined ? null : { kind, cause: null },
  }
}

describe('playing imported suites', () => {
  it('excuses only the failures that come of a plain answer', () => {
    const verdict = (arrived: number, ...steps: TriedStep[]) => outcomeOf(steps, { arrived, unknown: [] }).verdict
    assert.equal(verdict(1, step('plain')), 'passed')
    assert.equal(verdict(1, step('plain', 'extract:id'), step('none', 'missing:id')), 'untold')
    assert.equal(verdict(1, step('recorded', 'extract:id')), 'failed')
    assert.equal(verdict(1, step('plain'), step('none', 'missing:id')), 'failed')
    assert.equal(verdict(0, step('plain')), 'failed')
    assert.equal(verdict(0), 'failed')
  })

  it('leaves no host and no credential of the file', () => {
    const commands = 'curl -u ann:hunter22 https://a.example/x\ncurl http://b.example:81/y\ncurl "$API/z"\n'
    const origin = 'http://127.0.0.1:1'
    const { suite, env } = pointedAt(origin, importSuite(foreignFile('calls.sh', commands)), () => true)
    assert.doesNotMatch(suite, /\.example/)
    assert.deepEqual(env, { API: origin, PASSWORD: 'made-up' })
  })
})
