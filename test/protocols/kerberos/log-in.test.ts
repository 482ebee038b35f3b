import assert from 'node:assert/strict'
import { execFile } from 'node:child_process'
import { createSocket } from 'node:dgram'
import { once } from 'node:events'
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { Worker } from 'node:worker_threads'
import { Keeper } from '../../../src/credentials/keeper.ts'
import { logIn } from '../../../src/tasks/common/firing/kerberos/log-in.ts'
import { tryKerberos } from '../../../src/tasks/common/firing/protocol/try-kerberos.ts'
import type { KerberosLogin } from '../../../src/tasks/sdk.ts'
import { needs, Servers } from '../support/servers.ts'
import { KDC_PROGRAMS, Kdc, REALM } from './kdc.ts'

const SERVICE = 'HTTP@localhost'
const ALICE = { principal: 'alice', password: 'sécret 1' }
const LOG_IN = new URL('../../../src/tasks/common/firing/kerberos/log-in.ts', import.meta.url).href

/** The code that a log-in and its first token fail with. */
async function failureOf(login: KerberosLogin, service = SERVICE): Promise<string> {
  try {
    const client = await logIn(login)
    await client.negotiate(service).finally(() => client.close())
    return 'none'
  } catch (thrown) {
    assert.doesNotMatch((thrown as Error).message, /sécret/)
    return (thrown as { code: string }).code
  }
}

