import assert from 'node:assert/strict'
import { positionOf } from '../../../../src/tasks/kafka/firing/consuming/membership.ts'

describe('where a member of a Kafka group goes on', () => {
  it('is where the group is, or behind what it has taken itself', () => {
    assert.deepEqual([positionOf(5, 9, false), positionOf(5, 9, true), positionOf(9, 5, true)], [5, 9, 9])
  })

  it('is not the oldest message, where it had the partition too briefly to learn its end', () => {
    assert.equal(positionOf(undefined, undefined, true), undefined)
  })
})
