import assert from 'node:assert/strict'
import { imported } from '../support/imported.ts'
import * as jmx from '../support/jmx.ts'

const { element, regex, sampler, threads } = jmx

const read = (...groups: string[]) =>
  imported('shop.jmx', jmx.plan({}, jmx.defaults({ domain: 'shop.test' }), ...groups))
const scenarioOf = (group: string) => read(group).suite.scenarios[0]
const [a, b, c] = [sampler('a'), sampler('b'), sampler('c')]
const loop = (count: number, ...all: string[]) =>
  element('LoopController', 'again', { 'LoopController.loops': count }, ...all)
const simple = (...all: string[]) => element('GenericController', 'all', {}, ...all)
const once = (...all: string[]) => element('OnceOnlyController', 'once', {}, ...all)
const action = (number: number) => element('TestAction', 'leave', { 'ActionProcessor.action': number })
const arrivals = (more: object, ...all: string[]) =>
  element('ArrivalsThreadGroup', 'r', { TargetLevel: 10, RampUp: 10, Hold: 50, Unit: 'S', ...more }, ...all)

interface Step {
  readonly name?: string
  readonly steps?: readonly Step[]
  readonly repeat?: number
  readonly when?: string
}

/** The names of the steps that one user takes; conditions hold only where they are on the iteration. */
function taken(group: string, iterations = 1): string {
  const walk = (step: Step, iteration: number): string => {
    const [, sign, bound] = /^\{\{iteration\}\} (==|<) (\d+)$/.exec(step.when ?? '') ?? []
    const holds = sign === '<' ? iteration < Number(bound) : iteration === Number(bound)
    if (step.when !== undefined && !holds) return ''
    return (step.steps?.map((one) => walk(one, iteration)).join('') ?? step.name!).repeat(step.repeat ?? 1)
  }
  const { steps } = scenarioOf(group)
  return Array.from({ length: iterations }, (_, at) => walk({ steps }, at).replace(/[ \d]/g, '')).join(' ')
}

