/** Files of other tools on their way to a run: what is refused, and what reaches a server. */

import assert from 'node:assert/strict'
import { execFile } from 'node:child_process'
import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { text } from 'node:stream/consumers'
import { promisify } from 'node:util'
import { variableHint } from '../../../src/suite/notation/references.ts'
import { PROGRAM } from '../../support/program.ts'
import { runCli, SUITE, temporaryFolder } from '../cli/test-process.ts'
import { postmanShop } from './support/collections.ts'
import { imported } from './support/imported.ts'

const K6 = "import http from 'k6/http'\n"

describe('files of other tools in the place of a suite', () => {
  const { file } = temporaryFolder()
  const validated = (name: string, content: string, ...flags: string[]) =>
    runCli(['validate', file(name, content), ...flags])

  it('names the import for those that need one', async () => {
    for (const [name, content] of Object.entries({
      'a.json': JSON.stringify(postmanShop('http://127.0.0.1:1')),
      'a.yaml': 'openapi: 3.0.3\npaths: {}\n',
      'a.sh': 'curl http://127.0.0.1:1/\n',
      'a.jmx': '<?xml version="1.0"?>\n<jmeterTestPlan version="1.2"></jmeterTestPlan>',
      'a.js': `${K6}export default () => http.get('http://127.0.0.1:1/')`,
    }))
      assert.match((await validated(name, content)).stderr, /vajra import /, name)
  })

  it('takes no suite for one of them', async () => {
    const bodies = ['{"info": {"name": "a"}, "item": []}', 'curl http://127.0.0.1:1/', '<jmeterTestPlan>']
    for (const body of [...bodies, 'GET http://127.0.0.1:1/', 'import a from "k6/http"']) {
      const start = `# curl it\nname: a\nscenarios:\n- name: a\n  load: { rate: 1/s, duration: 1s }\n  http:\n`
      const suite = `${start}    method: POST\n    url: http://127.0.0.1:1/\n    body: |\n      ${body}\n`
      for (const name of ['b.yaml', 'b.md']) assert.equal((await validated(name, suite)).code, 0, body)
    }
  })

  it('refuses an environment for a suite, and a target for code of k6', async () => {
    assert.match((await validated('c.yaml', SUITE, '--environment', 'a')).stderr, /only scripts of Artillery/)
    const code = `${K6}export default () => { for (const a of [1, 2]) http.get(__ENV.API_URL + '/' + a) }`
    const { text: suite, files } = imported('d.js', code)
    for (const [name, content] of files) file(name, String(content))
    const { code: exit, stderr } = await validated('d.yaml', suite, '--target', 'http://127.0.0.1:1')
    assert.equal(exit, 104)
    assert.match(stderr, /give -e API_URL=/)
  })

  it('copies data that is in UTF-16', async () => {
    writeFileSync(file('rows.csv', ''), Buffer.from('\ufeffann\r\nbob\r\n', 'utf16le'))
    const config = { target: 'http://127.0.0.1:1', payload: { path: 'rows.csv', fields: ['who'] } }
    const script = { config, scenarios: [{ flow: [{ get: { url: '/{{ who }}' } }] }] }
    const { code, stderr } = await validated('e.yml', JSON.stringify(script))
    assert.equal(code, 0, stderr)
    assert.match(stderr, /rows.csv is not in UTF-8/)
  })

  it("sends what Artillery captures with its type, below the path of an environment's target", async function () {
    this.timeout(30_000)
    const got: string[] = []
    const server = createServer(async (request, response) => {
      got.push(`${request.url} ${await text(request)}`)
      response.setHeader('content-type', 'application/json').end('{"a":7,"b":"7"}')
    })
    await once(server.listen(0, '127.0.0.1'), 'listening')
    const host = `127.0.0.1:${(server.address() as AddressInfo).port}`
    const capture = ['a', 'b'].map((as) => ({ json: `$.${as}`, as }))
    const script = {
      config: { target: 'http://127.0.0.1:1', environments: { here: { target: '{{ $env.SHOP }}' } } },
      before: { flow: [{ get: { url: '/first', capture: { json: '$.a', as: 'c' } } }] },
      scenarios: [
        {
          flow: [
            { get: { url: '/', capture } },
            { post: { url: '/{{ b }}', json: ['{{ a }}', '{{ b }}', '{{ c }}'] } },
          ],
        },
      ],
    }
    const words = [PROGRAM, 'try', file('f.yml', JSON.stringify(script)), '--environment=here', '--allow-target', host]
    const env = { ...process.env, SHOP: `http://${host}/api` }
    await promisify(execFile)(process.execPath, words, { env }).finally(() => server.close())
    assert.deepEqual(got, ['/api/first ', '/api/ ', '/api/7 [7,"7",7]'])
  })

  it('does not send who lacks a secret to -e', () => {
    assert.doesNotMatch(variableHint(['REGION', 'PASSWORD']), /-e /)
    assert.match(variableHint(['REGION']), /-e NAME=VALUE/)
  })
})

describe('logins of imports', () => {
  it('lets curl send the cookies of its login', () => {
    const commands = `curl http://shop.test/login -b 'a=1' -d 'password=hunter22'
curl http://shop.test/cart -b 'a=1; sid=0123456789abcdef'
curl http://other.test/ -b 'sid=0123456789abcdef'`
    const { suite, comments } = imported('a.sh', commands)
    const steps: object[] = suite.scenarios[0].steps
    assert.deepEqual(
      steps.map((step) => /cookie/.test(JSON.stringify(step))),
      [true, false, true],
    )
    assert.match(comments.join(), /the login sets, not those that were copied \(sid\)/)
  })

  it('makes that of OpenAPI the setup', () => {
    const answer = { content: { 'application/json': { example: { access_token: 'a' } } } }
    const { suite, variables } = imported('a.json', {
      openapi: '3.0.3',
      servers: [{ url: 'http://shop.test' }],
      security: [{ bearer: [] }],
      components: { securitySchemes: { bearer: { type: 'http', scheme: 'bearer' } } },
      paths: { '/cart': { get: {} }, '/login': { post: { security: [], responses: { 200: answer } } } },
    })
    assert.deepEqual([suite.setup[0].extract, suite.setup[0].when], [{ token: 'json:$.access_token' }, undefined])
    assert.match(JSON.stringify(suite.scenarios), /Bearer \{\{setup.token/)
    assert.deepEqual(variables, [])
  })
})
