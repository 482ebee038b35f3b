import assert from 'node:assert/strict'
import { foreignFile } from '../../../../src/reading/importing/import-suite.ts'
import { imported } from '../support/imported.ts'
import * as jmx from '../support/jmx.ts'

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

  it("have headers among the sampler's properties, and none whose value comes later", () => {
    const header = within('', { 'Header.name': 'a', 'Header.value': 1 })
    const own = within('HTTPSampler.header_manager', { all: list('HeaderManager.headers', [header]) })
    assert.deepEqual(httpOf({ own }).headers, { a: '1' })
    const login = sampler('a', {}, jmx.regex('token', '(.+)'))
    const { steps } = scenarioOf(threads({}, headers({ authorization: 'Bearer @{token}' }), login, sampler('b')))
    assert.deepEqual([steps[0].http, steps[1].http.headers], [{ url: '/a' }, { authorization: 'Bearer {{token}}' }])
  })

  it('take a property for what the setup has extracted, and say where one keeps its default', () => {
    const setup = threads({ kind: 'SetupThreadGroup' }, sampler('a', {}, jmx.regex('token', '(.+)')))
    const use = sampler('b', {}, headers({ authorization: 'Bearer @{__P(token)}' }))
    const { suite, comments } = imported('shop.jmx', planOf(setup + threads({ num_threads: '@{__P(n,2)}' }, use)))
    assert.equal(suite.scenarios[0].steps[0].http.headers.authorization, 'Bearer {{setup.token}}')
    assert.match(comments.join(), /property n has its default/)
  })

  it('encode a variable once that is encoded already', () => {
    const variables = element('Arguments', 'v', { all: jmx.pairs({ words: 'a%20b' }) })
    assert.deepEqual(httpOf({ method: 'POST', all: one({ 'Argument.value': '@{words}' }) }, variables).form, {
      q: 'a b',
    })
  })

  it('have a copy of data with short rows or old line ends, and their delimiter where another could be guessed', () => {
    const read = (text: string) => {
      const rows = element('CSVDataSet', 'rows', { filename: 'r.csv', variableNames: 'x,y' })
      return imported('shop.jmx', planOf(threads({}, rows, sampler('a'))), { beside: () => foreignFile('r.csv', text) })
    }
    assert.deepEqual([...read('a,b\rc\r').files.values()], ['a,b\nc,\n'])
    const { files, suite } = read('a;b;c,d\r\n')
    assert.deepEqual([files.size, suite.data.r_rows.delimiter], [0, ','])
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
