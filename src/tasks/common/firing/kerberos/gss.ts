/** The calls of GSSAPI (RFC 2744), in the mechanism of Kerberos. */

import type { KerberosCode } from '../../language/kerberos-words.ts'
import { codeOfStatus, KerberosError } from './kerberos-error.ts'
import { type Library, words } from './library.ts'

/** 1.2.840.113554.1.2.2 */
export const KERBEROS_OID = Buffer.from('2a864886f712010202', 'hex')
const HOST_BASED_NAME = Buffer.from('2a864886f71201020104', 'hex')
const PRINCIPAL_NAME = Buffer.from('2a864886f71201020201', 'hex')

/** MUTUAL, REPLAY, SEQUENCE and INTEG. Never DELEG: no target is given a ticket to act with. */
const FLAGS = 2 | 4 | 8 | 32
const CONTINUE_NEEDED = 1
/** The upper half of a major status holds the errors. */
const errorOf = (major: number): number => major >>> 16
const CREDENTIALS_EXPIRED = 11
const CONTEXT_EXPIRED = 12

export interface Stepped {
  readonly token: Buffer
  readonly isComplete: boolean
  /** For how long the ticket of the service holds. */
  readonly seconds: number
}

export class Gss {
  readonly library: Library
  readonly #mechanism: BigUint64Array

  constructor(library: Library) {
    this.library = library
    this.#mechanism = library.described(KERBEROS_OID)
  }

  /** @param cache a `krb5_ccache`, which has to outlive it @param into is given the handle, to be released if this throws too @returns seconds left */
  async credential(cache: bigint, into: BigUint64Array): Promise<number> {
    const [minor, seconds] = [new Int32Array(1), new Uint32Array(1)]
    this.#check(await this.library.call('gss_krb5_import_cred', minor, cache, null, null, into), minor, 'KRB_NO_CACHE')
    this.#check(await this.library.call('gss_inquire_cred', minor, into[0]!, null, seconds, null, null), minor)
    return seconds[0]!
  }

  /** In the mechanism's own form, or the host would be looked up anew for each token. */
  async name(service: string): Promise<BigUint64Array> {
    const { library } = this
    const [minor, given, name] = [new Int32Array(1), words(), words()]
    const type = library.described(service.includes('/') ? PRINCIPAL_NAME : HOST_BASED_NAME)
    const text = library.described(Buffer.from(service))
    this.#check(await library.call('gss_import_name', minor, text, type, given), minor, 'KRB_BAD_NAME', service)
    try {
      const major = await library.call('gss_canonicalize_name', minor, given[0]!, this.#mechanism, name)
      this.#check(major, minor, 'KRB_BAD_NAME', service)
      return name
    } finally {
      await library.call('gss_release_name', minor, given)
    }
  }

  /** @param context 0 at first; to be ended whatever comes of this */
  async step(
    credential: bigint,
    context: BigUint64Array,
    name: bigint,
    service: string,
    answer?: Uint8Array,
  ): Promise<Stepped> {
    const { library } = this
    const [minor, seconds, output] = [new Int32Array(1), new Uint32Array(1), words(2)]
    const input = answer === undefined ? null : library.described(answer)
    const asked = [minor, credential, context, name, this.#mechanism, FLAGS, 0, null, input]
    const major = await library.call('gss_init_sec_context', ...asked, null, output, null, seconds)
    const token = library.taken(output)
    if (answer === undefined) this.#check(major, minor, 'KRB_FAILED', service)
    else this.#checkAnswer(major, minor)
    return { token, isComplete: (major & CONTINUE_NEEDED) === 0, seconds: seconds[0]! }
  }

  async wrap(context: bigint, message: Uint8Array): Promise<Buffer> {
    const [minor, input, output] = [new Int32Array(1), this.library.described(message), words(2)]
    this.#check(await this.library.call('gss_wrap', minor, context, 0, 0, input, null, output), minor)
    return this.library.taken(output)
  }

  async unwrap(context: bigint, token: Uint8Array): Promise<Buffer> {
    const [minor, input, output] = [new Int32Array(1), this.library.described(token), words(2)]
    const major = await this.library.call('gss_unwrap', minor, context, input, output, null, null)
    const message = this.library.taken(output)
    this.#checkAnswer(major, minor)
    return message
  }

  end(context: BigUint64Array): void {
    if (context[0] !== 0n) this.library.now('gss_delete_sec_context', words(), context, null)
  }

  /** What a server has sent may fail with the numbers of a wrong password. */
  #checkAnswer(major: number, minor: Int32Array): void {
    if (errorOf(major) === 0) return
    const code = codeOfStatus(minor[0]!)
    const isOfTime = code === 'KRB_CLOCK' || code === 'KRB_EXPIRED'
    throw new KerberosError(isOfTime ? code : 'KRB_BAD_ANSWER', this.#said(major, minor[0]!))
  }

  #check(major: number, minor: Int32Array, otherwise: KerberosCode = 'KRB_FAILED', about?: string): void {
    const error = errorOf(major)
    if (error === 0) return
    const isExpired = error === CREDENTIALS_EXPIRED || error === CONTEXT_EXPIRED
    const code = isExpired ? 'KRB_EXPIRED' : (codeOfStatus(minor[0]!) ?? otherwise)
    const said = this.#said(major, minor[0]!)
    throw new KerberosError(code, about === undefined ? said : `${about}: ${said}`)
  }

  #said(major: number, minor: number): string {
    const text = words(2)
    // The library gives a minor status of 0 a number from 100,000 on.
    const isTelling = minor < 0 || (minor > 0 && (minor < 100_000 || minor > 200_000))
    const [status, type] = isTelling ? [minor, 2] : [major, 1]
    this.library.now('gss_display_status', words(), status, type, this.#mechanism, words(), text)
    return this.library.taken(text).toString()
  }
}
