import assert from 'node:assert/strict'
import fc from 'fast-check'
import { VajraError } from '../../../src/base/errors.ts'
import { importer } from '../../../src/reading/importing/curl/importer.ts'
import { foreignFile, importSuite } from '../../../src/reading/importing/import-suite.ts'
import { damagedText, tries } from '../../fuzz/runs.ts'
import { imported } from './support/imported.ts'

const AT = 'https://shop.example'
const FILES: Record<string, string> = { 'a.png': 'PNG', 'fields.txt': 'a=1\n&b=2\n' }

function of(text: string, name = '') {
  const beside = (path: string) => (FILES[path] === undefined ? undefined : foreignFile(path, FILES[path]))
  const result = imported(name, text, { beside })
  return { ...result, requests: result.suite.scenarios[0].steps.map(({ http }: { http: unknown }) => http) }
}

const post = (more: object) => ({ method: 'POST', url: '/', ...more })

const COMMANDS: readonly [string, unknown][] = [
  [`$ curl -sS --url ${AT}/a?b=1&c=2 > out.json 2>&1`, '/a?b=1&c=2'],
  [`curl -sXDELETE ${AT}/a`, 'DELETE /a'],
  [`curl -I ${AT}`, 'HEAD /'],
  [`curl ${AT} -d a=1 -d a=2 --data-urlencode 'b=x &y'`, post({ form: { a: ['1', '2'], b: 'x &y' } })],
  [`curl ${AT} -d @fields.txt`, post({ form: { a: '1', b: '2' } })],
  [`curl -G ${AT}/s?a=1 --data-urlencode "q=x y"`, '/s?a=1&q=x%20y'],
  [`curl ${AT} --json '{"a":"{{b}}"}'`, post({ headers: { accept: 'application/json' }, json: { a: '\\{{b}}' } })],
  [
    `curl ${AT} -d '{"a":1}'`,
    post({ headers: { 'content-type': 'application/x-www-form-urlencoded' }, body: '{"a":1}' }),
  ],
  [
    `curl ${AT} -F a=b -F 'c=@a.png;type=image/x'`,
    post({
      multipart: [
        { name: 'a', value: 'b' },
        { name: 'c', file: 'a.png', type: 'image/x' },
      ],
    }),
  ],
  [`curl -T a.png ${AT}/up/`, { method: 'PUT', url: '/up/a.png', body: { file: 'a.png' } }],
  [
    `curl -kLm 2.5 --compressed ${AT}`,
    {
      url: '/',
      headers: { 'accept-encoding': 'gzip, deflate, br' },
      timeout: '2500ms',
      redirects: 10,
      tls: { insecure: true },
    },
  ],
  [`curl -u ada:$PASS ${AT}`, { url: '/', auth: { basic: { username: 'ada', password: 'env:PASS' } } }],
  [
    `curl '${AT}' \\\n  -H 'Content-Type: application/json' \\\r\n  --data-raw $'{"a":"it\\'s\\u0021 \\xc3\\xa9"}'`,
    post({ json: { a: "it's! é" } }),
  ],
  [
    `curl ^"${AT}/?a=^%^20^&b=1^" ^\r\n  -H ^"content-type: application/json^" ^\r\n  --data-raw ^"^{^\\^"a^\\^":^\\^"x^\\^\\ny^\\^"^}^"`,
    post({ url: '/?a=%20&b=1', json: { a: 'x\ny' } }),
  ],
  [
    `curl ${AT} -H content-type:application/json -d @- <<EOF\n{"a": "$WHO"}\nEOF\n`,
    post({ json: { a: '{{env.WHO}}' } }),
  ],
]

describe('importing curl commands', () => {
  for (const [command, request] of COMMANDS) {
    it(JSON.stringify(command), () => {
      const { requests, whole, changed, leftOut } = of(command)
      assert.deepEqual(requests, [request])
      assert.deepEqual([whole, changed, leftOut], [1, 0, []])
    })
  }

  it('takes all that a browser has copied', () => {
    assert.deepEqual(of(`curl '${AT}/a' ;\ncurl '${AT}/b' --next -I '${AT}/c'`).requests, ['/a', '/b', 'HEAD /c'])
    assert.deepEqual(of(`curl ^"${AT}/a^" &\r\ncurl ^"${AT}/b^"`).requests, ['/a', '/b'])
  })

  it('fills in what a script sets, and leaves the rest and its secrets to the environment', () => {
    const script = `#!/bin/sh\nBASE=${AT}\nexport TOKEN=hunter2\ncurl "$BASE/a/\${ID}" -H "Authorization: Bearer $TOKEN"`
    const { requests, suite } = of(script)
    assert.deepEqual(requests, [{ url: '/a/{{raw:env.ID}}', headers: { authorization: 'Bearer env:TOKEN' } }])
    assert.deepEqual(suite.env, ['ID'])
  })

  it('makes a variable of a host that is not known', () => {
    const { suite, requests, comments } = of('curl "https://$REGION.shop.example/a"\ncurl "http://<other>:81/b"')
    assert.equal(suite.target, '{{env.BASE_URL}}')
    assert.deepEqual(requests, ['{{env.BASE_URL}}/a', '{{env.BASE_URL_2}}/b'])
    assert.ok(comments.includes('set BASE_URL to what https://$REGION.shop.example stands for'))
  })

  it('finds indented commands in a document', () => {
    assert.deepEqual(of(`Call it:\n\n    $ curl \\\n  ${AT}/a\n\n\`\`\`\n\`\`\``, 'a.md').requests, ['/a'])
  })

  it('writes no credential', () => {
    const { text } = of(`curl ${AT} -b sid=hunter1 -u ada:hunter2 -d password=hunter3\ncurl ${AT} -u hunter4:`)
    assert.doesNotMatch(text, /hunter/)
  })

  it('sends no password in the open that curl would not', () => {
    const { requests, comments } = of(`curl --digest -u ada:x ${AT}`)
    assert.deepEqual(requests, ['/'])
    assert.ok(comments.includes('not carried over: --digest, --user'))
  })

  it('tells what it cannot do, with the line', () => {
    const lines = [
      'Call curl so:',
      '```sh',
      `curl ${AT} -d @gone.json | jq .`,
      'curl ftp://shop.example',
      "curl 'x",
      '```',
    ]
    const { leftOut, comments } = of(lines.join('\n'), 'README.md')
    assert.deepEqual(
      leftOut.map(({ place }) => place),
      ['line 3', 'line 4', 'line 5'],
    )
    assert.match(comments.join(), /gone\.json could not be read/)
  })

  it('does not take a suite for its own', () => {
    assert.equal(importer.recognises(foreignFile('a.yaml', 'name: a\nx-note: |\n  curl http://a')), false)
  })

  it('throws nothing but its own errors, whatever is damaged', () => {
    const property = fc.property(damagedText(fc.constantFrom(...COMMANDS.map(([command]) => command))), (text) => {
      try {
        importSuite(foreignFile('', text), { format: 'curl' })
      } catch (thrown) {
        assert.ok(thrown instanceof VajraError, thrown as Error)
      }
    })
    fc.assert(property, tries(100))
  })

  it('reads a URL that a chat has made a link of, and no command in a comment', () => {
    const { suite } = imported('', 'curl -X PUT [http://shop.test/a](http://shop.test/a)')
    assert.deepEqual([suite.target, suite.scenarios[0].steps], ['http://shop.test', [{ http: 'PUT /a' }]])
    assert.throws(() => imported('', '# curl http://shop.test/a\n'), /in a comment/)
  })
})
