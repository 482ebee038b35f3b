/** What newman 6.2 sends for a collection, and what Insomnia's source says that it sends. */

import assert from 'node:assert/strict'
import { script } from './support/collections.ts'
import { imported } from './support/imported.ts'

const AT = 'http://shop.test'
const listed = (map: object, key = 'key') => Object.entries(map).map(([name, value]) => ({ [key]: name, value }))
const json = (raw: string) => ({ method: 'POST', body: { mode: 'raw', raw, options: { raw: { language: 'json' } } } })

function postman(request: object, variables: object = {}, item: object = {}) {
  const items = [{ request: { url: `${AT}/a`, ...request }, ...item }]
  const result = imported('c.json', { info: {}, variable: listed(variables), item: items })
  return { ...result, http: result.suite.scenarios[0].steps[0].http, said: result.comments.join('\n') }
}

function insomnia(requests: readonly object[], folder: object = {}, data: object = {}) {
  const children = requests.map((request) => ({ url: `${AT}/a`, ...request }))
  const file = { type: 'collection.insomnia.rest/5.0', collection: [{ children, ...folder }], environments: { data } }
  const result = imported('c.json', file)
  return { ...result, http: result.suite.scenarios[0].steps[0].steps[0].http, said: result.comments.join('\n') }
}

describe('a request of Postman, as it is sent', () => {
  it('encodes in a query what would end a value, and leaves the signs of a variable as they are', () => {
    const query = listed({ a: 'x&y#z', 'b=': '{{sum}}' })
    const { http } = postman({ url: { host: [AT], path: [':1'], variable: listed({ 1: 7 }), query } }, { sum: '1+1' })
    assert.equal(http.url, '/7?a=x%26y%23z&b%3D=1+1')
  })

  it('puts names together, fills in what a script sets, and takes the collection before an item', () => {
    const item = {
      variable: listed({ stage: 'live' }),
      event: [script('prerequest', 'pm.variables.set("b", "{{stage}}")')],
    }
    const { http, suite } = postman({ url: `${AT}/{{a_{{stage}}}}/{{b}}` }, { stage: 'test', a_test: 'x' }, item)
    assert.deepEqual([http.url, suite.variables], ['/{{a_test}}/{{stage}}', { a_test: 'x', stage: 'test' }])
  })

  it('heeds its own headers that are turned off, or tells that it cannot', () => {
    const disabledSystemHeaders = { 'content-type': true, 'user-agent': true, accept: true }
    const { http, said } = postman(json('{"a":1}'), {}, { protocolProfileBehavior: { disabledSystemHeaders } })
    assert.deepEqual([http.body, http.headers], ['{"a":1}', undefined])
    assert.deepEqual(said.match(/\S+ was turned off/g), ['user-agent was turned off'])
  })

  it('keeps no cookies where they are turned off', () => {
    const { suite, changed } = postman({}, {}, { protocolProfileBehavior: { disableCookies: true } })
    assert.deepEqual([suite.scenarios[0].cookies, changed], [false, 0])
  })

  it('sends JSON as a text, without its comments, where a value is none', () => {
    assert.equal(postman(json('{"a":{{b}}/* c */}'), { b: 'x y' }).http.body, '{"a":{{b}}}')
    assert.equal(postman(json("{'a':'http://b'}")).http.body, "{'a':'http://b'}")
  })

  it('fills in a query of GraphQL before it is quoted', () => {
    const body = { mode: 'graphql', graphql: { query: '{a(b:{{c}})}' } }
    assert.deepEqual(postman({ method: 'POST', body }, { c: '"d"' }).http.json, { query: '{a(b:"d")}' })
  })

  it('gives a form its type, and keeps parts in their order', () => {
    const header = listed({ 'Content-Type': 'application/json' })
    const form = postman({ method: 'POST', header, body: { mode: 'urlencoded', urlencoded: listed({ a: '1' }) } })
    assert.equal(form.http.headers, undefined)
    const formdata = ['a', 'b', 'a'].map((key) => ({ key, value: '1' }))
    const { multipart } = postman({ method: 'POST', body: { mode: 'formdata', formdata } }).http
    assert.deepEqual(
      multipart,
      formdata.map(({ key, value }) => ({ name: key, value })),
    )
  })

  it('authorises as it is told', () => {
    const auth = (type: string, options: object) => ({ auth: { type, [type]: listed(options) } })
    assert.equal(
      postman({ url: `${AT}/?k=old&a=1`, ...auth('apikey', { key: 'k', value: 'v', in: 'query' }) }).http.url,
      '/?a=1',
    )
    assert.deepEqual(postman(auth('oauth2', { accessToken: 't', headerPrefix: '' })).http.headers, {
      authorization: 'env:AUTHORIZATION',
    })
    const client = { grant_type: 'client_credentials', accessTokenUrl: `${AT}/t`, clientId: 'c', clientSecret: 's' }
    const { http, said } = postman(
      auth('oauth2', { ...client, tokenRequestParams: listed({ audience: 'a', tenant: 'b' }) }),
    )
    assert.equal(http.auth.oauth2.audience, 'a')
    assert.match(said, /asked for without tenant/)
  })

  it('writes no secret, wherever it stands', () => {
    const variables = { k: 'hunter1', token: '{{other}}', other: 'hunter2' }
    const requests = [
      { url: `${AT}/?api_key={{k}}&user[password]=hunter3&key=hunter4567890123456&a={{token}}` },
      { header: listed({ 'Ocp-Apim-Subscription-Key': '{{k}}', 'X-Who': 'eyJa.eyJhunter.c' }) },
      { url: 'http://hunter5@shop.test/' },
      json('{"password":12345678,"query":"{a(password: \\"hunter6\\")}"}'),
      { method: 'POST', body: { mode: 'raw', raw: '<w:Password Type="text">hunter7</w:Password>' } },
    ]
    for (const request of requests) assert.doesNotMatch(postman(request, variables).text, /hunter|12345678/)
  })

  function journey(code: string, requests: readonly object[], isOfAll = false) {
    const event = [script('test', code)]
    const item = [{ request: `${AT}/login`, ...(!isOfAll && { event }) }, ...requests.map((request) => ({ request }))]
    return imported('c.json', { info: {}, item, ...(isOfAll && { event }) }).suite.scenarios[0].steps
  }

  it('leaves the slashes in a path that an answer gave', () => {
    const steps = journey('pm.environment.set("next", pm.response.json().next)', [
      { url: `${AT}/api{{next}}` },
      { url: `${AT}{{next}}` },
    ])
    assert.deepEqual([steps[1].http.url, steps[2].http.url], ['/api{{raw:next}}', '{{next}}'])
  })

  it('takes a token that is set under a condition from the login alone, and without a default', () => {
    const code = 'const { token } = pm.response.json(); if (token) pm.environment.set("token", token)'
    for (const isOfAll of [false, true]) {
      const [login, next] = journey(code, [{ url: AT, header: listed({ authorization: 'Bearer {{token}}' }) }], isOfAll)
      assert.deepEqual([login.extract, next.extract], [{ token: 'json:$.token' }, undefined])
    }
  })

  it('asks for a credential that has more in it than what an answer gave', () => {
    const header = listed({ authorization: 'Token token="{{a}}"', cookie: 'b={{a}}' })
    const [, { http }] = journey('pm.environment.set("a", pm.response.json().a)', [{ url: AT, header }])
    assert.deepEqual(http.headers, { authorization: 'Token env:TOKEN', cookie: 'b={{a}}' })
  })

  it('tells where a value is given after it was needed', () => {
    const event = [script('test', 'pm.environment.set("id", pm.response.json().id)')]
    assert.match(postman({ url: `${AT}/{{id}}` }, {}, { event }).said, /need id, which this gives/)
  })

  it('draws the numbers that a script draws', () => {
    const event = [script('prerequest', 'pm.variables.set("n", Math.floor(Math.random() * 5) + 1)')]
    assert.deepEqual(postman({ url: `${AT}/{{n}}` }, {}, { event }).suite.variables, { n: '{{random(1,5)}}' })
  })
})

