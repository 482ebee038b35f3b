/** What suites may say of Kafka. */

import assert from 'node:assert/strict'
import { language } from '../../../../src/tasks/kafka/language/index.ts'
import { problemsOf } from '../../../protocols/support/steps.ts'

const url = 'kafka://127.0.0.1'
const produce = { produce: 'orders', value: 'x' }
const consume = { consume: 'orders' }

describe('kafka, in suites', () => {
  const mistakes: [object, RegExp][] = [
    [{}, /no topic is named/],
    [{ topic: 'orders' }, /kafka.topic: .*produce.*consume/],
    [{ ...produce, ...consume }, /either produces or consumes/],
    [{ produce: 'orders' }, /has no value/],
    [{ ...produce, json: 1 }, /kafka.json: a message has one value/],
    [{ ...produce, produce: 'my orders' }, /kafka.produce: .* no name of a topic/],
    [{ ...produce, group: 'g' }, /kafka.group: it goes with `consume`/],
    [{ ...produce, lingerMs: 5 }, /gather/],
    [{ ...produce, gather: '2s', timeout: '1s' }, /kafka.gather: the step would have timed out/],
    [{ ...produce, partition: 'first' }, /no number of a partition/],
    [{ ...produce, key: '{{nobody}}' }, /kafka.key: .*nobody/],
    [{ ...produce, headers: { authorization: 'Bearer abc' } }, /literal credential/],
    [{ ...produce, url: `${url}/orders` }, /more than host and port/],
    [{ ...produce, brokers: ['kafkas://b:1'] }, /brokers\[0\]: .* not the address of a broker/],
    [{ ...produce, mechanism: 'plain' }, /kafka.mechanism: .* there are none/],
    [{ ...consume, fromBeginning: true }, /from: earliest/],
    [{ ...consume, wait: '30s' }, /kafka.wait: the step would have timed out/],
    [{ ...consume, group: 'g-{{uuid}}' }, /kafka.group: it must be known before the run/],
  ]
  for (const [step, expected] of mistakes) {
    it(`tells of ${JSON.stringify(step)}`, () => {
      const problems = problemsOf([{ kafka: { url, ...step } }])
      assert.equal(problems.length, 1, problems.join('\n'))
      assert.match(problems[0]!, expected)
    })
  }

  it('names all brokers as targets', () => {
    const written = language.schema.parse({ url: 'kafkas://a', brokers: ['b:1', 'kafkas://[::1]'], ...consume })
    const parameters = language.build(written, { path: [], target: undefined, auth: [] })
    assert.deepEqual(language.targetsOf(parameters), ['kafkas://a:9093', 'kafkas://b:1', 'kafkas://[::1]:9093'])
  })
})
