/**
 * MIT's libgssapi_krb5, and the libkrb5 that comes with it. All that is passed is a number or plain memory, so that koffi has
 * nothing to write into objects when a call returns to a thread that is being ended.
 */

import { messageOf } from '../../../../base/errors.ts'
import { loadingNative } from '../../../../system/native-loading.ts'
import { AT_ONCE, CallQueue } from './call-queue.ts'
import { KerberosError } from './kerberos-error.ts'

type Koffi = typeof import('koffi')['default']
type Native = ReturnType<ReturnType<Koffi['load']>['func']>
type Argument = bigint | number | string | ArrayBufferView | null

/** What each returns, then what it takes: `p` a pointer, `s` a text, `i` 32 bits, `v` nothing. */
const SIGNATURES = {
  gss_import_name: 'i pppp',
  gss_canonicalize_name: 'i pppp',
  gss_release_name: 'i pp',
  gss_krb5_import_cred: 'i ppppp',
  gss_inquire_cred: 'i pppppp',
  gss_release_cred: 'i pp',
  gss_init_sec_context: 'i pppppiipppppp',
  gss_delete_sec_context: 'i ppp',
  gss_wrap: 'i ppiippp',
  gss_unwrap: 'i pppppp',
  gss_release_buffer: 'i pp',
  gss_display_status: 'i piippp',
  krb5_init_context: 'i p',
  krb5_free_context: 'v p',
  krb5_get_error_message: 'p pi',
  krb5_free_error_message: 'v pp',
  krb5_get_time_offsets: 'i ppp',
  krb5_parse_name: 'i psp',
  krb5_unparse_name: 'i ppp',
  krb5_free_unparsed_name: 'v pp',
  krb5_free_principal: 'v pp',
  krb5_kt_resolve: 'i psp',
  krb5_kt_start_seq_get: 'i ppp',
  krb5_kt_next_entry: 'i pppp',
  krb5_kt_end_seq_get: 'i ppp',
  krb5_free_keytab_entry_contents: 'i pp',
  krb5_kt_close: 'i pp',
  krb5_get_init_creds_opt_alloc: 'i pp',
  krb5_get_init_creds_opt_set_out_ccache: 'i ppp',
  krb5_get_init_creds_opt_free: 'v pp',
  krb5_get_init_creds_keytab: 'i ppppipp',
  krb5_get_init_creds_password: 'i ppppppipp',
  krb5_free_cred_contents: 'v pp',
  krb5_cc_new_unique: 'i pspp',
  krb5_cc_resolve: 'i psp',
  krb5_cc_default: 'i pp',
  krb5_cc_cache_match: 'i ppp',
  krb5_cc_get_principal: 'i ppp',
  krb5_cc_initialize: 'i ppp',
  krb5_cc_copy_creds: 'i ppp',
  krb5_cc_close: 'i pp',
  krb5_cc_destroy: 'i pp',
} as const

export type FunctionName = keyof typeof SIGNATURES

const TYPES: Readonly<Record<string, string>> = { p: 'void *', s: 'const char *', i: 'int32_t', v: 'void' }
const RTLD_NOW_NODELETE = 0x1002
/** koffi's own 128 KiB are little for the resolver of names, which the library calls. */
const STACK_BYTES = 1 << 20

/** Memory that the library writes pointers and sizes to, of 64 bits each. */
export const words = (count = 1): BigUint64Array => new BigUint64Array(count)

export class Library {
  readonly queue = new CallQueue()
  readonly #koffi: Koffi
  readonly #functions = {} as Record<FunctionName, Native>
  /** The arguments of calls under way, which must not be collected. */
  readonly #lent = new Set<unknown>()

  constructor(koffi: Koffi, file: string) {
    this.#koffi = koffi
    const library = koffi.load(file)
    // koffi unloads it with this thread, while the threads that have run its calls still have data of it to be freed.
    koffi.load(null).func('void *dlopen(const char *, int)')(file, RTLD_NOW_NODELETE)
    for (const name of Object.keys(SIGNATURES) as FunctionName[]) {
      const [result, ...taken] = [...SIGNATURES[name].replace(' ', '')].map((letter) => TYPES[letter]!)
      this.#functions[name] = library.func(name, result!, taken)
    }
  }

  /** On another thread: for all that may read a file or ask a KDC. */
  call(name: FunctionName, ...args: Argument[]): Promise<number> {
    return this.queue.run(
      () =>
        new Promise((resolve, reject) => {
          this.#functions[name].async(...args, (error: unknown, status: number) => {
            this.#lent.delete(args)
            if (error) reject(error)
            else resolve(status)
          })
          this.#lent.add(args)
        }),
    )
  }

  /** On this thread: for what only takes, reads or frees memory. */
  now<Result = number>(name: FunctionName, ...args: Argument[]): Result {
    return this.#functions[name](...args)
  }

  /** A `gss_buffer_desc` or `gss_OID_desc`, with a copy of the bytes behind it, so that they live as long as it does. */
  described(bytes: Uint8Array): BigUint64Array {
    const memory = words(2 + Math.ceil(bytes.length / 8))
    new Uint8Array(memory.buffer).set(bytes, 16)
    memory[0] = BigInt(bytes.length)
    memory[1] = this.#koffi.address(memory) + 16n
    return memory
  }

  /** The bytes of a `gss_buffer_desc` that the library has filled, which is released. */
  taken(buffer: BigUint64Array): Buffer {
    const length = Number(buffer[0])
    const bytes: Uint8Array = length === 0 ? new Uint8Array() : this.#koffi.decode(buffer[1], 'uint8_t', length)
    this.now('gss_release_buffer', words(), buffer)
    return Buffer.from(bytes.buffer, bytes.byteOffset, length)
  }

  textAt(pointer: bigint): string {
    return this.#koffi.decode.string(pointer)
  }
}

/** @throws KerberosError */
export async function openLibrary(file = 'libgssapi_krb5.so.2', load = () => import('koffi')): Promise<Library> {
  const { default: koffi } = await load().catch((thrown: unknown) => {
    const isMissing = /MODULE_NOT_FOUND$/.test(String((thrown as { code?: unknown }).code))
    throw new KerberosError('KRB_NO_PACKAGE', isMissing ? undefined : messageOf(thrown))
  })
  if (koffi.sizeof('void *') !== 8) throw new KerberosError('KRB_NO_LIBRARY', 'a system of 64 bits is needed')
  try {
    koffi.config({ async_stack_size: STACK_BYTES, resident_async_pools: AT_ONCE })
  } catch {
    // Somebody has used it on this thread before, and its settings are fixed.
  }
  try {
    return new Library(koffi, file)
  } catch (thrown) {
    throw new KerberosError('KRB_NO_LIBRARY', messageOf(thrown))
  }
}

let opened: Promise<Library> | undefined

/** That of this thread. */
export function systemLibrary(): Promise<Library> {
  opened ??= loadingNative(openLibrary)
  return opened
}