describe('a request of Insomnia, as it is sent', () => {
  it('encodes parameters once, also those of variables', () => {
    const parameters = listed({ a: '{{ _.both }}', b: 'x%20y,z', c: '' }, 'name')
    const request = { url: `${AT}{# which #}/:id?q=1+1`, pathParameters: listed({ id: 'a/b' }, 'name'), parameters }
    assert.equal(insomnia([request], {}, { both: 'x&y' }).http.url, '/a%2Fb?q=1%2B1&a=x%26y&b=x%20y,z&c')
  })

  it('keeps no cookies where none are sent, and else tells which request differs', () => {
    const off = { settings: { cookies: { send: false, store: true } } }
    assert.equal(insomnia([off, off]).suite.scenarios[0].cookies, false)
    const { suite, said, changed } = insomnia([off, {}])
    assert.deepEqual([suite.scenarios[0].cookies, changed], [undefined, 1])
    assert.match(said, /sent no cookies/)
    const resources = [{ _id: 'r', _type: 'request', url: AT, settingStoreCookies: false }]
    assert.equal(
      imported('c.json', { _type: 'export', __export_format: 4, resources }).suite.scenarios[0].cookies,
      false,
    )
  })

  it('takes a header before an authorisation, and that of the folder for one that is off', () => {
    const basic = { authentication: { type: 'basic', username: 'ada', password: 'x' } }
    const own = insomnia([{ headers: listed({ Authorization: 'Token t' }, 'name') }], basic).http
    assert.deepEqual([own.headers, own.auth], [{ authorization: 'Token env:TOKEN' }, undefined])
    const off = { authentication: { type: 'bearer', token: 't', disabled: true } }
    assert.equal(insomnia([off], basic).http.auth.basic.username, 'ada')
  })

  it('adds headers to those of the folder, and sends no type that is turned off', () => {
    const headers = [...listed({ 'X-A': '2' }, 'name'), { name: 'Content-Type', value: 'text/xml', disabled: true }]
    const request = { method: 'POST', headers, body: { mimeType: 'text/xml', text: '<a/>' } }
    assert.deepEqual(insomnia([request], { headers: listed({ 'x-a': '1' }, 'name') }).http.headers, {
      'x-a': ['1', '2'],
    })
  })

  it('lets a variable build on that of the level below', () => {
    assert.equal(
      insomnia([{ url: '{{ base }}/a' }], { environment: { base: '{{ base }}/v2' } }, { base: AT }).http.url,
      '/v2/a',
    )
  })

  it('sends what is raw as it stands', () => {
    const body = { mimeType: 'text/plain', text: '{% raw %}{{a}}{% endraw %}' }
    assert.equal(insomnia([{ method: 'POST', body }]).http.body, '\\{{a}}')
  })
})
