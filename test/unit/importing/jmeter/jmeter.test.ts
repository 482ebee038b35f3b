import assert from 'node:assert/strict'
import fc from 'fast-check'
import { VajraError } from '../../../../src/base/errors.ts'
import { foreignFile, importSuite } from '../../../../src/reading/importing/import-suite.ts'
import { tries } from '../../../fuzz/runs.ts'
import { imported } from '../support/imported.ts'
import * as jmx from '../support/jmx.ts'

const { assertion, disabled, element, headers, jsonValue, list, pairs, parameters, regex, sampler, texts, threads } =
  jmx

const planOf = (...children: string[]) => jmx.plan({}, jmx.defaults({ domain: 'shop.test', port: 8080 }), ...children)
const read = (...children: string[]) => imported('shop.jmx', planOf(...children))
const stepsOf = (...children: string[]) =>
  read(threads({ on_sample_error: 'startnextloop' }, ...children)).suite.scenarios[0].steps
const loadOf = (group: string) => read(group).suite.scenarios[0].load
const timer = (ms: number) => element('ConstantTimer', 'wait', { 'ConstantTimer.delay': ms })
const when = (condition: string, ...children: string[]) =>
  element('IfController', 'if', { 'IfController.condition': condition }, ...children)
const loop = (count: number, ...children: string[]) =>
  element('LoopController', 'again', { 'LoopController.loops': count }, ...children)
const [a, b, c] = [sampler('a'), sampler('b'), sampler('c')]

