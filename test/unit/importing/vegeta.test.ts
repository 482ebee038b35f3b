import assert from 'node:assert/strict'
import fc from 'fast-check'
import { VajraError } from '../../../src/base/errors.ts'
import { foreignFile, importSuite } from '../../../src/reading/importing/import-suite.ts'
import { imported } from './support/imported.ts'

const SHOP = 'http://127.0.0.1:8080'
const TEXT = `# shop\r\nGET ${SHOP}/a\r\nX-Id: 1\r\nx-id: {{2}}\r\n\r\nPOST ${SHOP}/b\nContent-Type: text/csv\n@load/b.csv\n`
const line = (body: string, url = `${SHOP}/a`) =>
  JSON.stringify({ method: 'POST', url, header: { A: ['1'] }, body: btoa(body) })

describe("Vegeta's targets", () => {
  it('are taken in turns, with bodies from where they are found', () => {
    const beside = (path: string) => (path === 'b.csv' ? foreignFile(path, 'a,b') : undefined)
    const { suite, whole, changed } = imported('targets.txt', TEXT, { beside })
    const [{ load, mix, cookies }] = suite.scenarios
    assert.deepEqual([suite.target, load, cookies, whole, changed], [SHOP, { users: 1, iterations: 2 }, false, 2, 0])
    assert.deepEqual(mix[0].http.headers, { 'X-Id': '1, \\{{2}}', 'Accept-Encoding': 'gzip' })
    assert.deepEqual([mix[1].weight, mix[1].http.body, mix[1].http.redirects], [1, { file: 'b.csv' }, 10])
  })

  it('have bodies in base64 as texts, or as files', () => {
    const { suite, files } = imported('targets.json', `${line('{"a":1}')}\n\n${line('\xff\x00')}`)
    assert.deepEqual(
      suite.scenarios[0].mix.map(({ http }: { http: { body: unknown } }) => http.body),
      ['{"a":1}', { file: 'body-3.bin' }],
    )
    assert.deepEqual([...files], [['body-3.bin', Uint8Array.of(255, 0)]])
  })

  it('are rows of data where a mix has no room', () => {
    const text = Array.from({ length: 150 }, (_, at) => line(`n=${at}`, `${SHOP}/items/${at}?a=b`)).join('\n')
    const { suite, files, whole } = imported('many.json', text)
    const { url, body } = suite.scenarios[0].http
    assert.deepEqual([url, body, whole], ['/{{raw:targets.path}}', '{{targets.body}}', 150])
    assert.equal(String(files.get(suite.data.targets.file)).split('\n')[149], '{"path":"items/149?a=b","body":"n=149"}')
  })

  it("are sent as Go's client sends them", () => {
    const text = 'GET https://shop.test/a b/é?q=1#top\nHEAD http://shop.test/\nGET http://shop.test/\nRange: bytes=1-2'
    const [first, head, range] = imported('targets.txt', text).suite.scenarios[0].mix
    assert.deepEqual([first.http.url, first.http.version], ['https://shop.test/a%20b/%C3%A9?q=1', 'auto'])
    assert.deepEqual([head.http.headers, range.http.headers], [undefined, { Range: 'bytes=1-2' }])
  })

  it('lose the body of a GET, and tell of it', () => {
    assert.equal(imported('targets.txt', `GET ${SHOP}/a\n@query.json`).leftOut[0]?.place, 'line 1')
  })

  it('are refused with each line that is wrong', () => {
    const text = `GET ${SHOP}/\nwhat now\n{"method":"GET"}\n{"method":"GET","url":"${SHOP}","body":"*"}`
    assert.throws(
      () => importSuite(foreignFile('bad.txt', text)),
      (thrown: VajraError) => thrown.problems.map((problem) => problem.line).join() === '2,3,4',
    )
  })

  it('end in nothing but a suite or a refusal, however damaged', () => {
    const whole = TEXT + line('body')
    const damaged = fc.property(fc.nat(whole.length), fc.nat(9), fc.string(), (at, length, put) => {
      try {
        importSuite(foreignFile('', whole.slice(0, at) + put + whole.slice(at + length)), { format: 'vegeta' })
      } catch (thrown) {
        if (!(thrown instanceof VajraError)) throw thrown
      }
    })
    fc.assert(damaged, { seed: 18, numRuns: Number(process.env.RUNS ?? 40) })
  })
})
