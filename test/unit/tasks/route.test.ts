import assert from 'node:assert/strict'
import { addressOf } from '../../../src/tasks/common/firing/connecting/route.ts'

describe('the address of an origin', () => {
  it('has the port of the scheme only where none is written: 0 is one', () => {
    const origins = ['http://a.test', 'https://a.test', 'https://a.test:80', 'http://a.test:0', 'https://[::1]:0']
    assert.deepEqual(
      origins.map((origin) => addressOf(origin).port),
      [80, 443, 80, 0, 0],
    )
  })
})
