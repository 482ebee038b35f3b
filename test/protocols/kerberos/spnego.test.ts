import assert from 'node:assert/strict'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { Cluster } from '../../../examples/support/cluster.ts'
import { logIn } from '../../../src/tasks/common/firing/kerberos/log-in.ts'
import { PROGRAM } from '../../support/program.ts'
import { playExample } from '../support/mesh.ts'
import { Servers } from '../support/servers.ts'
import { findingsOf, Steps } from '../support/steps.ts'
import { type Apache, needsApache, startApache } from './apache.ts'
import { Kdc, REALM } from './kdc.ts'

const ALICE = { principal: 'alice', password: 'env:ALICE_PASSWORD' }

describe('http with Kerberos, against Apache', () => {
  let servers: Servers
  let kdc: Kdc
  let apache: Apache
  let seen = 0

  before(async function () {
    needsApache(this)
    process.env.ALICE_PASSWORD = 'a long secret'
    servers = new Servers()
    kdc = await Kdc.start(servers)
    kdc.add('alice', { password: process.env.ALICE_PASSWORD })
    for (const principal of ['robot', 'HTTP/localhost', 'HTTP/other']) kdc.add(principal)
    apache = await startApache(servers, kdc)
  })

  after(async () => {
    delete process.env.ALICE_PASSWORD
    await kdc?.close()
    await servers?.close()
  })

  beforeEach(() => {
    seen = apache.log().length
  })

  /** Apache writes a line after its answer. @returns how often each has come in this test, once there are so many */
  async function logged(count: number): Promise<Record<string, number>> {
    while (apache.log().length < seen + count) await sleep(10)
    const lines = Object.groupBy(apache.log().slice(seen), (line) => line.replace(`@${REALM}`, ''))
    return Object.fromEntries(Object.entries(lines).map(([line, all]) => [line, all!.length]))
  }

  async function fired(http: object, kerberos: object, count = 1) {
    const steps = await Steps.open([{ http }], { target: apache.url, auth: { kerberos } })
    const all = Array.from({ length: count }, (_, ticket) => steps.fire(0, { ticket, user: ticket }))
    return Promise.all(all).finally(() => steps.close())
  }

  async function command(words: readonly string[], file: string, text: string, environment = {}) {
    const cluster = new Cluster(environment, PROGRAM)
    writeFileSync(join(cluster.folder, file), text)
    return cluster.command([...words, join(cluster.folder, file)]).finally(() => cluster.close())
  }

  const suiteOf = (kerberos: object, scenario: object): string =>
    JSON.stringify({
      ...{ name: 'one', target: apache.url, auth: { kerberos } },
      scenarios: [{ name: 'one', load: { users: 1, iterations: 1 }, ...scenario }],
    })

  it('is let in by keytab, password, a named cache and the usual one', async () => {
    kdc.cache('alice', { isUsual: true })
    const logins = [{ keytab: `file:${kdc.keytab('robot')}` }, ALICE, { cache: kdc.cache('robot') }, {}]
    for (const login of logins) assert.equal((await fired({ url: '/index.html' }, login))[0]!.body, 'hello')
    assert.deepEqual(await logged(4), { '200 robot /index.html': 2, '200 alice /index.html': 2 })
  })

  for (const way of [
    { driver: 'wire' },
    { driver: 'undici' },
    { pipelining: 4 },
    { version: 2 },
    { version: 2, driver: 'node' },
  ]) {
    it(`gives each request a token of its own: ${JSON.stringify(way)}`, async () => {
      const all = await fired({ url: '/index.html', ...way }, ALICE, 20)
      assert.deepEqual(new Set(all.map(({ kind }) => kind)), new Set([null]))
      assert.ok(all.every(({ bytesSent }) => bytesSent > 600))
      assert.deepEqual(await logged(20), { '200 alice /index.html': 20 })
    })
  }

  it('needs that, for the server takes a token once', async () => {
    const [{ headers } = assert.fail()] = await fired({ url: '/echo' }, ALICE)
    const authorization = headers[headers.indexOf('x-given') + 1]!.slice(1, -1)
    assert.match(authorization, /^Negotiate YII/)
    await (await fetch(`${apache.url}/echo`, { headers: { authorization } })).text()
    assert.deepEqual(await logged(2), { '200 alice /echo': 1, '401 - /echo': 1 })
  })

  it('completes a conversation in the mechanism of Kerberos itself', async () => {
    const client = await logIn({ keytab: kdc.keytab('robot') })
    const context = client.begin('HTTP@localhost')
    const authorization = `Negotiate ${Buffer.from((await context.step()).token).toString('base64')}`
    const { headers } = await fetch(`${apache.url}/index.html`, { method: 'HEAD', headers: { authorization } })
    const { isComplete } = await context.step(Buffer.from(headers.get('www-authenticate')!.split(' ')[1]!, 'base64'))
    assert.ok(isComplete)
    const signed = Buffer.from(await context.wrap(Buffer.from('hello')))
    // RFC 4121, section 4.2.6.2.
    assert.deepEqual([signed.readUInt16BE(), signed.includes('hello')], [0x0504, true])
    await assert.rejects(context.unwrap(signed), { code: 'KRB_BAD_ANSWER' })
    await client.close()
    assert.deepEqual(await logged(1), { '200 robot /index.html': 1 })
  })

  it('has a new token after a redirect, and none for another origin', async () => {
    await fired({ url: '/near', redirects: 1 }, ALICE)
    const [{ headers } = assert.fail()] = await fired({ url: '/far', redirects: 1, hosts: [apache.otherUrl] }, ALICE)
    assert.equal(headers[headers.indexOf('x-given') + 1], '[]')
    const lines = { '302 - /near': 1, '200 alice /index.html': 1, '302 - /far': 1, '200 - /open': 1 }
    assert.deepEqual(await logged(4), lines)
  })

  it('takes the service from `service`, else from the header host, else from the URL', async () => {
    const url = `${apache.otherUrl}/index.html`
    await assert.rejects(fired({ url }, ALICE), /auth\.kerberos: the KDC does not know the service \(HTTP@127\.0\.0\.1/)
    await fired({ url }, { ...ALICE, service: 'HTTP@localhost' })
    await fired({ url, headers: { host: 'localhost:81' } }, ALICE)
    const [refused] = await fired({ url }, { ...ALICE, service: `HTTP/other@${REALM}` })
    assert.deepEqual([refused!.kind, refused!.cause], ['http_4xx', 'KRB_REFUSED'])
    assert.deepEqual(await logged(3), { '200 alice /index.html': 2, '401 - /index.html': 1 })
  })

  it('gives the calls of scripts tokens, for the target alone', async () => {
    const script = join(servers.folder, 'calls.ts')
    writeFileSync(
      script,
      `export default async function ({ http }) {
        await http.get('/index.html')
        await http.get('/index.html')
        await http.get('/near', { redirects: 1 })
        await http.get('/echo', { auth: false, continueOnError: true })
        const answer = await http.get('${apache.otherUrl}/open')
        if (answer.headers['x-given'] !== '[]') throw new Error('a stranger has got a token')
      }`,
    )
    const { stdout, stderr } = await command(['run', '--json'], 'suite.json', suiteOf(ALICE, { script }))
    assert.ok(stdout.startsWith('{'), stderr)
    assert.deepEqual(Object.keys(JSON.parse(stdout).totals.errors), ['http_4xx'], stdout)
    const lines = { '200 alice /index.html': 3, '302 - /near': 1, '401 - /echo': 1, '200 - /open': 1 }
    assert.deepEqual(await logged(6), lines)
  })

  it('shows no token in `vajra try`, also where an answer repeats it', async () => {
    const { code, stdout, stderr } = await command(['try'], 'suite.json', suiteOf(ALICE, { http: { url: '/echo' } }))
    assert.equal(code, 0, stdout + stderr)
    assert.match(stdout, /authorization.*x-given/s)
    assert.doesNotMatch(stdout + stderr, /YII|a long secret/)
    assert.deepEqual(await logged(1), { '200 alice /echo': 1 })
  })

  it('is let in before the run', async () => {
    const findings = await findingsOf([{ http: { url: `${apache.url}/index.html` } }], { auth: { kerberos: ALICE } })
    assert.match(findings.join('\n'), /PASS GET .* is answered 200/)
    assert.deepEqual(await logged(1), { '200 alice /index.html': 1 })
  })

  it('tries a wrong password once before the run, and says what to do', async () => {
    const before = kdc.log().length
    const steps = ['/index.html', '/echo', '/near'].map((url) => ({ http: { url } }))
    const environment = { ALICE_PASSWORD: 'a wrong secret' }
    const { code, stdout, stderr } = await command(
      ['run', '--preflight'],
      'suite.json',
      suiteOf(ALICE, { steps }),
      environment,
    )
    assert.notEqual(code, 0)
    assert.match(
      (stdout + stderr).replace(/\s+/g, ' '),
      /the KDC refuses the password .*check what `password` refers to/,
    )
    assert.equal(
      kdc
        .log()
        .slice(before - 1)
        .filter((line) => line.includes('PREAUTH_FAILED')).length,
      1,
    )
  })

  it('tries it once without pre-flight too, whatever the number of threads', async () => {
    const before = kdc.log().length
    const suite = suiteOf(ALICE, { load: { users: 3, iterations: 3 }, http: { url: '/index.html' } })
    const { code } = await command(['run', '--workers', '3'], 'suite.json', suite, { ALICE_PASSWORD: 'a wrong secret' })
    assert.equal(code, 107)
    assert.equal(
      kdc
        .log()
        .slice(before - 1)
        .filter((line) => line.includes('PREAUTH_FAILED')).length,
      1,
    )
  })

  it("plays the example on a mesh of three, and Apache's log agrees", async () => {
    const report = await playExample('kerberos', { INTRANET: apache.url }, { ROBOT_KEYTAB: kdc.keytab('robot') })
    const [robot, alice] = report.scenarios.map(({ totals }) => totals.succeeded)
    assert.ok(robot! > 0 && alice! > 0)
    assert.deepEqual(await logged(robot! + alice!), { '200 robot /index.html': robot, '200 alice /index.html': alice })
  })
})
