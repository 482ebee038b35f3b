/** The numbers of HTTP/2 (RFC 9113, sections 4, 6 and 7), and what goes wrong in it. */

export const PREFACE = 'PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n'
export const FRAME_HEAD_BYTES = 9
/** Of a frame's payload, unless more is agreed on. We never ask for more. */
export const FRAME_BYTES = 16_384
export const FIRST_WINDOW = 65_535
/** Of windows, and of the numbers of streams. */
export const HIGHEST = 2 ** 31 - 1
/** What servers may send ahead: so much that no answer waits for us. Made up when half is used. */
export const STREAM_WINDOW = 2 ** 24
export const CONNECTION_WINDOW = 2 ** 29

export const DATA = 0
export const HEADERS = 1
export const PRIORITY = 2
export const RST_STREAM = 3
export const SETTINGS = 4
export const PUSH_PROMISE = 5
export const PING = 6
export const GOAWAY = 7
export const WINDOW_UPDATE = 8
export const CONTINUATION = 9

export const END_STREAM = 1
export const ACK = 1
export const END_HEADERS = 4
export const PADDED = 8
export const HAS_PRIORITY = 0x20

export const HEADER_TABLE_SIZE = 1
export const ENABLE_PUSH = 2
export const MAX_CONCURRENT_STREAMS = 3
export const INITIAL_WINDOW_SIZE = 4
export const MAX_FRAME_SIZE = 5
export const MAX_HEADER_LIST_SIZE = 6

export const NO_ERROR = 0
export const PROTOCOL_ERROR = 1
export const FLOW_CONTROL_ERROR = 3
export const FRAME_SIZE_ERROR = 6
export const REFUSED_STREAM = 7
export const CANCEL = 8
export const COMPRESSION_ERROR = 9
export const ENHANCE_YOUR_CALM = 11

const CODE_NAMES = (
  'NO_ERROR PROTOCOL_ERROR INTERNAL_ERROR FLOW_CONTROL_ERROR SETTINGS_TIMEOUT STREAM_CLOSED FRAME_SIZE_ERROR REFUSED_STREAM ' +
  'CANCEL COMPRESSION_ERROR CONNECT_ERROR ENHANCE_YOUR_CALM INADEQUATE_SECURITY HTTP_1_1_REQUIRED'
).split(' ')

export function codeName(code: number): string {
  return CODE_NAMES[code] ?? 'UNKNOWN'
}

/** What a server has sent that ends its connection. The message is the cause that reports have. */
export class Violation extends Error {
  /** What the server is told. */
  readonly code: number

  constructor(code: number, cause: string) {
    super(cause)
    this.code = code
  }
}

export function badFrame(type: string, code = PROTOCOL_ERROR): Violation {
  return new Violation(code, `H2_BAD_FRAME ${type}`)
}

/** Four octets, without the first bit, which means nothing. */
export function read31(octets: Uint8Array, at: number): number {
  return ((octets[at]! & 127) << 24) | (octets[at + 1]! << 16) | (octets[at + 2]! << 8) | octets[at + 3]!
}

export function read32(octets: Uint8Array, at: number): number {
  return read31(octets, at) + (octets[at]! >= 128 ? 2 ** 31 : 0)
}
