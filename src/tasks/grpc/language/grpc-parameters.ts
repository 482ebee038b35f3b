/** The parameters of the `grpc` task as it is fired. */

import type { Endpoint } from '../../common/language/endpoint-spec.ts'

export interface GrpcParameters extends Endpoint {
  /** With its package: `shop.v1.Shop`. */
  readonly service: string
  readonly method: string
  /** Files that travel with the suite; none where the server is asked. */
  readonly protos: readonly string[]
  readonly importPaths: readonly string[]
  /** As JSON, with templates. */
  readonly messages: readonly unknown[]
  /** Keys that were written and go with a stream of the client alone. */
  readonly streamKeys: readonly string[]
  /** How often all of `messages` are sent. */
  readonly repeat: number
  readonly pauseMs: number
  readonly awaitReply: boolean
  readonly keepOpen: boolean
  /** When reading ends before the server has ended. */
  readonly stop?: { readonly messages?: number; readonly afterMs?: number }
  /** The metadata, by names in lower case; with templates and references. */
  readonly headers: Readonly<Record<string, string>>
  readonly deadlineMs?: number
  readonly gzip: boolean
  /** Connections of each thread, and most calls at once on one of them. */
  readonly pool: { readonly connections?: number; readonly streams?: number }
  /** Of one message that is received, also once it is unpacked. */
  readonly maxMessageBytes: number
}

/** `shop.v1.Shop/GetProduct`, also with a slash before it, or with a dot in place of the slash. */
export function readMethod(text: string): Pick<GrpcParameters, 'service' | 'method'> | undefined {
  const [, service, method] = /^[/.]?((?:[A-Za-z_]\w*\.)*[A-Za-z_]\w*)[/.]([A-Za-z_]\w*)$/.exec(text) ?? []
  return service === undefined || method === undefined ? undefined : { service, method }
}

/** Whether a value of metadata may be sent under its name: base64 for those that end in `-bin`, else visible ASCII. */
export function fitsMetadata(name: string, value: string): boolean {
  return name.endsWith('-bin')
    ? /^(?:[A-Za-z\d+/]{4})*(?:[A-Za-z\d+/]{2}(?:==)?|[A-Za-z\d+/]{3}=?)?$/.test(value)
    : /^(?! )[\x20-\x7e]*(?<! )$/.test(value)
}
