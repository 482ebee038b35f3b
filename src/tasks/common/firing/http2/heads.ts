/** Header fields of requests and of answers. Lists have names and values in turns, with a character for each octet. */

import { encodeFields } from '../hpack/encode-fields.ts'

/** What HTTP/1.1 says of its connection, and HTTP/2 forbids (RFC 9113, section 8.2.2). */
export const OF_CONNECTION: ReadonlySet<string> = new Set([
  'connection',
  'keep-alive',
  'proxy-connection',
  'transfer-encoding',
  'upgrade',
])

/** Encoded once, however often and wherever it is sent. */
export class RequestHead {
  readonly fields: readonly string[]
  readonly block: Uint8Array

  /** @param fields `:method`, `:scheme`, `:authority` and `:path` first, names in lower case; they are not checked */
  constructor(fields: readonly string[], block = encodeFields(fields)) {
    this.fields = fields
    this.block = block
  }

  /** With more fields behind these, for one request. */
  with(more: readonly string[]): RequestHead {
    return new RequestHead([...this.fields, ...more], Buffer.concat([this.block, encodeFields(more, false)]))
  }
}

/** The header of an answer, or its trailers. Equal ones that follow each other are mostly the same object. */
export interface ResponseHead {
  /** -1 for none, as in trailers. */
  readonly status: number
  /** Without `:status`. */
  readonly fields: readonly string[]
  /** -1 for none. */
  readonly contentLength: number
  /** What is malformed about it (RFC 9113, section 8.1.1); null for nothing. */
  readonly flaw: string | null
}

const NAME = /^[!#$%&'*+\-.^_`|~0-9a-z]+$/
const BAD_VALUE = /[\0\r\n]|^[ \t]|[ \t]$/
/** gRPC allows blanks at the ends of its message and of metadata, and its servers send them. */
const BAD_IN_GRPC = /[\0\r\n]/

function isOfGrpc(fields: readonly string[]): boolean {
  return fields.some(
    (name, at) =>
      at % 2 === 0 &&
      (name === 'grpc-status' || (name === 'content-type' && fields[at + 1]!.startsWith('application/grpc'))),
  )
}

export function readHead(all: readonly string[]): ResponseHead {
  const hasStatus = all[0] === ':status'
  const fields = hasStatus ? all.slice(2) : all
  let flaw = hasStatus && !/^[1-9]\d\d$/.test(all[1]!) ? 'status' : null
  let contentLength = -1
  const badValue = isOfGrpc(fields) ? BAD_IN_GRPC : BAD_VALUE
  for (let at = 0; at < fields.length && flaw === null; at += 2) {
    const name = fields[at]!
    const value = fields[at + 1]!
    if (!NAME.test(name)) flaw = 'field name'
    else if (badValue.test(value)) flaw = 'field value'
    else if (OF_CONNECTION.has(name)) flaw = name
    else if (name === 'content-length') {
      if (!/^\d{1,15}$/.test(value) || (contentLength >= 0 && contentLength !== Number(value))) flaw = name
      contentLength = Number(value)
    }
  }
  return { status: hasStatus && flaw === null ? Number(all[1]) : -1, fields, contentLength, flaw }
}
