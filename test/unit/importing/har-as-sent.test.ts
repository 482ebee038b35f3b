import assert from 'node:assert/strict'
import type { ImportOptions } from '../../../src/reading/importing/import-suite.ts'
import { imported } from './support/imported.ts'
import { type Exchange, recording } from './support/recordings.ts'

function of(exchanges: readonly Exchange[], options?: ImportOptions) {
  const result = imported('shop.har', recording(exchanges), options)
  return { ...result, steps: result.suite.scenarios[0].steps, said: result.comments.join('\n') }
}

function posted(postData: object, headers: Record<string, string> = {}) {
  const listed = Object.entries(headers).map(([name, value]) => ({ name, value }))
  const request = { method: 'POST', url: 'https://shop.example/', headers: listed, postData }
  const result = of([{ ask: 'POST /', more: { request } }])
  return { ...result, http: result.steps[0].http }
}

describe('a recording, as it was sent', () => {
  const HOSTS = [
    { ask: 'GET /', answer: '<p>' },
    { ask: 'GET https://api.example:8443/a' },
    { ask: 'GET https://ads.api.example/b' },
  ]

  it('takes the hosts that are named as its own, and none below them', () => {
    assert.match(of(HOSTS).leftOut[0]!.text, /--own-host api\.example:8443/)
    for (const name of ['API.example', 'https://api.example:8443/']) {
      const { steps, leftOut } = of(HOSTS, { ownHosts: [name] })
      assert.deepEqual([steps[1].http, leftOut.map(({ place }) => place)], ['https://api.example:8443/a', ['entry 3']])
    }
  })

  it('refuses a host that it has not', () => {
    assert.throws(() => of(HOSTS, { ownHosts: ['api.example:1'] }), {
      code: 'OPTION_INVALID',
      hint: /api\.example:8443/,
    })
  })

  it('keeps the octets of a body', () => {
    const { http, files } = posted({ text: 'CP8BEgA=', encoding: 'base64', mimeType: 'application/x-protobuf' })
    assert.deepEqual([...(files.get(http.body.file) as Uint8Array)], [8, 255, 1, 18, 0])
  })

  it('does not say of an unpacked body that it is packed, nor hand on what was for a proxy', () => {
    const { http, said } = posted({ text: 'a' }, { 'Content-Encoding': 'gzip', 'Proxy-Authorization': 'Basic YTpi' })
    assert.equal(http.headers, undefined)
    assert.match(said, /unpacked/)
  })

  it('encodes a secret of a query once', () => {
    const headers = { referer: 'https://shop.example/?token=a%2Bb' }
    const { steps, credentials } = of([{ ask: 'GET /?token=a%2Bb&pageToken=2', headers }])
    assert.deepEqual(steps[0].http, {
      url: '/?token={{env.TOKEN}}&pageToken=2',
      headers: { referer: 'https://shop.example/?token={{url:env.TOKEN}}' },
    })
    assert.equal(credentials.get('TOKEN'), 'a+b')
  })

  it('writes no web token and no password of GraphQL', () => {
    const sends = { a: 'eyJa.eyJhunter.b', query: 'mutation { login(password: "hunter2") }' }
    assert.doesNotMatch(of([{ ask: 'POST /verify/eyJa.eyJhunter.c', sends }]).text, /hunter/)
  })

  it('takes an id from the answer that made it, and not from a later list', () => {
    const { steps } = of([
      { ask: 'POST /orders', answer: { id: 1036 } },
      { ask: 'GET /orders', answer: [{ id: 1001 }, { id: 1036 }] },
      { ask: 'DELETE /orders/1036' },
    ])
    assert.deepEqual([steps[0].extract, steps[1].extract], [{ orderId: 'json:$.id' }, undefined])
  })

  it('finds ids that are longer than numbers', () => {
    const { steps } = of([
      { ask: 'GET /a', answer: '{"big":9876543210987654321}' },
      { ask: 'GET /b/9876543210987654321' },
    ])
    assert.equal(steps[1].http, '/b/{{big}}')
  })

  it('encodes the listed fields of a form once', () => {
    const form = (value: string, headers = {}) =>
      posted({ mimeType: 'application/x-www-form-urlencoded', params: [{ name: 'a', value }] }, headers).http.form.a
    assert.deepEqual(
      [form('p%40q'), form('1+1 50%'), form('p%40q', { 'content-length': '9' })],
      ['p@q', '1+1 50%', 'p%40q'],
    )
  })

  it('tells of an upload without a file', () => {
    const text = '--b\r\nContent-Disposition: form-data; name="f"; filename=""\r\n\r\n\r\n--b--'
    assert.match(posted({ mimeType: 'multipart/form-data; boundary=b', text }).said, /no file was chosen/)
  })

  it('tells where the browser has taken the session out', () => {
    const told = (gives = {}) => of([{ ask: 'POST /login', sends: 'password=x', gives }, { ask: 'GET /me' }]).leftOut
    assert.match(told()[0]!.text, /with sensitive data/)
    assert.deepEqual(told({ 'set-cookie': 'a=b' }), [])
  })
})
