import assert from 'node:assert/strict'
import { LIMITS } from '../../../src/base/limits.ts'
import { mayNamePlugins, parsePresuming } from '../../../src/cli/suites/overrides/presumed-tasks.ts'
import { refusedTargets } from '../../../src/node/firing/allow-target.ts'
import { meshTasks } from '../../../src/node/runs/mesh-tasks.ts'
import type { SuiteText } from '../../../src/reading/suites/document.ts'
import { type ParsedSuite, parseSuite } from '../../../src/reading/suites/parse.ts'
import { codeFactsOf } from '../../../src/suite/code/code-facts.ts'
import { suiteOfOnce } from '../../../src/suite/steps/once.ts'

const LINE = { name: 'line', version: '1.2.0' }

function sourceOf(fired: readonly object[], around: object = {}): SuiteText {
  const scenarios = fired.map((one, at) => ({ name: `s${at}`, load: { users: 1, duration: '1s' }, ...one }))
  const text = JSON.stringify({ name: 'own', target: 'http://shop.example', scenarios, ...around })
  return { text, format: 'json', tasks: [LINE, { name: 'idle', version: '1' }] }
}

const toldOf = (parsed: ParsedSuite) =>
  parsed.ok ? '' : parsed.problems.map(({ path, message }) => `${path}: ${message}`).join('\n')

function suiteOf(parsed: ParsedSuite) {
  assert.ok(parsed.ok, toldOf(parsed))
  return parsed.suite
}

