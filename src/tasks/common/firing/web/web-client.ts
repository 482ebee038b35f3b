/** The request with which a step begins: its credentials, the user's cookies, and the way to the server. */

import type { IncomingMessage } from 'node:http'
import { isTemplate } from '../../../../suite/templates/template.ts'
import { failure, type TaskExecution, type TaskResult } from '../../../sdk-task.ts'
import type { WebEndpoint } from '../../language/web-request.ts'
import { statusKind } from '../connecting/error-kind.ts'
import { PROBE_AGENT, USER_AGENT } from '../connecting/user-agent.ts'
import { type Kerberos, kerberosOf } from '../kerberos/kerberos-of.ts'
import { type Access, resolveAccess } from '../protocol/access.ts'
import { Failure } from '../protocol/failures.ts'
import type { ProtocolContext } from '../protocol/protocol.ts'
import type { WebRequest, Wire } from './wire.ts'
import { Wires } from './wires.ts'

export const PROBE_HEADERS = { 'user-agent': PROBE_AGENT }

/** So much of the body of a refusal is read, for so long: it may be a stream of another kind. */
const REFUSAL_BYTES = 64 * 1024
const REFUSAL_MS = 1000

export class WebClient {
  readonly wires: Wires
  readonly #access: Access
  readonly #kerberos: Kerberos | undefined
  /** As browsers write it: without the usual port. */
  readonly #site: URL
  readonly #isForwarded: boolean

  private constructor(access: Access, kerberos: Kerberos | undefined, tunnels: boolean, signal: AbortSignal) {
    const { route } = access
    this.wires = new Wires(route, tunnels, signal)
    this.#access = access
    this.#kerberos = kerberos
    this.#site = new URL(route.origin)
    this.#isForwarded = route.proxy !== undefined && !tunnels && access.tls === undefined
  }

  /** @param tunnels as for {@link Wires} @throws VajraError `TASK_SETUP_FAILED` */
  static async of(endpoint: WebEndpoint, context: ProtocolContext, tunnels: boolean): Promise<WebClient> {
    const access = await resolveAccess(endpoint, context)
    return new WebClient(access, await kerberosOf(endpoint.auth, context), tunnels, context.signal)
  }

  /** What the user has for the URL, beside what the step gives. */
  cookiesOf({ url, origin }: WebEndpoint, execution: Pick<TaskExecution, 'cookies'>): string | undefined {
    return execution.cookies(this.#site.origin + url.slice(origin.length))
  }

  /**
   * @param usual headers that are sent unless the step has others
   * @throws Failure where a value has made of it what cannot be sent
   */
  async request(
    endpoint: WebEndpoint,
    cookies: string | undefined,
    usual: Readonly<Record<string, string>> = {},
  ): Promise<WebRequest> {
    const { query, route } = this.#access
    const given = { ...endpoint.headers, ...this.#access.headers }
    const headers: Record<string, string> = { host: this.#site.host, 'user-agent': USER_AGENT, ...usual, ...given }
    if (cookies !== undefined) headers.cookie = [headers.cookie ?? [], cookies].flat().join('; ')
    let target = endpoint.url.slice(endpoint.origin.length)
    if (query !== undefined) target += `${target.includes('?') ? '&' : '?'}${query.map(encodeURIComponent).join('=')}`
    if (this.#isForwarded) {
      target = this.#site.origin + target
      if (route.proxy?.authorization !== undefined) headers['proxy-authorization'] = route.proxy.authorization
    }
    if (/[^\x21-\x7e]/.test(target))
      throw new Failure('invalid_parameters', 'the URL has characters that it cannot carry')
    for (const [name, value] of Object.entries(headers)) {
      if (!canCarry(value))
        throw new Failure('invalid_parameters', `the header ${name} has characters that it cannot carry`)
    }
    const kerberos = this.#kerberos
    if (kerberos !== undefined) {
      const service = kerberos.serviceOf('HTTP', headers.host!.replace(/:\d+$/, ''))
      headers.authorization = `Negotiate ${await kerberos.client.negotiate(service)}`
    }
    return { method: 'GET', target, headers }
  }
}

export function canCarry(value: string): boolean {
  return /^[\t\x20-\x7e\x80-\xff]*$/.test(value)
}

/** Whether a request can be made before a run: what it needs of an iteration is not there yet. */
export function isKnownAhead({ url, headers }: WebEndpoint): boolean {
  return ![url, ...Object.values(headers)].some(isTemplate)
}

/** Where no request can be made before a run. */
export async function probeConnecting(client: WebClient, signal: AbortSignal, why: string): Promise<TaskResult> {
  const wire = await client.wires.open(signal)
  wire.destroy()
  return { ok: true, data: `takes connections; nothing was asked, for ${why}` }
}

/**
 * An answer that is not what was asked for, as a result that has its status. Ends the wire.
 *
 * @param kind for a status that is no failure by itself
 */
export async function refusal(
  wire: Wire,
  answer: IncomingMessage,
  { kind, cause, wantsData }: { readonly kind: string; readonly cause: string; readonly wantsData: boolean },
): Promise<TaskResult> {
  const status = answer.statusCode ?? 0
  const data = wantsData ? await beginningOf(wire, answer) : undefined
  wire.destroy()
  const result = failure(cause, statusKind(status) ?? kind, { status, headers: { ...answer.headers }, data })
  return { ...result, bytesSent: wire.bytesSent, bytesReceived: wire.bytesReceived }
}

async function beginningOf(wire: Wire, answer: IncomingMessage): Promise<Buffer> {
  const pieces: Buffer[] = []
  let length = 0
  const timer = setTimeout(() => wire.destroy(), REFUSAL_MS)
  try {
    for await (const piece of answer as AsyncIterable<Buffer>) {
      pieces.push(piece)
      length += piece.length
      if (length >= REFUSAL_BYTES) break
    }
  } catch {
    // The status has said what matters.
  }
  clearTimeout(timer)
  return Buffer.concat(pieces, Math.min(length, REFUSAL_BYTES))
}
