/**
 * Writes to a socket and reads from it past its stream. For each write `socket.write` makes a request object, goes through
 * the state of a `Writable` and asks for a tick; each read looks at half a dozen objects. Here the socket's handle is
 * called as `node:net` calls it, with one request object for all writes that the kernel takes at once.
 *
 * No version of Node.js promises that, and a handle that is called wrongly ends the process. So it is done only on versions
 * that it was tested with, where all is found as it is expected. Anywhere else the stream is used.
 */

import type { Socket } from 'node:net'

/** Major versions of Node.js. Before one is added, test/unit/tasks/wire/links.test.ts has to pass with it. */
const TESTED: readonly number[] = [24, 26]

interface WriteRequest {
  /** Called where the write did not end at once; below 0 is an error of libuv. */
  oncomplete: (this: WriteRequest, status: number) => void
  /** What TLS says of a failure. */
  readonly error?: string
  writer: HandleWriter | null
  /** Kept from being collected while libuv points into it. */
  buffer: Uint8Array | string | null
}

interface Handle {
  onread?: (this: Handle, octets: unknown) => unknown
  writeBuffer(request: WriteRequest, octets: Uint8Array): number
  writeLatin1String(request: WriteRequest, text: string): number
}

interface Binding {
  readonly WriteWrap: new () => WriteRequest
  readonly streamBaseState: Int32Array
  /** Places in that. */
  readonly kLastWriteWasAsync: number
  readonly kReadBytesOrError: number
}

type HandledSocket = Socket & { readonly _handle?: Handle | null }

function findBinding(): Binding | null {
  const { binding } = process as { readonly binding?: (name: string) => Partial<Binding> }
  // It has another name where it would warn: with `--pending-deprecation`.
  if (!TESTED.includes(Number.parseInt(process.versions.node, 10)) || binding?.name !== 'binding') return null
  try {
    const { WriteWrap, streamBaseState, kLastWriteWasAsync, kReadBytesOrError } = binding('stream_wrap')
    if (typeof WriteWrap !== 'function' || !(streamBaseState instanceof Int32Array)) return null
    if (typeof kLastWriteWasAsync !== 'number' || typeof kReadBytesOrError !== 'number') return null
    return { WriteWrap, streamBaseState, kLastWriteWasAsync, kReadBytesOrError }
  } catch {
    // Refused, as with `--permission`.
    return null
  }
}

const BINDING = findBinding()

/**
 * Has a socket that was opened with `onread` tell of octets without its stream, where that can be done. Its end and its
 * errors go the usual way, and destroying it takes this away.
 *
 * @param callback that of `onread`, which never pauses
 */
export function readByHandle(socket: HandledSocket, callback: (count: number) => unknown): void {
  const handle = socket._handle
  const usual = handle?.onread
  if (BINDING === null || typeof usual !== 'function') return
  handle!.onread = function (octets) {
    const count = BINDING.streamBaseState[BINDING.kReadBytesOrError]!
    if (count <= 0) return usual.call(this, octets)
    callback(count)
    // Anything else would be taken for the array to read into next.
    return undefined
  }
}

/** One that no handle has taken: a write that ends at once does not touch it. */
let spare: WriteRequest | null = null

export class HandleWriter {
  readonly #socket: HandledSocket
  /** TLS takes one write at a time. */
  #isWriting = false
  /** What was written meanwhile. */
  #waiting: Uint8Array[] | null = null
  /** Octets of the write that has not ended, and of those that wait for it. */
  backlog = 0
  #drained: PromiseWithResolvers<void> | null = null

  private constructor(socket: Socket) {
    this.#socket = socket
  }

  /** For a socket that is ready, and is written to by nothing else from now on. Null where the stream has to be used. */
  static of(socket: HandledSocket): HandleWriter | null {
    const handle = socket._handle
    const isKnown = typeof handle?.writeBuffer === 'function' && typeof handle.writeLatin1String === 'function'
    return BINDING !== null && isKnown && socket.writableLength === 0 ? new HandleWriter(socket) : null
  }

  /** Whether all has gone to the kernel. */
  get isIdle(): boolean {
    return !this.#isWriting
  }

  /** Resolves once all has gone to the kernel, or never will. */
  async drained(): Promise<void> {
    if (!this.#isWriting) return
    this.#drained ??= Promise.withResolvers()
    await this.#drained.promise
  }

  /** A failure destroys the socket with it, as that of a stream's write does. @param message must not change any more */
  write(message: Uint8Array | string): void {
    if (this.#isWriting) {
      this.backlog += message.length
      this.#waiting ??= []
      this.#waiting.push(typeof message === 'string' ? Buffer.from(message, 'latin1') : message)
      return
    }
    // A socket that is destroyed has none.
    const handle = this.#socket._handle
    if (handle === null || handle === undefined || message.length === 0) return
    const request = spare ?? HandleWriter.#request()
    // TLS may call back from within, and then somebody may write to another socket.
    spare = null
    request.writer = this
    this.#isWriting = true
    const status =
      typeof message === 'string' ? handle.writeLatin1String(request, message) : handle.writeBuffer(request, message)
    if (status !== 0) this.#written(request, status)
    else if (BINDING!.streamBaseState[BINDING!.kLastWriteWasAsync] !== 0) {
      request.buffer = message
      if (this.#isWriting) this.backlog += message.length
    } else {
      this.#isWriting = false
      request.writer = null
      spare = request
    }
  }

  static #request(): WriteRequest {
    const request = new BINDING!.WriteWrap()
    request.oncomplete = HandleWriter.#onComplete
    request.writer = null
    request.buffer = null
    return request
  }

  static readonly #onComplete = function (this: WriteRequest, status: number): void {
    this.writer!.#written(this, status)
  }

  #written(request: WriteRequest, status: number): void {
    const waiting = this.#waiting
    this.#isWriting = false
    this.#waiting = null
    this.backlog = 0
    if (status < 0) this.#socket.destroy(writeError(status, request.error))
    else if (waiting !== null) this.write(waiting.length === 1 ? waiting[0]! : Buffer.concat(waiting))
    if (this.#isWriting) return
    this.#drained?.resolve()
    this.#drained = null
  }
}

/** As Node.js makes it. */
function writeError(errno: number, detail: string | undefined): NodeJS.ErrnoException {
  // Loaded where a write fails only: a thread takes longer to start with it.
  const code = process.getBuiltinModule('node:util').getSystemErrorName(errno)
  const message = detail === undefined ? `write ${code}` : `write ${code} ${detail}`
  return Object.assign(new Error(message), { errno, code, syscall: 'write' })
}
