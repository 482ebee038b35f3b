import assert from 'node:assert/strict'
import fc from 'fast-check'
import { parse } from 'yaml'
import type { Written } from '../../../src/reading/importing/common/importer.ts'
import { Remarks } from '../../../src/reading/importing/common/remarks.ts'
import { takeOutCredentials } from '../../../src/reading/importing/finishing/credentials.ts'
import { suiteText } from '../../../src/reading/importing/finishing/suite-text.ts'
import { mendNames, nameFrom, takeOutTarget } from '../../../src/reading/importing/finishing/tidy.ts'
import { foreignFile, importSuite } from '../../../src/reading/importing/import-suite.ts'
import { nameLeaf } from '../../../src/suite/notation/name-leaf.ts'
import { imported } from './support/imported.ts'
import * as jmx from './support/jmx.ts'

const NAME = nameLeaf()

const suiteOf = (requests: readonly Written[], more: Written = {}) => ({
  ...more,
  scenarios: [{ steps: requests.map((http) => ({ http })) }],
})

describe('what is done to every imported suite', () => {
  it('takes credentials out, also those that stand in a variable, and leaves those of answers', () => {
    const requests = [
      { url: 'https://ada:s%40id@shop/a' },
      { url: '/b', headers: { Authorization: 'Bearer first', 'X-Api-Key': '{{apiKey}}' } },
      {
        url: '/c',
        headers: { authorization: 'Bearer second', cookie: 's={{session}}' },
        auth: { bearer: '{{env.JWT}}' },
      },
      { url: '/d', headers: { authorization: 'Bearer first' } },
    ]
    const suite = suiteOf(requests, { variables: { apiKey: 'third', page: 1 }, env: ['JWT'] })
    const credentials = takeOutCredentials(suite, new Remarks(), '')
    assert.deepEqual(Object.fromEntries(credentials), {
      PASSWORD: 's@id',
      AUTHORIZATION: 'first',
      API_KEY: 'third',
      AUTHORIZATION_2: 'second',
      JWT: undefined,
    })
    assert.doesNotMatch(JSON.stringify(suite), /first|second|third|s%40id|s@id|env\./)
    assert.deepEqual(
      [requests[2]!.headers, requests[3]!.headers],
      [
        { authorization: 'Bearer env:AUTHORIZATION_2', cookie: 's={{session}}' },
        { authorization: 'Bearer env:AUTHORIZATION' },
      ],
    )
  })

  it('makes the commonest origin the target, and leads no request elsewhere by that', () => {
    const requests = ['https://a/x', 'https://a?y', 'https://a//b', 'https://a.example/z'].map((url) => ({ url }))
    const suite: Written = suiteOf(requests)
    takeOutTarget(suite)
    assert.deepEqual(
      [suite.target, ...requests.map(({ url }) => url)],
      ['https://a', '/x', '/?y', 'https://a//b', 'https://a.example/z'],
    )
  })

  it('makes a name of any text, and no two alike side by side', () => {
    fc.assert(
      fc.property(
        fc.string({ unit: 'binary', maxLength: 100 }),
        (text) => nameFrom(text) === '' || NAME.safeParse(nameFrom(text)).success,
      ),
    )
    const steps = [{ name: 'a, "b"' }, { name: 'a b' }, { name: '{{id}}' }]
    mendNames({ scenarios: [{ steps }] }, '')
    assert.deepEqual(
      steps.map(({ name }) => name),
      ['a b', 'a b 2', ':id'],
    )
  })

  it('writes data that reads back the same, with comments that stay comments', () => {
    const text = fc.string({
      unit: fc.constantFrom('a', ' ', '\n', '\r', '#', ':', '-', '"', '{', '\u2028', '\u0085', ','),
    })
    fc.assert(
      fc.property(text, text, (value, comment) => {
        const http = { url: value, json: { list: [value, { deep: value }] } }
        const suite = suiteOf([http])
        const written = suiteText(
          suite,
          [
            { at: http, text: comment },
            { at: http.json, key: 'list', text: `${comment}!` },
          ],
          [comment],
        )
        assert.deepEqual(parse(written), suite)
        assert.match(written, /#.*!/)
      }),
    )
  })

  it('says what can be named where a format is not known', () => {
    assert.throws(() => importSuite(foreignFile('x.txt', 'hello')), { code: 'SUITE_INVALID', hint: /--from/ })
    assert.throws(() => importSuite(foreignFile('x.txt', 'hello'), { format: 'gatling' }), { code: 'OPTION_INVALID' })
  })
})

const JWT = 'eyJhunter2.eyJhunter2.hunter2'
const KEY = 'hunter2hunter2hunter2'
const ADDRESS = `http://shop.test/a?api_key=hunter2&sig=${KEY}&page=2`
const HEADERS = { 'x-functions-key': KEY, 'x-who': JWT }
const FIELDS = { user: 'ann', pwd: 'hunter2', inner: { assertion: JWT } }
const TEXT = JSON.stringify(FIELDS)
const base64 = (text: string) => Buffer.from(text).toString('base64')

const FILES = {
  'a.yml': JSON.stringify({
    config: { target: 'http://shop.test', variables: { who: JWT } },
    scenarios: [
      {
        flow: [
          { post: { url: ADDRESS, headers: HEADERS, body: TEXT } },
          { post: { url: '/{{ who }}', qs: { token: 'hunter2' }, json: FIELDS } },
          { post: { url: '/', formData: { id: JWT } } },
        ],
      },
    ],
  }),
  'a.jsonl': JSON.stringify({ method: 'POST', url: ADDRESS, header: { 'X-Who': [JWT] }, body: base64(TEXT) }),
  'a.jmx': jmx.plan(
    {},
    jmx.threads(
      {},
      jmx.headers(HEADERS),
      jmx.sampler('a', { path: ADDRESS, method: 'POST', all: jmx.parameters({ user: 'ann', id: JWT }) }),
      jmx.sampler('b', { path: ADDRESS, method: 'POST', DO_MULTIPART_POST: true, all: jmx.parameters({ id: JWT }) }),
    ),
  ),
  'a.js': `import http from 'k6/http'
export default () => {
  http.post('${ADDRESS}', '${TEXT}', { headers: ${JSON.stringify(HEADERS)} })
  http.post('http://shop.test/' + (__ENV.JWT || '${JWT}'), JSON.stringify(${TEXT}))
}`,
}

describe('secrets outside of credentials', () => {
  for (const [name, file] of Object.entries(FILES)) {
    it(`are not in the suite of ${name}, whose other values stay`, () => {
      const { text, variables } = imported(name, file)
      assert.doesNotMatch(text, /hunter2/)
      for (const kept of ['page=2', 'ann']) assert.ok(text.includes(kept), text)
      assert.ok(variables.includes('SIG'), text)
    })
  }

  it('have a variable for each value, and are not encoded twice', () => {
    const urls = ['a', 'b%2B', 'a'].map((token) => `GET http://shop.test/?token=${token}\n`)
    const { suite } = imported('a.txt', urls.join('\n'))
    assert.deepEqual(
      suite.scenarios[0].mix.map(({ http }: { http: { url: string } }) => http.url),
      ['/?token={{env.TOKEN}}', '/?token={{raw:env.TOKEN_2}}', '/?token={{env.TOKEN}}'],
    )
  })

  it('stay where the file is run without an import', () => {
    assert.deepEqual(imported('a.txt', `GET ${ADDRESS}`, { ownPrefix: 'OWN_' }).variables, [])
  })
})
