/** HTTP/2 at nginx, whose access log is held against what was counted here. */

import assert from 'node:assert/strict'
import { execFile } from 'node:child_process'
import { readFileSync, truncateSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { until } from '../../../examples/support/asking.ts'
import type { Report } from '../../../src/metrics/documents/report-document.ts'
import { PROGRAM } from '../../support/program.ts'
import { playExample } from '../support/mesh.ts'
import { freePort, needs, Servers } from '../support/servers.ts'
import { type Fired, findingsOf, Steps } from '../support/steps.ts'

const LIFETIME = 50

function configuration(ports: readonly number[], { cert, key }: { cert: string; key: string }): string {
  const [plain, secure, older, short] = ports.map((port) => `listen 127.0.0.1:${port}`)
  const places = `location = /login { add_header set-cookie "session=ann"; return 302 /home; }
    location / { add_trailer x-served yes; return 200 '{"protocol":"$server_protocol","session":"$cookie_session"}'; }`
  return `daemon off; master_process off; pid nginx.pid; events {}
http {
  log_format short '$server_protocol $status $connection $request_uri $http_user_agent';
  access_log access.log short;
  ${['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map((name) => `${name}_temp_path ${name};`).join(' ')}
  default_type application/json; keepalive_requests 100000;
  ssl_certificate ${cert}; ssl_certificate_key ${key};
  server { ${plain} http2; ${secure} ssl http2; ${older} ssl; ${places} }
  server { ${short} http2; keepalive_requests ${LIFETIME}; http2_max_concurrent_streams 16; ${places} }
}`
}

describe('HTTP/2 at nginx', () => {
  let servers: Servers
  let [plain, secure, older, short] = ['', '', '', '']
  const logPath = (): string => join(servers.folder, 'access.log')

  /** Its lines, once there are so many: protocol, status, connection, path. */
  async function logged(count: number): Promise<string[][]> {
    const lines = () =>
      readFileSync(logPath(), 'utf8')
        .split('\n')
        .filter((line) => line !== '' && !line.includes('pre-flight'))
    await until('the log of nginx', 20_000, async () => lines().length >= count)
    assert.equal(lines().length, count)
    return lines().map((line) => line.split(' '))
  }

  async function vajra(...words: string[]): Promise<string> {
    return (await promisify(execFile)(process.execPath, [PROGRAM, ...words], { cwd: servers.folder })).stdout
  }

  before(async function () {
    needs(this, 'nginx', 'openssl')
    servers = new Servers()
    const ports = [await freePort(), await freePort(), await freePort(), await freePort()]
    writeFileSync(join(servers.folder, 'nginx.conf'), configuration(ports, servers.certificate('nginx')))
    await servers.start('nginx', ['-p', servers.folder, '-c', 'nginx.conf', '-e', 'stderr'], ports[0]!)
    plain = `http://127.0.0.1:${ports[0]}`
    secure = `https://127.0.0.1:${ports[1]}`
    older = `https://127.0.0.1:${ports[2]}`
    short = `http://127.0.0.1:${ports[3]}`
  })

  beforeEach(() => truncateSync(logPath()))

  after(() => servers?.close())

  /** Sixteen users, each with forty requests of a path of its own. */
  async function fireMany(http: object): Promise<Map<string, Fired>> {
    const steps = await Steps.open([{ http: { url: `${short}/{{iteration}}`, version: 2, ...http } }])
    const all = new Map<string, Fired>()
    const user = async (ticket: number): Promise<void> => {
      for (let round = 0; round < 40; round++) {
        const iteration = `${ticket}-${round}`
        all.set(`/${iteration}`, await steps.fire(0, { ticket, user: ticket, values: { iteration } }))
      }
    }
    await Promise.all(Array.from({ length: 16 }, (_, ticket) => user(ticket)))
    await steps.close()
    return all
  }

  for (const driver of ['wire', 'node']) {
    it(`loses only what is on its way at the first GOAWAY, and sends nothing twice (${driver})`, async () => {
      const all = [...(await fireMany({ driver }))]
      const failed = all.filter(([, { kind }]) => kind !== null).map(([, { kind, cause }]) => `${kind} ${cause}`)
      assert.ok(failed.length < 16 && failed.every((one) => one === 'goaway H2_NOT_TAKEN'), String(failed))
      const answered = all.filter(([, { kind }]) => kind === null).map(([path]) => path)
      assert.deepEqual((await logged(answered.length)).map((line) => line[3]).sort(), answered.sort())
    })

    it(`loses nothing where it is told when connections end (${driver})`, async () => {
      const all = [...(await fireMany({ driver, requestsPerConnection: LIFETIME })).values()]
      assert.deepEqual(
        new Set(all.map(({ kind, headers }) => `${kind} ${headers.slice(-2)}`)),
        new Set(['null x-served,yes']),
      )
      await logged(all.length)
    })
  }

  it('tells in pre-flight which port speaks what', async () => {
    const last = async (http: object) => (await findingsOf([{ http }])).at(-1)!
    const tls = { insecure: true }
    assert.match(await last({ url: plain }), /^FAIL .*HTTP\/2 only.*`version: 2`/)
    assert.match(await last({ url: secure, version: 2, tls }), /^PASS .*over HTTP\/2/)
    assert.match(await last({ url: older, version: 2, tls }), /^FAIL .*does not offer HTTP\/2/)
    assert.match(await last({ url: secure.replace('https', 'http'), version: 2 }), /^FAIL .*write https:/)
    // nginx logs that one after it has answered, and the line is not to fall to the next test.
    await logged(1)
  })

  it('is spoken by `vajra quick --http2`', async () => {
    const report = JSON.parse(
      await vajra('quick', plain, '--http2', '-n', '40', '-u', '4', '--json', '--quiet'),
    ) as Report
    assert.deepEqual([report.scenarios[0]!.driver, report.totals.sent, report.totals.failed], ['wire/h2', 40, 0])
    assert.ok((await logged(40)).every(([protocol]) => protocol === 'HTTP/2.0'))
  })

  it('is tried out, with requests of scripts and one that falls back', async () => {
    const load = { users: 1, iterations: 1 }
    const scenarios = [
      { name: 'code', load, script: { file: 'code.ts', httpVersion: 2 } },
      { name: 'older', load, tls: { insecure: true }, http: { url: `${older}/older`, version: 'auto' } },
    ]
    writeFileSync(join(servers.folder, 'code.ts'), "export default async ({ http }) => { await http.get('/code') }")
    writeFileSync(join(servers.folder, 'suite.json'), JSON.stringify({ name: 'tried', target: plain, scenarios }))
    const shown = await vajra('try', 'suite.json')
    assert.equal(shown.split(`GET ${older}/older`).length, 2, shown)
    const lines = (await logged(2)).map(([protocol, , , path]) => `${protocol} ${path}`)
    assert.deepEqual(lines, ['HTTP/2.0 /code', 'HTTP/1.1 /older'])
  })

  it('plays the example on a mesh of three, as the log of nginx has it', async () => {
    const { totals, scenarios } = await playExample('http2', { PLAIN: plain, SECURE: secure })
    const lines = await logged(totals.sent)
    const statuses = Object.entries(Object.groupBy(lines, ([, status]) => status!))
    assert.deepEqual(Object.fromEntries(statuses.map(([status, all]) => [status, all!.length])), totals.statuses)
    assert.ok(lines.every(([protocol]) => protocol === 'HTTP/2.0'))
    const visits = lines.filter(([, , , path]) => !path!.startsWith('/products'))
    assert.equal(new Set(visits.map(([, , connection]) => connection)).size * 3, scenarios[1]!.totals.sent)
  })
})
