import assert from 'node:assert/strict'
import { foreignFile } from '../../../src/reading/importing/import-suite.ts'
import { imported } from './support/imported.ts'
import * as jmx from './support/jmx.ts'

const { defaults, element, headers, list, parameters, sampler, threads, within } = jmx

const planOf = (group: string) => jmx.plan({}, defaults({ domain: 'shop.test' }), group)
const scenarioOf = (group: string) => imported('shop.jmx', planOf(group)).suite.scenarios[0]
const httpOf = (properties: object, ...children: string[]) =>
  scenarioOf(threads({}, sampler('a', { ...properties }, ...children))).steps[0].http
const all = parameters({ q: 1 })
const one = (properties: object) =>
  within('HTTPsampler.Arguments', {
    all: list('Arguments.arguments', [within('', { 'Argument.name': 'q', ...properties })]),
  })
const raw = (text: string) => httpOf({ method: 'POST', postBodyRaw: true, all: parameters({ '': text }) })

/** As JMeter 5.6.3 has sent them. */
describe('the requests of an imported JMeter plan', () => {
  it('have their parameters where JMeter puts them', () => {
    assert.equal(httpOf({ all, path: 'http://shop.test/whole' }), '/whole')
    assert.equal(httpOf({ all, method: 'HEAD' }), 'HEAD /a')
    assert.deepEqual(httpOf({ all, method: 'DELETE' }), { method: 'DELETE', url: '/a?q=1', form: { q: '1' } })
    assert.equal(httpOf({ all: one({ 'Argument.metadata': '' }) }), '/a?q')
  })

  it('have the content types that JMeter gives', () => {
    assert.equal(raw('hello').headers['content-type'], 'text/plain; charset=UTF-8')
    assert.equal(httpOf({ method: 'POST' }).headers['content-type'], 'application/x-www-form-urlencoded')
    const part = one({ 'Argument.value': '{}', 'HTTPArgument.content_type': 'application/json' })
    assert.equal(httpOf({ method: 'POST', DO_MULTIPART_POST: true, part }).multipart[0].type, 'application/json')
  })

  it('read backslashes as escapes only beside a function', () => {
    assert.equal(raw('a\\\\b \\, \\@{x}').body.replace('$', '@'), 'a\\\\b \\, \\@{x}')
    assert.equal(raw('@{__UUID} a\\\\b \\, \\n \\@{x}').body.replace('$', '@'), '{{uuid}} a\\b , \\n @{x}')
    assert.equal(raw('{"a": "\\\\", "token": "hunter22"}').body, '{"a": "\\\\", "token": "{{env.TOKEN}}"}')
  })

  it('take the first of settings side by side, and a header as often as the nearest manager has it', () => {
    assert.equal(httpOf({ path: '' }, defaults({ path: '/first' }), defaults({ path: '/second' })), '/first')
    const managers = [headers({ a: 'first', B: 1, b: 2 }), headers({ a: 'second', C: 1, c: 2 })]
    assert.deepEqual(httpOf({}, ...managers).headers, { a: 'first', b: '1, 2', c: '1' })
  })

  it('begin anew where each iteration is another user', () => {
    const cookies = element('CookieManager', 'jar', { 'CookieManager.controlledByThreadGroup': true })
    const scenario = scenarioOf(threads({ same_user_on_next_iteration: false }, cookies, sampler('a')))
    assert.deepEqual([scenario.cookies, scenario.connections], ['iteration', 'perIteration'])
    assert.equal(httpOf({ use_keepalive: '' }).connections, 'perRequest')
  })

  it('keep the quotes of data that is not said to be quoted', () => {
    const filesOf = (quotedData: boolean) => {
      const rows = element('CSVDataSet', 'rows', { filename: 'r.csv', quotedData })
      const beside = (path: string) => foreignFile(path, 'x,y\n"a",b\n')
      return [...imported('shop.jmx', planOf(threads({}, rows, sampler('a'))), { beside }).files.values()]
    }
    assert.deepEqual([filesOf(false), filesOf(true)], [['x,y\n"""a""",b\n'], []])
  })
})
