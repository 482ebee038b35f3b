import assert from 'node:assert/strict'
import { parseSuite } from '../../../../src/reading/suites/parse.ts'
import { exactJson } from '../../../../src/suite/notation/exact-json.ts'

describe('numbers without quotes in what protocols send', () => {
  function sent(step: string): string {
    const text = `name: n\nscenarios:\n  - name: n\n    load: { users: 1, duration: 1s }\n    steps: [{ ${step} }]\n`
    const parsed = parseSuite({ text, format: 'yaml' })
    assert.ok(parsed.ok, JSON.stringify(parsed))
    return exactJson(parsed.suite.scenarios[0]!.steps[0]!.task.parameters)
  }

  it('are as they were typed', () => {
    const words = '1.10, 007, +49170, 5, { zip: 01234 }'
    const typed = '"1.10","007","+49170",5,{"zip":"01234"}'
    assert.ok(sent(`redis: { url: "redis://h", command: [RPUSH, l, ${words}] }`).includes(typed))
    assert.ok(sent(`redis: { url: "redis://h", pipeline: [[RPUSH, l, ${words}]] }`).includes(typed))
    const statement = 'query: "SELECT $1, $2", parameters: [007, 12345678901234567.89]'
    for (const keys of [statement, `transaction: [{ ${statement} }]`]) {
      assert.match(sent(`sql: { url: "postgres://h/d", user: u, ${keys} }`), /"007","12345678901234567.89"/)
    }
    assert.match(sent('websocket: { url: "ws://h", send: { zip: 01234 } }'), /01234/)
    assert.match(
      sent('grpc: { url: "grpc://h", method: a.B/C, message: { zip: 01234, n: 1.50 } }'),
      /"zip":"01234","n":1.5/,
    )
  })
})