describe('logging in by Kerberos', () => {
  let servers: Servers
  let kdc: Kdc

  before(async function () {
    needs(this, ...KDC_PROGRAMS)
    servers = new Servers()
    kdc = await Kdc.start(servers)
    kdc.add('alice', ALICE)
    kdc.add('robot')
    kdc.add('HTTP/localhost')
  })

  after(async () => {
    await kdc?.close()
    await servers?.close()
  })

  async function configured<T>(change: (text: string) => string, run: () => Promise<T>): Promise<T> {
    const before = readFileSync(kdc.config, 'utf8')
    const path = join(servers.folder, `${crypto.randomUUID()}.conf`)
    writeFileSync(path, change(before))
    process.env.KRB5_CONFIG = path
    return run().finally(() => {
      process.env.KRB5_CONFIG = kdc.config
    })
  }

  it('takes the principal of a keytab or a cache, and writes to neither', async () => {
    const [keytab, cache] = [kdc.keytab('robot'), kdc.cache('robot')]
    const files = () => [readdirSync(join(keytab, '..')), readFileSync(cache.slice('FILE:'.length))]
    const before = files()
    for (const login of [{ keytab }, { cache }, { cache, principal: 'robot' }]) {
      const client = await logIn(login)
      assert.equal(client.principal, `robot@${REALM}`)
      await client.negotiate(SERVICE)
      await client.close()
      await assert.rejects(client.negotiate(SERVICE), { code: 'KRB_CLOSED' })
    }
    assert.deepEqual(files(), before)
  })

  it('makes more tokens at once than koffi takes calls, all different, with one ticket', async () => {
    const client = await logIn(ALICE)
    const asked = kdc.log().length
    const tokens = await Promise.all(Array.from({ length: 1000 }, () => client.negotiate(SERVICE)))
    await client.close()
    assert.equal(new Set(tokens).size, 1000)
    assert.equal(
      kdc
        .log()
        .slice(asked - 1)
        .filter((line) => line.includes('TGS_REQ')).length,
      1,
    )
  })

  it('tells what is wrong with a principal, a password, a keytab or a cache', async () => {
    kdc.add('changed')
    const outdated = kdc.keytab('changed')
    kdc.admin('cpw', '-randkey', 'changed')
    kdc.add('locked', ALICE)
    kdc.admin('modprinc', '-allow_tix', 'locked')
    kdc.add('old', ALICE)
    kdc.admin('modprinc', '+needchange', 'old')
    const cases: [string, KerberosLogin, string?][] = [
      ['KRB_PASSWORD', { ...ALICE, password: 'sécret 2' }],
      ['KRB_UNKNOWN_PRINCIPAL', { ...ALICE, principal: 'nobody' }],
      ['KRB_BAD_NAME', { ...ALICE, principal: 'a@b@c' }],
      ['KRB_LOCKED', { ...ALICE, principal: 'locked' }],
      ['KRB_LOCKED', { ...ALICE, principal: 'old' }],
      ['KRB_NO_REALM', { ...ALICE, principal: 'alice@mesh.test' }],
      ['KRB_UNKNOWN_SERVICE', ALICE, 'postgres@localhost'],
      ['none', ALICE, `HTTP/localhost@${REALM}`],
      ['KRB_NO_KEYTAB', { keytab: join(servers.folder, 'none') }],
      ['KRB_UNFIT_KEYTAB', { keytab: kdc.config }],
      ['KRB_UNFIT_KEYTAB', { keytab: outdated }],
      ['KRB_UNFIT_KEYTAB', { keytab: kdc.keytab('robot'), principal: 'alice' }],
      ['KRB_NO_CACHE', {}],
      ['KRB_NO_CACHE', { principal: 'alice' }],
      ['KRB_NO_CACHE', { cache: kdc.config }],
      ['KRB_NO_CACHE', { cache: kdc.cache('robot'), principal: 'alice' }],
    ]
    for (const [code, login, service] of cases)
      assert.equal(await failureOf(login, service), code, JSON.stringify(login))
  })

  it('tries a wrong password once for all who have it', async () => {
    const asked = kdc.log().length
    const codes = await Promise.all([1, 2, 3].map(() => failureOf({ ...ALICE, password: 'sécret 3' })))
    assert.deepEqual(new Set(codes), new Set(['KRB_PASSWORD']))
    assert.equal(
      kdc
        .log()
        .slice(asked - 1)
        .filter((line) => line.includes('PREAUTH_FAILED')).length,
      1,
    )
    assert.equal(await failureOf(ALICE), 'none')
  })

  it('tells what is wrong with the configuration, and of a KDC that is not there', async () => {
    const failure = (change: (text: string) => string) => configured(change, () => failureOf(ALICE))
    assert.equal(await failure((text) => text.replace(/ *default_realm.*/, '')), 'KRB_NO_REALM')
    assert.equal(await failure((text) => `${text}[broken`), 'KRB_CONFIG')
    await kdc.pause()
    assert.equal(await failureOf(ALICE).finally(() => kdc.resume()), 'KRB_NO_KDC')
  })

  it('names a silent KDC before the checks are over', async () => {
    await kdc.pause()
    const silent = createSocket('udp4').bind(kdc.port, '127.0.0.1')
    await once(silent, 'listening')
    const auth = { path: 'auth', mtls: null, sent: { scheme: 'kerberos', keytab: kdc.keytab('robot') } } as const
    const tried = tryKerberos(auth, new Keeper(() => {}, 300)).finally(() => silent.close())
    await assert.rejects(tried, { message: /^auth.kerberos: no KDC of the realm answers/ }).finally(() => kdc.resume())
  })

  it('tells of a wrong clock, where the library cannot make up for it', async function () {
    needs(this, 'faketime')
    const failure = async (offset: string, login: KerberosLogin): Promise<string> => {
      const code = `const { logIn } = await import('${LOG_IN}')
        const made = logIn(${JSON.stringify(login)}).then((client) => client.negotiate('${SERVICE}'))
        console.log(await made.then(() => 'none', (error) => error.code))`
      const env = { ...process.env, FAKETIME_DONT_FAKE_MONOTONIC: '1' }
      const { stdout } = await promisify(execFile)('faketime', ['-f', offset, process.execPath, '-e', code], { env })
      return stdout.trim()
    }
    assert.equal(await failure('+20m', ALICE), 'none')
    assert.equal(await failure('+3d', ALICE), 'KRB_CLOCK')
    assert.equal(await failure('-20m', { cache: kdc.cache('robot') }), 'KRB_CLOCK')
    const strict = (text: string): string => text.replace('[libdefaults]', '[libdefaults]\n  kdc_timesync = 0')
    assert.equal(await configured(strict, () => failure('+20m', ALICE)), 'KRB_CLOCK')
  })

  it('refuses what is no answer of the service, and calls out of their turn', async () => {
    const client = await logIn(ALICE)
    for (const answer of [Buffer.alloc(0), Buffer.from('HTTP/1.1 200 OK'), undefined]) {
      const context = client.begin(SERVICE)
      const { token, isComplete } = await context.step()
      assert.equal(isComplete, false)
      await assert.rejects(context.wrap(token), { code: 'KRB_BAD_ANSWER' })
      await assert.rejects(context.step(answer ?? token), { code: 'KRB_BAD_ANSWER' })
      await assert.rejects(context.step(token), { code: 'KRB_BAD_ANSWER' })
      context.close()
      await assert.rejects(context.step(), { code: 'KRB_CLOSED' })
    }
    const cut = client.begin(SERVICE)
    const stepped = cut.step()
    cut.close()
    await stepped
    await client.close()
  })

  it('outlives threads that are ended in the middle of their calls', async () => {
    const code = `const { logIn } = await import('${LOG_IN}')
      const { parentPort, workerData } = await import('node:worker_threads')
      const client = await logIn(${JSON.stringify(ALICE)})
      const go = async (next) => { for (;;) await next() }
      for (let count = 0; count < 40; count++) go(() => client.negotiate('${SERVICE}'))
      go(async () => (await logIn(${JSON.stringify(ALICE)})).close())
      setTimeout(() => parentPort.postMessage(0), workerData)`
    const ended = async (workerData: number): Promise<void> => {
      const worker = new Worker(code, { eval: true, workerData, execArgv: [] })
      await once(worker, 'message')
      await worker.terminate()
    }
    await Promise.all([0, 5, 20, 50].map(ended))
    assert.equal(await failureOf(ALICE), 'none')
  })
})
