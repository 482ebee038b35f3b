/** MIT's KDC, with a realm of its own in the folder of some {@link Servers}. */

import { type ChildProcess, execFileSync } from 'node:child_process'
import { chmodSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { findProgram, freePort, type Servers } from '../support/servers.ts'

export const REALM = 'MESH.TEST'

/** For `needs`. */
export const KDC_PROGRAMS = ['krb5kdc', 'kdb5_util', 'kadmin.local', 'kinit'] as const

export interface PrincipalOptions {
  /** A random key unless given. */
  readonly password?: string
  /** The longest life of its tickets. */
  readonly lifeSeconds?: number
}

export class Kdc {
  /** Path of the `krb5.conf`; for Java, `-Djava.security.krb5.conf`. */
  readonly config: string
  /** For servers and nodes that are to use this KDC. */
  readonly environment: Readonly<Record<string, string>>
  readonly port: number
  readonly #servers: Servers
  readonly #folder: string
  readonly #before = new Map<string, string | undefined>()
  #process: ChildProcess | undefined

  private constructor(servers: Servers, port: number) {
    this.#servers = servers
    this.port = port
    this.#folder = join(servers.folder, `kdc-${port}`)
    this.config = join(this.#folder, 'krb5.conf')
    this.environment = { KRB5_CONFIG: this.config, KRB5CCNAME: `FILE:${join(this.#folder, 'usual.cache')}` }
  }

  /**
   * Until {@link close} it is the KDC of this process and of those that it starts. For the main thread: `process.env` of any
   * other is a copy, which the library does not see.
   *
   * @param skewSeconds by so much clocks may differ, and for so long servers take a ticket that has expired
   */
  static async start(servers: Servers, { skewSeconds = 300 } = {}): Promise<Kdc> {
    const kdc = new Kdc(servers, await freePort())
    kdc.#configure(skewSeconds)
    kdc.#run('kdb5_util', ['create', '-s', '-r', REALM, '-P', 'master'])
    await kdc.resume()
    for (const [name, value] of Object.entries(kdc.environment)) {
      kdc.#before.set(name, process.env[name])
      process.env[name] = value
    }
    return kdc
  }

  /** @param principal `alice`, `HTTP/localhost` */
  add(principal: string, { password, lifeSeconds }: PrincipalOptions = {}): void {
    const key = password === undefined ? ['-randkey'] : ['-pw', password]
    const life = lifeSeconds === undefined ? [] : ['-maxlife', `${lifeSeconds} seconds`]
    this.admin('addprinc', ...key, ...life, ...(principal.includes('/') ? [] : ['+requires_preauth']), principal)
  }

  /** Writes the keys that it has, for anybody to read. @returns the path */
  keytab(principal: string): string {
    const path = this.#pathOf(principal, 'keytab')
    this.admin('ktadd', '-k', path, '-norandkey', principal)
    chmodSync(path, 0o644)
    return path
  }

  /** Runs `kinit`, anew each time. @param isUsual into the cache that is taken where none is named @returns its name */
  cache(principal: string, { isUsual = false } = {}): string {
    const name = isUsual ? this.environment.KRB5CCNAME! : `FILE:${this.#pathOf(principal, 'cache')}`
    this.#run('kinit', ['-k', '-t', this.keytab(principal), '-c', name, principal])
    return name
  }

  /** A command of `kadmin`. */
  admin(...words: readonly string[]): void {
    this.#run('kadmin.local', ['-r', REALM, ...words])
  }

  /** A line for each request, with `AS_REQ` or `TGS_REQ`. */
  log(): string[] {
    return readFileSync(join(this.#folder, 'kdc.log'), 'utf8').split('\n')
  }

  /** Until {@link resume}, nothing listens. */
  async pause(): Promise<void> {
    if (this.#process !== undefined) await this.#servers.stop(this.#process)
    this.#process = undefined
  }

  async resume(): Promise<void> {
    this.#process ??= await this.#servers.start('krb5kdc', ['-n', '-r', REALM], this.port, { env: this.#own() })
  }

  async close(): Promise<void> {
    await this.pause()
    for (const [name, value] of this.#before) {
      if (value === undefined) delete process.env[name]
      else process.env[name] = value
    }
  }

  #pathOf(principal: string, ending: string): string {
    return join(this.#folder, `${principal.replace(/\W/g, '-')}.${ending}`)
  }

  #own(): NodeJS.ProcessEnv {
    return { ...process.env, ...this.environment, KRB5_KDC_PROFILE: join(this.#folder, 'kdc.conf') }
  }

  #run(program: string, args: readonly string[]): void {
    execFileSync(findProgram(program) ?? program, args, { env: this.#own(), stdio: 'pipe' })
  }

  #configure(skewSeconds: number): void {
    const [folder, address] = [this.#folder, `127.0.0.1:${this.port}`]
    mkdirSync(folder, { mode: 0o755 })
    const client = `[libdefaults]
  default_realm = ${REALM}
  clockskew = ${skewSeconds}
  dns_lookup_kdc = false
  dns_lookup_realm = false
  dns_canonicalize_hostname = false
  qualify_shortname = ""
  rdns = false
[realms]
  ${REALM} = {
    kdc = ${address}
  }
[domain_realm]
  localhost = ${REALM}
`
    const server = `[kdcdefaults]
  kdc_listen = ${address}
  kdc_tcp_listen = ${address}
[realms]
  ${REALM} = {
    database_name = ${folder}/principal
    key_stash_file = ${folder}/stash
    acl_file = ${folder}/kadm5.acl
  }
[logging]
  kdc = FILE:${folder}/kdc.log
`
    writeFileSync(this.config, client)
    writeFileSync(join(folder, 'kdc.conf'), server)
  }
}