describe('suites with code of users', () => {
  it('say what each part needs, and which tasks they name', () => {
    const source = sourceOf([{ http: '/' }, { line: {} }, { script: { file: 'a.ts', tasks: ['line'] } }], {
      setup: [{ line: {} }],
    })
    const { scenarios, setup, tasks } = suiteOf(parseSuite(source))
    assert.deepEqual(
      scenarios.map(({ needs }) => needs),
      [undefined, ['line@1.2.0'], ['scripts', 'line@1.2.0']],
    )
    assert.partialDeepStrictEqual(scenarios[2], { code: 'a.ts', cookies: 'user', steps: [{ calls: true }] })
    assert.deepEqual(suiteOfOnce(setup!, 'setup', {}).scenarios[0]?.needs, ['line@1.2.0'])
    assert.deepEqual(tasks, [LINE])
  })

  it('are the same with and without the plugin, whose schema is that of its version alone', () => {
    const shape = { ...LINE, parameters: { type: 'object', properties: { port: { type: 'integer', default: 7 } } } }
    const newer = { ...shape, version: '2.0.0' }
    const [good, bad] = [sourceOf([{ line: {} }]), sourceOf([{ line: { port: 'x' } }])]
    assert.deepEqual(suiteOf(parseSuite(good, { tasks: [shape] })), suiteOf(parseSuite(good)))
    assert.match(toldOf(parseSuite(bad, { tasks: [shape] })), /line\.port/)
    assert.ok(parseSuite(bad, { tasks: [newer] }).ok)
  })

  it('set a script up once, after their own steps, and tear it down before them', () => {
    const teardown = [{ group: 'last', when: '{{node}} == a', steps: [{ http: '/down' }] }]
    const source = sourceOf([{ script: 'a.ts' }, { script: 'a.ts' }], { setup: [{ http: '/up' }], teardown })
    const attachments = [{ key: 'a.ts', onNodes: false, sha256: '', bytes: 1, chores: ['setup', 'teardown'] }] as const
    const suite = suiteOf(parseSuite({ ...source, attachments }))
    const names = [suite.setup!, suite.teardown!].flatMap(({ steps, branches }) =>
      branches[0]!.steps.map((at) => steps[at]!.name),
    )
    assert.deepEqual(names, ['GET /up', 'setup of a.ts', 'teardown of a.ts', 'GET /down'])
    assert.partialDeepStrictEqual(suite.teardown, { needs: ['scripts'], branches: [{ guards: [{ at: 1, to: 2 }] }] })
    assert.deepEqual(suiteOf(parseSuite({ ...source, ...codeFactsOf(suite) })), suite)
  })

  it('give a script all sources of data, or those that it lists', () => {
    const source = sourceOf([{ script: 'a.ts' }, { script: { file: 'a.ts', sources: ['b'] } }], {
      data: { a: 'a.csv', b: 'b.csv' },
    })
    assert.deepEqual(
      suiteOf(parseSuite(source)).scenarios.map(({ data }) => data?.map((use) => use.source)),
      [[0, 1], [1]],
    )
  })

  for (const [fired, told] of [
    [{ steps: [{ script: 'a.ts' }] }, 'steps[0]: a script takes whole iterations, and cannot be one step'],
    [{ script: 'a.ts', expect: { status: 200 } }, 'expect: expect does not go with a script'],
    [{ script: 'a.py' }, 'script: "a.py" is no file of TypeScript or JavaScript'],
    [{ script: { file: 'a.ts', secrets: { pin: 4711 } } }, 'script.secrets.pin: a literal credential is not allowed'],
    [{ script: { file: 'a.ts', tasks: ['smtp'] } }, 'script.tasks[0]: there is no task "smtp"'],
    [{ script: { file: 'a.ts', parameters: { a: '{{node}}' } } }, 'script.parameters: no template is filled in here'],
    [{ mqtt: {} }, 'mqtt: there is no task "mqtt"'],
    [{ script: { file: 'a.ts', tasks: ['redis'] } }, 'script.tasks[0]: redis is for steps, and scripts cannot call it'],
  ] as const) {
    it(`tell ${told}`, () => assert.equal(toldOf(parseSuite(sourceOf([fired]))), `scenarios[0].${told}`))
  }

  it('are refused with more sets of tasks than there may be divisions', () => {
    const fired = Array.from({ length: LIMITS.divisions + 1 }, (_, at) => ({ [`task${at}`]: {} }))
    assert.match(toldOf(parsePresuming(sourceOf(fired))), /17 different sets of tasks/)
    assert.ok(parsePresuming(sourceOf(fired.slice(1))).ok)
  })

  it('are held to --allow-target by the hosts of scripts, and by URLs that may lead anywhere', () => {
    const source = sourceOf([{ script: { file: 'a.ts', hosts: ['http://b.example'] } }, { line: { url: '{{node}}' } }])
    assert.deepEqual(refusedTargets(suiteOf(parseSuite(source)), ['shop.example']), ['http://b.example', '{{node}}'])
  })

  it('take the version of their node, else that of most, else the latest', () => {
    const others = ['line@2', 'line@2', 'a@1', 'a@1', 'a@2', 'b@1.10.0', 'b@1.9.0', 'scripts']
    assert.deepEqual(meshTasks([LINE], others), [{ name: 'a', version: '1' }, { name: 'b', version: '1.10.0' }, LINE])
  })
})

describe('a suite with a mistake', () => {
  const firing = (what: string) =>
    ({ format: 'yaml', text: `{ name: a, scenarios: [{ name: b, load: fast, ${what} }] }` }) as const

  it('has plugins looked for only where one could stand', () => {
    for (const what of ['http: /', 'script: a.ts', 'steps: [{ http: / }]'])
      assert.ok(!mayNamePlugins(firing(what)), what)
    for (const what of ['mine: hello', 'steps: [{ http: / }, { tls: {} }]', 'script: { tasks: [mine] }'])
      assert.ok(mayNamePlugins(firing(what)), what)
  })

  it('tells a task that is missing from a list that is misspelled', () => {
    assert.match(JSON.stringify(parseSuite(firing('mine: { size: 1 }'))), /there is no task.*--tasks/)
    assert.match(JSON.stringify(parseSuite(firing('step: { http: / }'))), /did you mean `steps`/)
  })
})
