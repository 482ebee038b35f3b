/**
 * Whatever a suite may say of a request changes the request, and its files travel with it: a key that is read and then
 * forgotten is missed here.
 */

import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { isDeepStrictEqual } from 'node:util'
import type { VajraError } from '../../../src/base/errors.ts'
import { withDataFiles } from '../../../src/cli/suites/data-files.ts'
import { parseSuite } from '../../../src/reading/suites/parse.ts'
import { type HttpRequestParameters, prepareRequest } from '../../../src/tasks/http/firing/request/prepared-request.ts'

/** A value for each, other than what holds without it; with a file where it takes one. */
const GIVEN: Readonly<Record<string, unknown>> = {
  method: 'PATCH',
  url: '/other',
  headers: { accept: 'text/plain' },
  auth: { bearer: 'env:TOKEN' },
  connections: 'perRequest',
  tls: { ca: { file: 'ca.pem' }, serverName: 'shop.example' },
  proxy: 'http://10.0.0.9:3128',
  socket: '/run/app.sock',
  json: { id: 1 },
  body: { file: 'payload.bin' },
  form: { a: 1 },
  multipart: { a: { file: 'photo.jpg' } },
  timeout: '5s',
  redirects: 2,
  hosts: ['https://login.example'],
  version: 2,
  streams: 5,
  requestsPerConnection: 1000,
  driver: 'undici',
  pipelining: 2,
  warmConnections: 3,
}

/** Those that show before the request is prepared, or after it. */
const ELSEWHERE = ['auth', 'redirects', 'hosts', 'version', 'driver']

/** What a key needs beside it. */
const BESIDE: Readonly<Record<string, object>> = { streams: { version: 2 }, requestsPerConnection: { version: 2 } }

describe('the parameters of a request', () => {
  const schema = JSON.parse(readFileSync(new URL('../../../schema/suite.schema.json', import.meta.url), 'utf8'))
  const { http } = schema.properties.scenarios.items.properties
  const known = Object.keys(http.anyOf.find((one: { properties?: object }) => one.properties !== undefined).properties)

  const read = (given: object) => {
    const scenario = { name: 'a', http: { method: 'PUT', url: '/', ...given }, load: { rate: '1/s', duration: '1s' } }
    const text = JSON.stringify({ name: 's', target: 'http://127.0.0.1:1', scenarios: [scenario] })
    const source = { text, format: 'json' } as const
    const parsed = parseSuite(source)
    assert.ok(parsed.ok, JSON.stringify(parsed))
    const { scenarios, attachments = [] } = parsed.suite
    const parameters = scenarios[0]!.steps[0]!.task.parameters as unknown as HttpRequestParameters
    return { source, parameters, files: attachments.map(({ file }) => file) }
  }
  const prepared = (given: object): object => {
    const { parameters, files } = read(given)
    return prepareRequest(parameters, undefined, {}, new Map(files.map((file) => [file, Buffer.from(file)])))
  }

  for (const name of known) {
    const without = BESIDE[name] ?? {}
    const given = { ...without, [name]: GIVEN[name] }

    it(`have the ${name} that a suite gives`, () => {
      assert.ok(name in GIVEN, 'give one here')
      assert.notDeepEqual(read(given).parameters, read(without).parameters)
    })

    it(`are sent with the ${name}, and the files that it names`, async () => {
      const { source, files } = read(given)
      const isSame = isDeepStrictEqual(prepared(given), prepared(without))
      assert.equal(isSame, ELSEWHERE.includes(name))
      // Nothing is there: whoever looks for a file says so.
      const sending = withDataFiles(source, '/nowhere/suite.json')
      if (files.length === 0) assert.equal(await sending, source)
      else await assert.rejects(sending, ({ problems }: VajraError) => problems.length === files.length)
    })
  }
})

describe('a request in one text', () => {
  const parsed = (http: string, target = 'http://h/api/v1') => {
    const scenario = { name: 'a', http, load: { rate: '1/s', duration: '1s' } }
    const read = parseSuite({ text: JSON.stringify({ name: 's', target, scenarios: [scenario] }), format: 'json' })
    assert.ok(read.ok, JSON.stringify(read))
    const { method, url } = read.suite.scenarios[0]!.steps[0]!.task.parameters as { method: string; url: string }
    return { request: `${method} ${url}`, warnings: read.warnings.map(({ path, hint }) => `${path}: ${hint}`) }
  }

  it('may begin with a method', () => {
    const { request } = parsed('POST /api/v1/orders/{{iteration}}')
    assert.equal(request, 'POST http://h/api/v1/orders/{{iteration}}')
    assert.equal(parsed('delete  x', 'http://h/').request, 'DELETE http://h/x')
    assert.equal(parsed('/getaway', 'http://h/').request, 'GET http://h/getaway')
  })

  it('is asked about where it leaves out the path of the target', () => {
    assert.match(parsed('/orders').warnings.join(), /^scenarios\[0\]\.http: write \/api\/v1\/orders if that is meant/)
    assert.match(parsed('orders').warnings.join(), /write \/api\/v1\/orders/)
    for (const meant of ['/api/v1', '/api/v1/orders', '?page=2', 'http://h/orders']) {
      assert.deepEqual(parsed(meant).warnings, [], meant)
    }
    assert.deepEqual(parsed('orders', 'http://h/api/v1/').warnings, [])
    assert.deepEqual(parsed('/orders', 'http://h').warnings, [])
    for (const host of ['localhost/x', 'www.shop.example/x', '10.0.0.9/x', 'api.shop.com', 'h/x']) {
      assert.deepEqual(parsed(host, 'http://h').warnings, [
        `scenarios[0].http: write http://${host} if another host is meant`,
      ])
    }
    for (const meant of ['index.php/x', 'jquery.min.js', 'v1.2/items', '/www.shop.example']) {
      assert.deepEqual(parsed(meant, 'http://h').warnings, [], meant)
    }
  })
})

describe('headers with several values', () => {
  const parsed = (headers: object) => {
    const scenario = { name: 'a', http: { url: '/', headers }, load: { rate: '1/s', duration: '1s' } }
    return parseSuite({
      text: JSON.stringify({ name: 's', target: 'http://h', scenarios: [scenario] }),
      format: 'json',
    })
  }

  it('are sent with all of them, each checked', () => {
    const read = parsed({ 'X-Tag': ['a', '{{iteration}}'], cookie: ['env:A'] })
    assert.ok(read.ok, JSON.stringify(read))
    const { headers } = read.suite.scenarios[0]!.steps[0]!.task.parameters
    assert.deepEqual(headers, { 'x-tag': 'a, {{iteration}}', cookie: 'env:A' })
    for (const [wrong, message] of [
      [{ authorization: ['env:A', 'env:B'] }, /several values, and a reference among them/],
      [{ accept: ['a', 'b\n'] }, /characters that a header cannot carry/],
      [{ accept: ['{{nothing}}'] }, /there is no such value/],
      [{ accept: [] }, /./],
    ] as const) {
      const refused = parsed(wrong)
      assert.ok(!refused.ok)
      assert.match(refused.problems.map((problem) => problem.message).join(), message)
    }
  })
})
