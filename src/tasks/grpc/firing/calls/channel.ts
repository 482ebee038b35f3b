/** The connections to a server, and the headers that begin calls on them. */

import { linksTo } from '../../../common/firing/connecting/links-to.ts'
import { RequestHead } from '../../../common/firing/http2/heads.ts'
import { Http2Pool } from '../../../common/firing/http2/pool.ts'
import { type Access, resolveAccess } from '../../../common/firing/protocol/access.ts'
import { Failure } from '../../../common/firing/protocol/failures.ts'
import type { ProtocolContext } from '../../../common/firing/protocol/protocol.ts'
import { fitsMetadata, type GrpcParameters } from '../../language/grpc-parameters.ts'
import { timeoutText } from './statuses.ts'

export type Metadata = Readonly<Record<string, string>>

export class Channel {
  readonly pool: Http2Pool
  readonly #parameters: GrpcParameters
  readonly #access: Access

  /** Steps of a scenario that take the same way have the same connections, whatever their metadata. */
  static async open(parameters: GrpcParameters, context: ProtocolContext): Promise<Channel> {
    const access = await resolveAccess(parameters, context)
    const { origin, tls, auth, proxy, socket, pool: sizes } = parameters
    const route = { ...access.route, protocols: ['h2'] }
    const pool = context.share(
      JSON.stringify([origin, tls, auth?.mtls ?? null, proxy, socket, sizes]),
      () => new Http2Pool(route, linksTo(route), sizes),
      (opened) => opened.close(),
    )
    return new Channel(parameters, access, pool)
  }

  private constructor(parameters: GrpcParameters, access: Access, pool: Http2Pool) {
    this.#parameters = parameters
    this.#access = access
    this.pool = pool
  }

  /** Another object once a token was renewed. */
  get credentials(): Metadata {
    return this.#access.headers
  }

  /** Without metadata. @param path `service/method` */
  headOf(path: string, timeoutMs: number, gzip = false): RequestHead {
    const { url, origin, secure } = this.#parameters
    const authority = origin.slice(origin.indexOf('//') + 2)
    return new RequestHead([
      ...[':method', 'POST', ':scheme', secure ? 'https' : 'http'],
      ...[':authority', secure ? authority.replace(/:443$/, '') : authority],
      ...[':path', `${url.slice(origin.length).replace(/\/$/, '')}/${path}`],
      ...['te', 'trailers', 'grpc-timeout', timeoutText(timeoutMs), 'content-type', 'application/grpc'],
      ...(gzip ? ['grpc-encoding', 'gzip'] : []),
      ...['grpc-accept-encoding', 'gzip'],
    ])
  }

  /** With the credentials. @throws Failure where a value cannot be sent */
  withMetadata(head: RequestHead, metadata: Metadata): RequestHead {
    const fields: string[] = []
    for (const [given, value] of Object.entries({ ...metadata, ...this.credentials })) {
      const name = given.toLowerCase()
      if (!fitsMetadata(name, value)) throw new Failure('invalid_parameters', `GRPC_METADATA ${name}`)
      fields.push(name, value)
    }
    return head.with(fields)
  }
}
