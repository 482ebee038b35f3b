import assert from 'node:assert/strict'
import { foreignFile } from '../../../src/reading/importing/import-suite.ts'
import { importer } from '../../../src/reading/importing/postman/importer.ts'
import { postmanShop, script, survivesDamage } from './support/collections.ts'
import { imported } from './support/imported.ts'

const URL = 'http://shop.test/a'

function one(request: object, ...event: object[]) {
  const result = imported('c.json', {
    info: { name: 'c' },
    item: [{ name: 'a', request: { url: URL, ...request }, event }],
  })
  return { ...result, step: result.suite.scenarios[0].steps[0] }
}

describe('importing from Postman', () => {
  it('makes a journey of folders, variables, inherited authorisation and scripts', () => {
    const { suite, text, whole, changed, leftOut } = imported('shop.json', postmanShop('http://shop.test'))
    const [login, { group, steps }] = suite.scenarios[0].steps
    assert.deepEqual(
      [suite.target, suite.variables, suite.env, group],
      ['http://shop.test', { count: '2' }, ['PASSWORD'], 'buying'],
    )
    assert.deepEqual(
      [login.http.form, login.extract],
      [{ user: 'ada l', password: '{{env.PASSWORD}}' }, { token: 'json:$.token' }],
    )
    assert.deepEqual(steps[0].http, {
      ...{ method: 'POST', url: '/carts/7?n={{count}}', headers: { authorization: 'Bearer {{token}}' }, redirects: 10 },
      json: { count: '{{json:count}}', id: '{{uuid}}' },
    })
    assert.deepEqual([whole, changed, leftOut], [5, 0, []])
    assert.doesNotMatch(text, /hunter22/)
  })

  it('takes the environment before the collection, that before globals, and no secret', () => {
    const file = (scope: string, values: object[]) =>
      foreignFile(scope, JSON.stringify({ _postman_variable_scope: scope, values }))
    const others = [
      file(
        'globals',
        ['a', 'b', 'c'].map((key) => ({ key, value: 'global' })),
      ),
      file('environment', [
        { key: 'a', value: 'own' },
        { key: 'b', value: 'off', enabled: false },
        { key: 'pin', value: 's3cr3t', type: 'secret' },
      ]),
    ]
    const variable = ['a', 'b'].map((key) => ({ key, value: 'collection' }))
    const { suite, text } = imported(
      'c.json',
      { info: {}, variable, item: [{ request: `${URL}/{{a}}/{{b}}/{{c}}/{{pin}}` }] },
      { others },
    )
    assert.deepEqual([suite.variables, suite.env], [{ a: 'own', b: 'collection', c: 'global' }, ['PIN']])
    assert.doesNotMatch(text, /s3cr3t/)
  })

  it('reads assertions, new and old', () => {
    const cases = {
      'pm.expect(pm.response.code).to.be.oneOf([200, 201])': { status: [200, 201] },
      'pm.response.to.be.success': { status: '2xx' },
      'pm.expect(pm.response.responseTime).to.be.below(200)': { duration: '<200ms' },
      'pm.response.to.have.header("ETag")': { headers: { etag: { exists: true } } },
      'pm.expect(pm.response.text()).to.not.include("{{x")': { body: { lacks: '\\{{x' } },
      'var d = JSON.parse(responseBody); pm.expect(d.a[0]["b c"]).to.eql(1)': { json: { '$.a[0]["b c"]': 1 } },
      'pm.expect(pm.response.json()).to.have.property("a", "b")': { json: { '$.a': 'b' } },
      'tests["t"] = responseCode.code === 200 || responseCode.code === 204': { name: 't', status: [200, 204] },
      'tests.t = !("a" in d)': { name: 't', json: { '$.a': { exists: false } } },
      'tests.t = responseBody.has("sold")': { name: 't', body: 'sold' },
    }
    const { step } = one({}, script('test', ...Object.keys(cases)))
    assert.deepEqual(step.expect, Object.values(cases))
  })

  it('tells the code that it does not understand, by its line', () => {
    const lines = [
      'pm.sendRequest("x")',
      'if (a) pm.response.to.be.ok',
      'pm.expect(pm.response.json()).to.eql({ a: 1 })',
    ]
    const { step, leftOut } = one({}, script('test', ...lines), script('prerequest', 'let ('))
    assert.equal(step.expect, undefined)
    assert.deepEqual(
      leftOut.map(({ place }) => place.replace('a, script ', '')),
      ['before the request, line 1', ...[1, 2, 3].map((line) => `after the request, line ${line}`)],
    )
  })

  it('keeps what a script draws for the iteration', () => {
    const { suite } = one(
      { url: `${URL}/{{mail}}` },
      script('prerequest', 'postman.setEnvironmentVariable("mail", "u" + Date.now())'),
    )
    assert.deepEqual(suite.variables, { mail: 'u{{now}}' })
  })

  it('writes GraphQL, parts, and JSON that would change as a text', () => {
    const sent = (body: object) => one({ method: 'POST', body }).step.http
    assert.deepEqual(sent({ mode: 'graphql', graphql: { query: '{a{b}}', variables: '{"n":1}' } }).json, {
      query: '{a{b}}',
      variables: { n: 1 },
    })
    assert.deepEqual(
      sent({ mode: 'formdata', formdata: [{ key: 'f', type: 'file', src: '/home/a/b.png' }] }).multipart,
      { f: { file: 'stand-in-b.png' } },
    )
    const raw = '{"id":12345678901234567890}'
    assert.equal(sent({ mode: 'raw', raw, options: { raw: { language: 'json' } } }).body, raw)
  })

  it('reads authorisation as both versions write it, and tells what it lacks', () => {
    assert.deepEqual(one({ auth: { type: 'basic', basic: { username: 'ada', password: 'x1' } } }).step.http.auth, {
      basic: { username: 'ada', password: 'env:PASSWORD' },
    })
    assert.match(
      one({ auth: { type: 'basic', basic: { username: '{{who}}', password: 'x1' } } }).text,
      /base64\(env:WHO, '+:'+, env:PASSWORD\)/,
    )
    const apikey = Object.entries({ key: 'k', value: 'v', in: 'query' }).map(([key, value]) => ({ key, value }))
    assert.deepEqual(one({ auth: { type: 'apikey', apikey } }).step.http.auth, {
      apiKey: { query: 'k', value: 'env:K' },
    })
    assert.equal(one({ auth: { type: 'hawk' } }).changed, 1)
  })

  it('leaves a host that is missing or empty to the environment, and hides a password of any name', () => {
    const body = { mode: 'urlencoded', urlencoded: [{ key: 'password', value: '{{word}}' }] }
    for (const base of [[], [{ key: 'base', value: '' }]]) {
      const variable = [...base, { key: 'word', value: 'hunter22' }]
      const { suite, text } = imported('c.json', {
        info: {},
        variable,
        item: [{ request: { method: 'POST', url: '{{base}}/a', body } }],
      })
      assert.equal(suite.target, '{{env.BASE}}')
      assert.doesNotMatch(text, /hunter22/)
    }
  })

  it('asks for all of an address of which a part is missing', () => {
    assert.equal(one({ url: 'https://{{host}}:8443/a' }).step.http.url, '{{env.BASE_URL}}/a')
  })

  it('says how to export version 1 anew', () => {
    assert.throws(() => imported('c.json', { order: [], requests: [] }), {
      code: 'SUITE_INVALID',
      hint: /Collection v2\.1/,
    })
  })

  it('refuses variables that double each other', () => {
    const variable = Array.from({ length: 19 }, (_, n) => ({
      key: `v${n}`,
      value: n === 18 ? '"'.repeat(9000) : `{{v${n + 1}}}`.repeat(9),
    }))
    assert.throws(
      () => imported('c.json', { info: {}, variable, item: [{ request: `${URL}/{{v0}}` }] }),
      /too much text/,
    )
  })

  it('reads or refuses what is damaged', () => survivesDamage(importer, postmanShop('http://shop.test')))

  it('asks for a host once, and not for a variable in a comment', () => {
    const body = { mode: 'raw', raw: '{\n// "a": {{old}},\n"b": 1}', options: { raw: { language: 'json' } } }
    const item = ['a', 'b', 'c'].map((name) => ({ name, request: { method: 'POST', url: `{{host}}/${name}`, body } }))
    const schema = 'https://schema.getpostman.com/json/collection/v2.1.0/collection.json'
    const { text, whole, changed } = imported('a.json', { info: { name: 'a', schema }, item })
    assert.deepEqual([text.match(/\w+ has no value in/g), whole, changed], [['host has no value in'], 2, 1])
  })
})
