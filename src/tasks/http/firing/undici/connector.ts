/** Has the client connect as the wire driver does: by the same names, and over sockets, proxies and TLS as asked for. */

import { connect as connectTcp } from 'node:net'
import { addressPatience } from '../../../../system/address-patience.ts'
import { names } from '../../../common/firing/connecting/names.ts'
import { isSecure, type Route, tlsOptions } from '../../../common/firing/connecting/route.ts'
import { openTunnel } from '../../../common/firing/connecting/tunnel.ts'
import { buildConnector, type Connector } from './client.ts'

/** Who is asked: a proxy for all that is not encrypted, else the server. */
export function originToAsk(route: Route): string {
  const { origin, proxy } = route
  if (proxy === undefined || isSecure(route)) return origin
  return `http://${proxy.host.includes(':') ? `[${proxy.host}]` : proxy.host}:${proxy.port}`
}

export function connectorTo(route: Route & { readonly timeoutMs: number }): Connector {
  const { timeoutMs, socket, proxy, serverName } = route
  const reaching = { autoSelectFamilyAttemptTimeout: addressPatience(timeoutMs), lookup: names.lookUp }
  const connect = buildConnector({
    allowH2: false,
    timeout: timeoutMs,
    ...reaching,
    ...tlsOptions(route),
    ...(socket === undefined ? {} : { socketPath: socket }),
  })
  if (!isSecure(route)) return connect
  // The client would ask for the name in the header `host`.
  const named: Connector = (options, done) => connect({ ...options, servername: serverName }, done)
  if (proxy === undefined) return named
  return (options, done) => {
    const through = connectTcp({ host: proxy.host, port: proxy.port, ...reaching }).setNoDelay(true)
    const fail = (error: Error): void => done(error, null)
    const late = (): void => {
      through.destroy(Object.assign(new Error('the proxy does not connect'), { code: 'ETIMEDOUT' }))
    }
    through.setTimeout(timeoutMs, late).once('error', fail)
    through.once('connect', () =>
      openTunnel(through, { ...route, proxy }, (error) => {
        through.setTimeout(0).off('timeout', late).off('error', fail)
        if (error === null) return named({ ...options, httpSocket: through }, done)
        through.destroy()
        fail(error)
      }),
    )
  }
}