describe('importing JMeter test plans', () => {
  it('holds a manager for all below its parent, the nearest first, and passes over what is disabled', () => {
    const listener = element('ResultCollector', 'tree')
    const group = threads(
      {},
      sampler('a', {}, headers({ 'X-A': 'near' })),
      b,
      disabled(c),
      headers({ 'x-a': 'far' }),
      listener,
    )
    const { suite, whole, changed, leftOut } = read(group, disabled(threads({}, c)))
    assert.equal(suite.target, 'http://shop.test:8080')
    assert.equal(suite.scenarios[0].cookies, false)
    assert.deepEqual(suite.scenarios[0].steps, [
      { name: 'a', http: { url: '/a', headers: { 'x-a': 'near' } }, continueOnError: true },
      { name: 'b', http: { url: '/b', headers: { 'x-a': 'far' } }, continueOnError: true },
    ])
    assert.deepEqual([suite.scenarios.length, whole, changed, leftOut], [1, 6, 0, []])
  })

  it('keeps the ramp-up, the delay and the duration of threads', () => {
    const timed = { num_threads: '@{__P(users,10)}', loops: -1, scheduler: true, duration: 60 }
    assert.deepEqual(loadOf(threads(timed, a)), { users: 10, duration: '1m' })
    assert.deepEqual(loadOf(threads({ ...timed, ramp_time: 20, delay: 5 }, a)).stages, [
      { duration: '5s', users: 0 },
      { duration: '20s', users: 10 },
      { duration: '40s', users: 10 },
    ])
    assert.deepEqual(loadOf(threads({ ...timed, ramp_time: 120 }, a)).stages, [{ duration: '1m', users: 5 }])
    assert.deepEqual(loadOf(threads({ num_threads: 5, loops: 3 }, a)), { users: 5, iterationsPerUser: 3 })
    assert.deepEqual(loadOf(threads({ num_threads: 5, ramp_time: 10 }, a)), { rate: '5/10s', iterations: 5 })
    const looped = read(threads({ num_threads: 5, ramp_time: 10, loops: 3 }, a, b)).suite.scenarios[0]
    assert.deepEqual([looped.load.iterations, looped.steps[0].repeat], [5, 3])
    const once = element('OnceOnlyController', 'once', {}, a)
    const [kept] = read(threads({ num_threads: 5, ramp_time: 10, loops: 3 }, once, b)).suite.scenarios
    assert.deepEqual([kept.load.stages[0], kept.steps[0].when], [{ duration: '10s', users: 5 }, '{{iteration}} < 3'])
  })

  it('takes the thread groups of plugins', () => {
    const levels = (group: string) => loadOf(group).stages.map((stage: object) => Object.values(stage).join(' '))
    const rows = list('ultimatethreadgroupdata', [texts('1', 10, 0, 10, 20, 10), texts('2', 5, 15, 0, 5, 0)])
    assert.deepEqual(levels(element('kg.apc.jmeter.threads.UltimateThreadGroup', 'u', { rows }, a)), [
      '10s 10',
      '5s 10',
      '0s 15',
      '5s 15',
      '0s 10',
      '10s 10',
      '10s 0',
    ])
    const steps = {
      'ThreadGroup.num_threads': 4,
      'Start users count': 2,
      'Start users period': 5,
      rampUp: 1,
      flighttime: 9,
    }
    assert.deepEqual(levels(element('SteppingThreadGroup', 's', steps, a)), ['1s 2', '5s 2', '1s 4', '9s 4'])
    const level = { TargetLevel: 6, RampUp: 1, Hold: 2, Unit: 'M' }
    assert.deepEqual(levels(element('ConcurrencyThreadGroup', 'c', level, a)), ['1m 6', '2m 6'])
    assert.deepEqual(levels(element('ArrivalsThreadGroup', 'r', level, a)), ['1m 6/m', '2m 6/m'])
  })

  it('takes groups one after the other, between a setup and a teardown', () => {
    const groups = [
      threads({ kind: 'PostThreadGroup' }, c),
      threads({}, b),
      threads({}, b),
      threads({ kind: 'SetupThreadGroup' }, a),
    ]
    const text = jmx.plan({ 'TestPlan.serialize_threadgroups': true }, jmx.defaults({ domain: 'shop.test' }), ...groups)
    const { suite } = imported('shop.jmx', text)
    assert.deepEqual(
      [suite.mode, suite.scenarios.length, suite.setup[0].http, suite.teardown[0].http],
      ['sequential', 2, '/a', '/c'],
    )
  })

  it('moves the timers of a sampler behind the step before it', () => {
    const [{ steps, load }] = read(threads({}, a, sampler('b', {}, timer(200)), c, timer(100))).suite.scenarios
    assert.deepEqual(
      [steps[0].think, steps[1].think, steps[2].think, load.thinkTime],
      ['300ms', '100ms', undefined, '100ms'],
    )
    const uniform = element('UniformRandomTimer', 'wait', { 'ConstantTimer.delay': 100, 'RandomTimer.range': 400 })
    const [first, repeated] = stepsOf(a, loop(3, sampler('b', {}, uniform)), c)
    assert.deepEqual([first.think, repeated.think, repeated.repeat], [{ uniform: ['100ms', '500ms'] }, first.think, 3])
  })

  it('paces users to a throughput', () => {
    const paced = (calcMode: number) => {
      const limit = element('ConstantThroughputTimer', 'limit', { throughput: 120, calcMode })
      return read(threads({ num_threads: 4, loops: -1 }, a, loop(2, b), limit)).suite.scenarios[0].pacing
    }
    assert.deepEqual([paced(0), paced(2)], ['1.5s', '6s'])
  })

  it('writes controllers as conditions, and switches off what it cannot decide', () => {
    const once = element('OnceOnlyController', 'once', {}, sampler('a', {}, regex('role', 'role=(\\w+)')))
    const steps = stepsOf(once, when('@{__jexl3("@{role}" == "admin")}', b), when('@{role}.length > 3', c))
    assert.deepEqual(
      [steps[0].when, steps[0].extract.role.keep, steps[1].when],
      ['{{iteration}} == 0', true, '{{role}} == admin'],
    )
    assert.match(steps[2].when, /^\{\{env\.TAKE_LINE_\d+\}\}$/)
    const share = (percent: number, child: string) =>
      element(
        'ThroughputController',
        `p${percent}`,
        { 'ThroughputController.style': 1, 'ThroughputController.percentThroughput': percent },
        child,
      )
    const { mix } = read(threads({}, share(70, a), share(30, b))).suite.scenarios[0]
    assert.deepEqual([mix[0].weight, mix[1].weight], [70, 30])
    assert.equal(stepsOf(a, share(30, b))[1].when, '{{random(1,100)}} <= 30')
    const { suite } = read(threads({}, element('RandomController', 'any', {}, a, b)))
    assert.deepEqual(
      [suite.variables, suite.scenarios[0].steps[0].steps[1].when],
      [{ choice_1: '{{random(1,2)}}' }, '{{choice_1}} == 2'],
    )
  })

  it('follows a module controller, but not into itself', () => {
    const module = element('ModuleController', 'use', {
      path: texts('ModuleController.node_path', 'root', 'shop', 'part'),
    })
    const { suite, leftOut } = read(
      disabled(element('TestFragmentController', 'part', {}, a, module)),
      threads({}, module),
    )
    assert.deepEqual([suite.scenarios[0].steps[0].http, leftOut.length], ['/a', 1])
  })

  it('writes patterns as suites have them, and tells those that cannot be', () => {
    const extractors = [
      regex('id', '(a|b)\\=\\"(\\d+)}', { template: '$2$' }),
      regex('x', '(?<=a)(b)'),
      jsonValue('n;all', 'a.first-name;$.b[*]'),
    ]
    const { suite, leftOut } = read(threads({}, sampler('a', {}, ...extractors)))
    assert.deepEqual(suite.scenarios[0].steps[0].extract, {
      id: { from: 'regex:(?:a|b)="(\\d+)\\}', default: 'none' },
      n: { from: "json:$.a['first-name']", default: '' },
      all: { from: 'json:$.b[*]', random: true, default: '' },
    })
    assert.match(leftOut[0]!.text, /^RegexExtractor: .*looking around/)
  })

  it('writes assertions as checks', () => {
    const expected = (...checks: string[]) => stepsOf(sampler('a', {}, ...checks))[0].expect
    assert.deepEqual(expected(assertion('response_code', 1, '20[0-2]|304')), { status: ['200-202', 304] })
    assert.deepEqual(expected(assertion('response_code', 12, '204')), { status: ['100-203', '205-399'] })
    assert.deepEqual(expected(assertion('response_data', 16, 'a.b'), assertion('response_data', 6, 'Error')), [
      { body: { contains: 'a.b' } },
      { body: { lacks: 'Error' } },
    ])
    assert.deepEqual(expected(assertion('response_data', 34, '(?i)ok', 'f.ne')), { body: { matches: '(?i:ok)|f.ne' } })
    const json = element('JSONPathAssertion', 'j', { JSON_PATH: '$.n', JSONVALIDATION: true, EXPECTED_VALUE: '\\d+' })
    assert.deepEqual(expected(json, element('DurationAssertion', 'd', { 'DurationAssertion.duration': 500 })), {
      json: { '$.n': { matches: '^(?:\\d+)$' } },
      duration: '<=500ms',
    })
  })

  it('fills in variables, properties and functions, and keeps secrets out', () => {
    const variables = element('Arguments', 'v', {
      all: pairs({ shop: 'a b', password: 'hunter22', host: '@{__P(host,b.test)}' }),
    })
    const query = parameters({ s: '@{shop} é', r: '@{__P(region,eu)}', n: '@{__Random(1,5)}', p: '@{password}' })
    const raw = parameters({ '': '{"token": "hunter22", "id": @{__UUID()}}' })
    const { suite, text } = read(
      variables,
      threads({}, sampler('a', { domain: '@{host}', query }), sampler('b', { domain: 'b.test', method: 'POST', raw })),
    )
    const [first, second] = suite.scenarios[0].steps
    assert.equal(suite.target, 'http://b.test:8080')
    assert.equal(first.http, '/a?s={{shop}}%20%C3%A9&r={{env.REGION}}&n={{random(1,5)}}&p={{env.PASSWORD}}')
    assert.equal(second.http.body, '{"token": "{{env.TOKEN}}", "id": {{uuid}}}')
    assert.deepEqual([suite.variables, suite.env], [{ shop: 'a b' }, ['REGION=eu', 'PASSWORD', 'TOKEN']])
    assert.doesNotMatch(text, /hunter22/)
  })

  it('names the columns of data as the file does, and tells a file that is not there', () => {
    const set = element('CSVDataSet', 'rows', {
      filename: 'C:\\tests\\people.txt',
      variableNames: 'who',
      ignoreFirstLine: true,
    })
    const text = planOf(threads({}, set, sampler('a', { path: '/@{who}' })))
    const beside = (path: string) => (path === 'people.txt' ? foreignFile(path, 'email,age\na,1\n') : undefined)
    const { suite } = imported('shop.jmx', text, { beside })
    assert.deepEqual(suite.data, { people_rows: { file: 'people.txt', format: 'csv' } })
    assert.equal(suite.scenarios[0].steps[0].http, '/{{raw:people_rows.email}}')
    assert.match(imported('shop.jmx', text).comments.join(), /people.txt was not found/)
  })

  it('tells code, other samplers, and steps beyond the limit', () => {
    const others = [element('JSR223PreProcessor', 'sign'), element('JDBCSampler', 'rows')]
    const { leftOut } = read(threads({}, ...others, ...Array.from({ length: 101 }, () => a)))
    assert.deepEqual(
      leftOut.map(({ text }) => text.split(':')[0]),
      ['JSR223PreProcessor', 'JDBCSampler', 'HTTPSamplerProxy'],
    )
  })

  it('leaves out what a request cannot have, and says so', () => {
    const get = sampler('a?password=hunter22', { postBodyRaw: true, all: parameters({ '': 'x' }) }, regex('id', '(.)'))
    const mixed = sampler('b', {}, headers({ cookie: 'a=@{id}; b=hunter22' }))
    const { text, leftOut } = read(
      threads({}, get.replace(/testname="[^"]*"/, ''), mixed, sampler('c', { method: 'LOCK' })),
    )
    assert.doesNotMatch(text, /hunter22/)
    assert.match(text, /its body is left out/)
    assert.match(leftOut[0]!.text, /its method/)
  })

  it('refuses a plan that is cut off, or sends nothing', () => {
    const refused = (message: RegExp) => (thrown: unknown) =>
      thrown instanceof VajraError && message.test(thrown.problems[0]!.message)
    assert.throws(() => imported('shop.jmx', planOf(threads({}, a)).slice(0, -60)), refused(/is not closed/))
    assert.throws(() => read(threads({}, disabled(a))), refused(/no thread group/))
  })

  it('throws nothing but its own errors, however a plan is damaged', () => {
    const login = sampler(
      'a',
      { method: 'POST', all: parameters({ u: '@{__Random(1,5,n)}' }) },
      regex('id', 'id=(\\d+)'),
      assertion('response_data', 2, 'o.k'),
    )
    const text = planOf(
      threads(
        { num_threads: 2, ramp_time: 2, loops: 2 },
        headers({ authorization: '@{id}' }),
        login,
        timer(5),
        when('@{id} > 1', loop(2, b)),
      ),
    )
    const places = [...text.matchAll(/(?<=">)[^<]+|(?<=name=")[^"]+/g)]
    const odd = fc.constantFrom(
      '',
      '-1',
      '1e99',
      '0.5',
      '${',
      '@{id}',
      '{{',
      '__proto__',
      '(',
      '\\',
      '<',
      '\ud800',
      '@{__P(}',
    )
    const damages = fc.array(fc.tuple(fc.nat(places.length - 1), fc.oneof(odd, fc.string())), { maxLength: 5 })
    const holds = fc.property(damages, (all) => {
      const damaged = all
        .sort(([one], [other]) => other - one)
        .reduce(
          (now, [at, value]) =>
            now.slice(0, places[at]!.index) + value + now.slice(places[at]!.index + places[at]![0].length),
          text,
        )
      try {
        importSuite(foreignFile('shop.jmx', damaged.replaceAll('@{', '${')), { format: 'jmeter' })
      } catch (thrown) {
        assert.ok(thrown instanceof VajraError, String((thrown as Error).stack))
      }
    })
    fc.assert(holds, tries(30))
  })
})
