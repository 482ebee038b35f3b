/** What curl 7.88 sends when bash hands it a command. */

import assert from 'node:assert/strict'
import { foreignFile } from '../../../src/reading/importing/import-suite.ts'
import { imported } from './support/imported.ts'

const AT = 'https://shop.example'
const beside = (path: string) =>
  path === 'a.png' ? Object.assign(foreignFile(path, '\x89PNG\n'), { isBinary: true }) : undefined

function of(text: string) {
  const result = imported('', text, { beside })
  const requests = result.suite.scenarios[0].steps.map(({ http }: { http: unknown }) => http)
  return { ...result, requests, http: requests[0], said: result.comments.join('\n') }
}

describe('a curl command, as it is sent', () => {
  it('takes no value of an option for a host', () => {
    assert.deepEqual(of(`curl --happy-eyeballs-timeout-ms 100 --of-tomorrow 5 --new ${AT}/a`).requests, ['/a'])
  })

  it('reads options that are cut short or taken back', () => {
    const { http, changed } = of(`curl -L --no-location --max-t 5 ${AT}`)
    assert.deepEqual([http, changed], [{ url: '/', timeout: '5s' }, 0])
  })

  it('reads standard input of a here-string, a file and a here-document', () => {
    assert.deepEqual(of(`curl ${AT} -d @- <<< 'a=1'`).requests, [{ method: 'POST', url: '/', form: { a: '1' } }])
    assert.deepEqual(of(`curl ${AT} --data-binary @- < a.png`).http.body, { file: 'a.png' })
    assert.equal(of(`curl ${AT} -d @- <<E\n\\$a $(date)\nE`).http.body, '$a {{env.OUTPUT_OF_DATE}}')
  })

  it('names a file that is no text, and gives each upload to one URL', () => {
    const { requests, changed } = of(`curl -T a.png ${AT}/a ${AT}/b\ncurl ${AT} -F f=@a.png`)
    assert.deepEqual(requests.slice(0, 2), [{ method: 'PUT', url: '/a', body: { file: 'a.png' } }, '/b'])
    assert.deepEqual([requests[2].multipart, changed], [[{ name: 'f', file: 'a.png' }], 0])
  })

  it('ends a part at a semicolon, and keeps the kind of multipart', () => {
    const { http, said } = of(`curl ${AT} -F 'a=b;c' -F 'd="e;f";type=a/b;v=1' -H content-type:multipart/related`)
    assert.deepEqual(http.multipart, [
      { name: 'a', value: 'b' },
      { name: 'd', value: 'e;f', type: 'a/b;v=1' },
    ])
    assert.deepEqual(http.headers, { 'content-type': 'multipart/related' })
    assert.match(said, /behind a semicolon/)
  })

  it('keeps digits, the order of items in a form, and the octets of a header', () => {
    assert.equal(of(`curl ${AT} --json '[0.12345678901234567890]'`).http.body, '[0.12345678901234567890]')
    assert.equal(of(`curl ${AT} -d 'a[][x]=1&a[][y]=2&a[][x]=3'`).http.body.replaceAll(/%5.|[^=&\d]/g, ''), '=1&=2&=3')
    assert.deepEqual(of(`curl ${AT} -H 'x-a: é'`).http.headers, { 'x-a': '\xc3\xa9' })
  })

  it('keeps the order of a form wherever a map would change it', () => {
    for (const body of ['b=1&a=2&b=3', 'b=1&2=x&1=y']) {
      const { http } = of(`curl ${AT} -d '${body}'`)
      assert.deepEqual([http.body, http.headers], [body, { 'content-type': 'application/x-www-form-urlencoded' }])
    }
    assert.deepEqual(of(`curl ${AT} -d 'b=1&b=3&a=2'`).http.form, { b: ['1', '3'], a: '2' })
    assert.equal(of(`curl ${AT} -d 'b=1&password=hunter2&b=3'`).http.body, 'b=1&password={{url:env.PASSWORD}}&b=3')
  })

  it('fills in variables that only sound secret, and none that the shell changes', () => {
    const { http, said } = of(`KEYWORD=a\nAUTH_URL=${AT}\nV=1.2\ncurl "$AUTH_URL/$KEYWORD/\${V%.*}"`)
    assert.equal(http, '/a/{{raw:env.CHANGED_V}}')
    assert.match(said, /the shell changes V/)
  })

  it('tells of headers that a suite sends its own way', () => {
    assert.match(of(`curl ${AT} -A '' -H 'connection: close'`).said, /always sends a `user-agent`.*perRequest/)
  })

  it('writes no key of an address, a query or a header', () => {
    const { text } = of(
      `curl 'https://hunter1@shop.example/?sig=hunter2345678901234' -H 'x-functions-key: hunter3456789012345'`,
    )
    assert.doesNotMatch(text, /hunter/)
  })

  it('reads what terminals, chats and word processors have made of it', () => {
    const pasted = [
      `ann@box:~/shop$ curl ${AT} -H 'x-a: b c' -d n=1`,
      `PS C:\\shop> curl.exe ${AT} \`\n>> -H "x-a: b c" -d n=1`,
      `C:\\shop>curl ${AT} ^\r\nMore? -H "x-a: b c" -d n=1`,
      `curl <${AT}> –H “x-a: b c” —data n=1`,
      `curl ${AT}\u200b \\\n\n  -H 'x-a: b c'\r  -d n=1\r`,
      `So:\n\`\`\`\ncurl ${AT} -H 'x-a: b c' -d n=1\n\`\`\``,
    ]
    for (const text of pasted)
      assert.deepEqual(
        of(text).requests,
        [{ method: 'POST', url: '/', headers: { 'x-a': 'b c' }, form: { n: '1' } }],
        text,
      )
  })

  it('reads what browsers once copied for cmd', () => {
    for (const body of ['"{""a"":1}"', '"^{^\\^"a^\\^":1^}"'])
      assert.deepEqual(of(`curl "${AT}" --json ${body}`).http.json, { a: 1 })
  })

  it('fires at no stray word, and tells of an option that lacks its value', () => {
    const { requests, said } = of(`curl $OPTIONS ${AT}/a stray -H`)
    assert.deepEqual(requests, ['/a'])
    assert.match(said, /words beside the URL.*--header without its value/)
  })

  it('extracts what jq takes out of an answer', () => {
    const { suite, requests, leftOut } = of(
      `TOKEN=$(curl ${AT} | jq -r '.a[0].b')\ncurl ${AT} -H "authorization: Bearer $TOKEN"`,
    )
    assert.deepEqual(suite.scenarios[0].steps[0].extract, { TOKEN: 'json:$.a[0].b' })
    assert.deepEqual([requests[1].headers, leftOut], [{ authorization: 'Bearer {{TOKEN}}' }, []])
  })

  it('keeps octets that are no text', () => {
    assert.deepEqual(
      [...of(`curl ${AT} --data-binary $'\\x1f\\x8b\\xff'`).files.values()],
      [Buffer.of(0x1f, 0x8b, 0xff)],
    )
  })
})
