/**
 * permessage-deflate (RFC 7692). A connection has no state of zlib, which would be 300 kB: what the server may refer back to
 * is given to each message as a dictionary, and what is sent refers to nothing before it, as the RFC allows.
 */

import { constants, deflateRawSync, inflateRawSync } from 'node:zlib'
import { MESSAGE_BYTES, tooLarge, Violation } from './violation.ts'

/** As browsers offer it. */
export const OFFER = 'permessage-deflate; client_max_window_bits'

/** The end of a flush, which is left off on the wire. */
const TAIL = Buffer.from([0, 0, 0xff, 0xff])
const WIDEST = 15
/** zlib cannot deflate with a narrower window. */
const NARROWEST = 9
const PARAMETER =
  /^(?:((?:server|client)_no_context_takeover)|((?:server|client)_max_window_bits)\s*=\s*("?)([89]|1[0-5])\3)$/

export class Deflate {
  readonly #ownBits: number
  readonly #windowBytes: number
  #window: Buffer | undefined

  private constructor(agreed: ReadonlyMap<string, number>) {
    this.#ownBits = agreed.get('client_max_window_bits') ?? WIDEST
    this.#windowBytes = agreed.has('server_no_context_takeover')
      ? 0
      : 2 ** (agreed.get('server_max_window_bits') ?? WIDEST)
  }

  /** @param header `sec-websocket-extensions` of the server @returns undefined where it is no answer to {@link OFFER} */
  static agreedBy(header: string): Deflate | undefined {
    const [name, ...parameters] = header.split(';').map((one) => one.trim())
    const agreed = new Map<string, number>()
    for (const parameter of parameters) {
      const [, flag, key = flag, , bits] = PARAMETER.exec(parameter) ?? []
      if (key === undefined || agreed.has(key)) return undefined
      agreed.set(key, Number(bits))
    }
    return name === 'permessage-deflate' ? new Deflate(agreed) : undefined
  }

  /** @returns undefined where it has to be sent as it is */
  deflate(message: Uint8Array): Uint8Array | undefined {
    if (this.#ownBits < NARROWEST) return undefined
    const options = { windowBits: this.#ownBits, finishFlush: constants.Z_SYNC_FLUSH }
    return deflateRawSync(message, options).subarray(0, -TAIL.length)
  }

  /** @throws Violation */
  inflate(payload: Uint8Array): Buffer {
    const window = this.#window
    const options = {
      finishFlush: constants.Z_SYNC_FLUSH,
      maxOutputLength: MESSAGE_BYTES,
      ...(window && { dictionary: window }),
    }
    let message: Buffer
    try {
      message = inflateRawSync(Buffer.concat([payload, TAIL]), options)
    } catch (thrown) {
      const isLarge = (thrown as NodeJS.ErrnoException).code === 'ERR_BUFFER_TOO_LARGE'
      throw isLarge ? tooLarge() : new Violation('WS_FRAME that cannot be inflated', 1007)
    }
    if (this.#windowBytes > 0 && message.length > 0) this.#remember(message)
    return message
  }

  #remember(message: Buffer): void {
    const before = this.#window ?? message.subarray(0, 0)
    const length = Math.min(this.#windowBytes, before.length + message.length)
    const window = length === before.length ? before : Buffer.allocUnsafeSlow(length)
    const fresh = Math.min(length, message.length)
    before.copy(window, 0, before.length - (length - fresh))
    message.copy(window, length - fresh, message.length - fresh)
    this.#window = window
  }
}