describe('an imported JMeter plan fires no more than it said', () => {
  it('takes in the first round of a loop only what is counted', () => {
    assert.equal(taken(threads({}, loop(3, once(a), b)), 2), 'abbb abbb')
    assert.equal(taken(threads({}, loop(3, simple(once(a)), b)), 2), 'abbb bbb')
    assert.equal(taken(threads({}, loop(2, loop(2, once(a), b)))), 'abbabb')
    const counted = { 'ThroughputController.perThread': true, 'ThroughputController.maxThroughput': 2 }
    assert.equal(taken(threads({}, loop(2, element('ThroughputController', 't', counted, a), b)), 3), 'abb abb bb')
  })

  it('spares all that an action may have left out', () => {
    assert.equal(taken(threads({}, loop(3, a, action(4), b), c)), 'aaac')
    assert.equal(taken(threads({}, loop(3, a, action(5), b), c)), 'ac')
    assert.equal(taken(threads({}, loop(3, a, simple(action(3)), b), c)), 'a')
    assert.deepEqual(scenarioOf(threads({ loops: -1 }, a, action(0))).load, { users: 1, iterationsPerUser: 1 })
    assert.equal(scenarioOf(threads({ loops: 5 }, loop(3, a, action(5)))).load.iterationsPerUser, 5)
    assert.equal(taken(element('ConcurrencyThreadGroup', 'c', { TargetLevel: 2, Hold: 9 }, a, action(2)), 2), 'a ')
  })

  it('takes a loop once that ends with its rows', () => {
    const rows = element('CSVDataSet', 'rows', { variableNames: 'id', recycle: false, stopThread: true })
    assert.equal(taken(threads({}, loop(-1, rows, a))), 'a')
  })

  it('stops at a failure where threads or the test did', () => {
    const stop = { 'failed{onError:stop}': [{ threshold: 'count==0', abortOnFail: true }] }
    const thresholdsOf = (on_sample_error: string, loops: number) =>
      read(threads({ on_sample_error, loops }, a, b)).suite.thresholds
    assert.deepEqual([thresholdsOf('stoptest', 1), thresholdsOf('stopthread', 2)], [stop, stop])
    assert.deepEqual([thresholdsOf('stopthread', 1), thresholdsOf('startnextloop', 2)], [undefined, undefined])
    const { suite } = read(threads({}, sampler('a', {}, element('ResultAction', 'end', { 'OnError.action': 2 })), b))
    const [first, second] = suite.scenarios[0].steps
    assert.deepEqual([first.continueOnError, first.tags, second.tags], [false, { onError: 'stop' }, undefined])
    assert.deepEqual(suite.thresholds, stop)
  })

  it('ends arrivals with their limit, and keeps them to a throughput', () => {
    const stages = (group: string) => scenarioOf(group).load.stages.map(Object.values).join(' ')
    assert.equal(stages(arrivals({ ArrivalsLimit: 100 }, a)), '10s,10/s 5s,10/s')
    assert.equal(stages(arrivals({ ArrivalsLimit: 8 }, a)), '4s,4/s')
    assert.equal(stages(arrivals({ ArrivalsLimit: 25, RampUp: 0, Unit: 'M' }, a)), '0s,10/m 2m30s,10/m')
    const timer = element('ConstantThroughputTimer', 'limit', { throughput: 240, calcMode: 2 })
    assert.equal(stages(arrivals({ ConcurrencyLimit: 5 }, a, b, timer)), '10s,2/s 50s,2/s')
    assert.equal(taken(arrivals({}, once(a), b)), 'b')
  })

  it('makes up no time, and no thread', () => {
    assert.equal(scenarioOf(element('ConcurrencyThreadGroup', 'c', { TargetLevel: 2, Hold: 9 }, a)).load.duration, '9s')
    const timed = { scheduler: true, loops: -1, duration: '@{__P(time)}' }
    assert.deepEqual(scenarioOf(threads(timed, a)).load, { users: 1, iterationsPerUser: 1 })
    const soon = { ...timed, duration: 10, loops: 50, num_threads: 4, ramp_time: 1 }
    assert.equal(scenarioOf(threads(soon, a)).load.duration, '9.5s')
    assert.equal(read(threads({ kind: 'SetupThreadGroup', num_threads: 0 }, a), threads({}, b)).suite.setup, undefined)
    assert.equal(taken(threads({}, element('RunTime', 'none', { 'RunTime.seconds': 0 }, a), b)), 'b')
    assert.equal(scenarioOf(threads({}, a, element('JSR223Timer', 'code'))).load.thinkTime, '1s')
  })

  it('asks conditions as JMeter does', () => {
    const login = sampler('a', {}, regex('id', '(\\d+)'))
    const when = (condition: string, key: string) =>
      element('IfController', 'if', { 'IfController.condition': condition, [`IfController.${key}`]: true }, b, c)
    assert.equal(scenarioOf(threads({}, login, when('@{id} == 7', 'useExpression'))).steps.length, 1)
    assert.equal(scenarioOf(threads({}, login, when('@{__jexl3(@{id} == 7)}', 'useExpression'))).steps.length, 2)
    const { steps } = scenarioOf(threads({}, login, when('@{id} == 7', 'evaluateAll'))).steps[1]
    assert.deepEqual([steps[0].when, steps[1].when], ['{{id}} == 7', '{{id}} == 7'])
  })

  it('takes one sampler of a block where blocks are ignored', () => {
    const whole = (style: number) => {
      const any = element('RandomController', 'any', { 'InterleaveControl.style': style }, loop(3, a, b), c)
      const [block] = scenarioOf(threads({}, any)).steps[0].steps
      return JSON.stringify(block).match(/"repeat"|choice_\d/g)
    }
    assert.deepEqual(whole(1), ['choice_1', '"repeat"'])
    assert.deepEqual(whole(0), ['choice_2', 'choice_2', 'choice_1'])
  })

  it('tells each way in which the suite may still fire more, and only where the plan has it', () => {
    const timed = { loops: -1, scheduler: true, duration: 60 }
    const stopAll = element('TestAction', 'stop', { 'ActionProcessor.action': 0, 'ActionProcessor.target': 2 })
    const cases = [
      [threads(timed, a), /^$/],
      [threads({ loops: 2 }, a, sampler('b', { follow_redirects: true })), /^$/],
      [threads(timed, a, b), /finish their iterations/],
      [threads({ loops: 2 }, element('ConstantTimer', 'wait', { 'ConstantTimer.delay': 500 }), a), /first request/],
      [threads({ on_sample_error: 'stoptest' }, a), /a second or two/],
      [threads({}, sampler('a', { method: 'POST', follow_redirects: true })), /307/],
      [threads({}, a, element('JDBCSampler', 'sql'), element('SyncTimer', 'all')), /JDBCSampler, SyncTimer/],
      [threads({}, a, stopAll) + threads({}, b), /other scenarios/],
    ] as const
    for (const [group, wanted] of cases) {
      const told = read(group).text.match(/# may fire more than JMeter.*/g) ?? []
      assert.match(told.join('\n'), wanted)
    }
  })

  it('tells what a plan that is written by hand does not get', () => {
    const group = threads({ loops: '', duration: 60 }, sampler('a', { domain: 'https://other.test:8443' }))
    const { suite, text } = read(group)
    assert.equal(suite.target, 'https://other.test:8443')
    for (const told of [/without a scheduler/, /its server is a URL/]) assert.match(text, told)
  })
})
