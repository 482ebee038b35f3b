/** The way from here to a server, with everything resolved that it takes. */

import { isIP } from 'node:net'
import type { SecureContext } from 'node:tls'

export interface ProxyAddress {
  readonly host: string
  readonly port: number
  /** Header `proxy-authorization`; undefined where the proxy asks for none. */
  readonly authorization: string | undefined
}

export interface Route {
  /** Scheme, host and port of the server. */
  readonly origin: string
  /** Name the server must prove in TLS; empty for its address. */
  readonly serverName: string
  /** What TLS is spoken with, if not as usual. */
  readonly secureContext?: SecureContext
  /** Any certificate will do. */
  readonly insecure?: true
  readonly proxy?: ProxyAddress
  /** Path of the Unix socket that is connected to in place of the host. */
  readonly socket?: string
  readonly phases: { readonly connectMs: number }
  /** What is offered in TLS (ALPN); HTTP/1.1 unless given. */
  readonly protocols?: readonly string[]
}

/** Whether the server is encrypted to. */
export function isSecure({ origin }: Pick<Route, 'origin'>): boolean {
  return origin.startsWith('https:')
}

/** Host, without the brackets of IPv6, and port of an origin. */
export function addressOf(origin: string): { readonly host: string; readonly port: number } {
  const { protocol, hostname, port } = new URL(origin)
  return { host: hostname.replace(/^\[|\]$/g, ''), port: Number(port || (protocol === 'https:' ? 443 : 80)) }
}

/** What is connected to first: a socket, the proxy, or the server itself. */
export function firstStop({
  origin,
  proxy,
  socket,
}: Pick<Route, 'origin' | 'proxy' | 'socket'>):
  | { readonly path: string }
  | { readonly host: string; readonly port: number } {
  if (socket !== undefined) return { path: socket }
  return proxy === undefined ? addressOf(origin) : { host: proxy.host, port: proxy.port }
}

/** What of a route says how TLS is spoken. */
export function tlsOptions({ secureContext, insecure }: Pick<Route, 'secureContext' | 'insecure'>) {
  return {
    ...(secureContext === undefined ? {} : { secureContext }),
    ...(insecure === true && { rejectUnauthorized: false }),
  }
}

/** Servers prove names, without the dot that a whole one may end with; an address in its place is not sent to them. */
export function serverNameOf(host: string): string {
  const name = URL.parse(`https://${host}`)?.hostname.replace(/\.$/, '') ?? ''
  return isIP(name.replace(/^\[|\]$/g, '')) === 0 ? name : ''
}
