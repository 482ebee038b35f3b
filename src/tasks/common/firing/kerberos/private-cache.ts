/**
 * One log-in, into a credential cache in memory that nobody else uses. By libkrb5, since GSSAPI would not say why a keytab is
 * of no use, and would write the tickets of services into the user's cache on disk.
 */

import type { KerberosLogin } from '../../../sdk.ts'
import type { KerberosCode } from '../../language/kerberos-words.ts'
import { codeOfStatus, KerberosError } from './kerberos-error.ts'
import { type FunctionName, type Library, words } from './library.ts'

type Argument = Parameters<Library['call']>[1]
/** What a failure counts as, given what it would for anybody. */
type Blame = (code: KerberosCode | undefined, status: number) => KerberosCode

/** More than a `krb5_creds` or a `krb5_keytab_entry` takes. */
const STRUCT_WORDS = 32

const plainly: Blame = (code) => code ?? 'KRB_FAILED'
const onCache: Blame = () => 'KRB_NO_CACHE'
/** A status above 0 is an `errno`. */
const onKeytabFile: Blame = (_code, status) => (status > 0 ? 'KRB_NO_KEYTAB' : 'KRB_UNFIT_KEYTAB')
const onKeys: Blame = (code, status) => (code === 'KRB_PASSWORD' ? 'KRB_UNFIT_KEYTAB' : plainly(code, status))

export class PrivateCache {
  /** With the realm. */
  principal = ''
  /** A `krb5_ccache`. */
  handle = 0n
  readonly #library: Library
  readonly #context: bigint
  /** What is needed for the log-in only, the oldest first. */
  readonly #borrowed: [free: FunctionName, what: Argument][] = []

  private constructor(library: Library, context: bigint) {
    this.#library = library
    this.#context = context
  }

  /** @throws KerberosError */
  static async open(library: Library, login: KerberosLogin): Promise<PrivateCache> {
    const context = words()
    if ((await library.call('krb5_init_context', context)) !== 0) throw new KerberosError('KRB_CONFIG')
    const cache = new PrivateCache(library, context[0]!)
    try {
      await cache.#fill(login).finally(() => cache.#giveBack())
      return cache
    } catch (thrown) {
      await cache.destroy()
      throw thrown
    }
  }

  /** By how many seconds the KDC's clock is ahead of this node's, as far as the log-in has shown it. */
  get clockOffset(): number {
    const seconds = new Int32Array(1)
    this.#library.now('krb5_get_time_offsets', this.#context, seconds, words())
    return seconds[0]!
  }

  async destroy(): Promise<void> {
    if (this.handle !== 0n) await this.#library.call('krb5_cc_destroy', this.#context, this.handle)
    await this.#library.call('krb5_free_context', this.#context)
  }

  async #fill({ principal, keytab, password, cache }: KerberosLogin): Promise<void> {
    this.handle = await this.#make('krb5_cc_new_unique', ['MEMORY', null])
    const named =
      principal === undefined ? undefined : await this.#borrow('krb5_parse_name', [principal], 'krb5_free_principal')
    if (keytab !== undefined) return this.#byKeytab(keytab, named)
    if (password === undefined) return this.#copy(cache, named)
    if (named === undefined) throw new KerberosError('KRB_BAD_NAME', 'a password is given without a principal')
    const secret = Buffer.alloc(Buffer.byteLength(password) + 1)
    secret.write(password)
    await this.#ask('krb5_get_init_creds_password', named, [secret, null, null], plainly).finally(() => secret.fill(0))
  }

  async #byKeytab(path: string, named: bigint | undefined): Promise<void> {
    const keytab = await this.#borrow('krb5_kt_resolve', [`FILE:${path}`], 'krb5_kt_close')
    const [cursor, entry] = [words(), words(STRUCT_WORDS)]
    await this.#do('krb5_kt_start_seq_get', [keytab, cursor], onKeytabFile, path)
    try {
      await this.#do('krb5_kt_next_entry', [keytab, entry, cursor], onKeytabFile, path)
      this.#borrowed.push(['krb5_free_keytab_entry_contents', entry])
    } finally {
      await this.#library.call('krb5_kt_end_seq_get', this.#context, keytab, cursor)
    }
    await this.#ask('krb5_get_init_creds_keytab', named ?? entry[1]!, [keytab], onKeys)
  }

  async #ask(name: FunctionName, client: bigint, proof: readonly Argument[], blame: Blame): Promise<void> {
    this.principal = await this.#nameOf(client)
    const options = await this.#borrow('krb5_get_init_creds_opt_alloc', [], 'krb5_get_init_creds_opt_free')
    await this.#do('krb5_get_init_creds_opt_set_out_ccache', [options, this.handle])
    const ticket = words(STRUCT_WORDS)
    await this.#do(name, [ticket, client, ...proof, 0, null, options], blame, this.principal)
    this.#borrowed.push(['krb5_free_cred_contents', ticket])
  }

  async #copy(name: string | undefined, named: bigint | undefined): Promise<void> {
    const [find, by]: [FunctionName, Argument[]] =
      name !== undefined
        ? ['krb5_cc_resolve', [name]]
        : named
          ? ['krb5_cc_cache_match', [named]]
          : ['krb5_cc_default', []]
    const source = await this.#borrow(find, by, 'krb5_cc_close', onCache)
    const owner = await this.#borrow('krb5_cc_get_principal', [source], 'krb5_free_principal', onCache)
    this.principal = await this.#nameOf(owner)
    if (named !== undefined && (await this.#nameOf(named)) !== this.principal) {
      throw new KerberosError('KRB_NO_CACHE', `${name} is that of ${this.principal}`)
    }
    await this.#do('krb5_cc_initialize', [this.handle, owner])
    await this.#do('krb5_cc_copy_creds', [source, this.handle], onCache)
  }

  async #nameOf(principal: bigint): Promise<string> {
    return this.#library.textAt(await this.#borrow('krb5_unparse_name', [principal], 'krb5_free_unparsed_name'))
  }

  async #borrow(name: FunctionName, args: readonly Argument[], free: FunctionName, blame?: Blame): Promise<bigint> {
    const made = await this.#make(name, args, blame)
    this.#borrowed.push([free, made])
    return made
  }

  async #giveBack(): Promise<void> {
    for (const [free, what] of this.#borrowed.splice(0).reverse()) await this.#library.call(free, this.#context, what)
  }

  async #make(name: FunctionName, args: readonly Argument[], blame?: Blame): Promise<bigint> {
    const made = words()
    await this.#do(name, [...args, made], blame)
    return made[0]!
  }

  /** @param about is named where the library's words do not */
  async #do(name: FunctionName, args: readonly Argument[], blame = plainly, about = ''): Promise<void> {
    const status = await this.#library.call(name, this.#context, ...args)
    if (status === 0) return
    const pointer = this.#library.now<bigint>('krb5_get_error_message', this.#context, status)
    const said = this.#library.textAt(pointer)
    this.#library.now('krb5_free_error_message', this.#context, pointer)
    throw new KerberosError(blame(codeOfStatus(status), status), said.includes(about) ? said : `${about}: ${said}`)
  }
}
