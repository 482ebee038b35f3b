/** Looks at one target: its name, a connection, TLS, and how it answers. */

import { Agent, request as httpRequest } from 'node:http'
import type { Socket } from 'node:net'
import type { TLSSocket } from 'node:tls'
import { isRedirect } from '../../../suite/answers/redirects.ts'
import type { Deadline } from '../../../system/deadline.ts'
import { addressOf, isSecure } from '../../common/firing/connecting/route.ts'
import type { Http2Pool } from '../../common/firing/http2/pool.ts'
import type { Failed, TlsSeen } from '../../common/preflight/connection-seen.ts'
import { codeOf, connect, type LookedUp, lookUp, secure, tunnel } from '../../common/probing/connect.ts'
import type { PreparedRequest } from '../firing/request/prepared-request.ts'
import { HEAD_LIMIT } from '../firing/responses/response-parser.ts'
import { versionOf } from '../language/http-parameters.ts'
import type { AnswerSeen, ProbeRequest, ProbeTarget, RequestSeen, TargetSeen } from '../preflight/observed.ts'
import { askByHttp2, poolTo } from './ask-by-http2.ts'
import { asProbe, placeOf } from './probe-words.ts'
import { speaksHttp2, statusWhenFired } from './read-when-fired.ts'

/** A request is not sent again once its answers have taken so long together, in milliseconds. */
const ENOUGH_MS = 500

/** Also where only HTTP/2 will do: so a server without it still shows its certificate. */
const BOTH = ['h2', 'http/1.1']

/** Of a Unix socket. */
const NO_NAME: LookedUp = { seen: null, addresses: [] }

export interface ProbeOptions {
  /** How often a request is sent at the most. */
  readonly repeats: number
  readonly deadline: Deadline
  /** The request with its credentials; null where they are not to be had, which is told elsewhere. */
  readonly prepare: (request: ProbeRequest) => Promise<PreparedRequest | null>
}

/** Never rejects. */
export async function probeTarget(target: ProbeTarget, options: ProbeOptions): Promise<TargetSeen> {
  const { origin, way, path, requests } = target
  const { deadline, prepare } = options
  const nothing = { origin, way, path, dns: null, tcp: null, tls: null, requests: [] }
  const { seen: dns, addresses } = way.socket === undefined ? await lookUp(way.proxy ?? origin, deadline) : NO_NAME
  if (addresses.length === 0 && way.socket === undefined) return { ...nothing, dns }
  const stop = way.socket === undefined ? addressOf(way.proxy ?? origin) : { path: way.socket }
  const { seen: tcp, socket } = await connect(stop, addresses, deadline)
  if (socket === null) return { ...nothing, dns, tcp }
  let tls: TlsSeen | null = null
  const open = [socket]
  let pool: Http2Pool | undefined
  try {
    const [first] = requests
    const prepared = first === undefined ? null : await deadline.within(prepare(first), deadline.leftMs, () => null)
    if (prepared === null) return { ...nothing, dns, tcp }
    let connection = socket
    const { proxy } = prepared
    const version = versionOf(first!.parameters.driver)
    const isEncrypted = isSecure(prepared)
    if (isEncrypted && proxy !== undefined) {
      const refusal = await tunnel(socket, { ...prepared, proxy }, deadline)
      if (refusal !== null) return { ...nothing, dns, tcp: refusal }
    }
    if (isEncrypted) {
      const secured = await secure(socket, version === 1.1 ? prepared : { ...prepared, protocols: BOTH }, deadline)
      tls = secured.seen
      if (secured.socket === null) return { ...nothing, dns, tcp, tls }
      connection = secured.socket
      open.push(connection)
    }
    const again = async (): Promise<Socket> => {
      const next = await connect(stop, addresses, deadline)
      if (next.socket === null) throw Object.assign(new Error('no connection'), { code: (next.seen as Failed).code })
      open.push(next.socket)
      if (tls === null) return next.socket
      const refusal = proxy === undefined ? null : await tunnel(next.socket, { ...prepared, proxy }, deadline)
      if (refusal !== null) throw Object.assign(new Error('no tunnel'), { code: refusal.code })
      const secured = await secure(next.socket, prepared, deadline)
      if (secured.socket === null) throw Object.assign(new Error('no TLS'), { code: (secured.seen as Failed).code })
      open.push(secured.socket)
      return secured.socket
    }
    if (version === 2 || (connection as TLSSocket).alpnProtocol === 'h2') {
      connection.destroy()
      pool = poolTo(prepared)
    }
    const sender = new Sender(connection, again)
    const ask: Ask = (request, isWire) =>
      pool === undefined ? sender.send(request, isWire) : askByHttp2(pool, request)
    const seen: RequestSeen[] = []
    for (const request of requests) seen.push(await sendSome(request, ask, options))
    return { origin, way, path, dns, tcp, tls, requests: seen }
  } finally {
    for (const each of open) each.destroy()
    await pool?.close()
  }
}

async function sendSome(request: ProbeRequest, ask: Ask, options: ProbeOptions): Promise<RequestSeen> {
  const { deadline, prepare, repeats } = options
  const { method, timeoutMs, url, following, driver } = request.parameters
  const answers: AnswerSeen[] = []
  let failure: Failed | null = null
  let prepared: PreparedRequest | null = null
  while (answers.length < repeats && deadline.leftMs > 0) {
    // Servers take a token of Kerberos once.
    if (prepared === null || request.parameters.auth?.sent?.scheme === 'kerberos') {
      prepared = await deadline.within(prepare(request), deadline.leftMs, () => null)
    }
    if (prepared === null) break
    const answer = await inTime(ask(prepared, driver !== 'undici'), deadline)
    if ('code' in answer) {
      failure = answer
      break
    }
    const { leadsTo: _, ...bare } = answer
    // What the run follows, nobody needs to be told of.
    answers.push(following === undefined || following.redirects === 0 ? answer : bare)
    if (answers.reduce((sum, { ms }) => sum + ms, 0) > ENOUGH_MS) break
  }
  return { path: request.path, own: request.own, method, url: placeOf(url) ?? url, timeoutMs, answers, failure }
}

/** The whole answer, or why there is none. @param isWire whether the driver for load will send it */
type Ask = (request: PreparedRequest, isWire: boolean) => Promise<AnswerSeen | Failed>

function inTime(answer: ReturnType<Ask>, deadline: Deadline): ReturnType<Ask> {
  const begin = performance.now()
  const fail = (code: string): Failed => ({ ok: false, ms: performance.now() - begin, code })
  const caught = answer.catch((error: unknown) => fail(speaksHttp2(error) ? 'HTTP2' : codeOf(error)))
  return deadline.within(caught, deadline.leftMs, () => fail('TIMEOUT'))
}

/** Sends requests one after the other over one connection, and over another one when the target has closed it. */
class Sender {
  readonly #agent = new Agent({ keepAlive: true, maxSockets: 1 })

  constructor(first: Socket, again: () => Promise<Socket>) {
    let unused: Socket | null = first
    this.#agent.createConnection = (_options, done) => {
      const socket = unused
      unused = null
      if (socket !== null) return socket
      again().then(
        (next) => done?.(null, next),
        (error: Error) => done?.(error, undefined as never),
      )
      return undefined
    }
  }

  send({ origin, options: sent }: PreparedRequest, isWire: boolean): Promise<AnswerSeen> {
    const { method, path, headers, body } = sent
    const begin = performance.now()
    return new Promise((resolve, reject) => {
      const fields = fieldsOf(headers, new URL(origin).host)
      const options = { method, path, headers: fields, agent: this.#agent, maxHeaderSize: HEAD_LIMIT }
      const request = httpRequest(options)
      request.on('error', (error) => {
        const status = isWire ? statusWhenFired(error, method) : undefined
        if (status === undefined) reject(error)
        else resolve({ status, ms: performance.now() - begin, closes: false })
      })
      request.on('response', (response) => {
        const { statusCode: status = 0 } = response
        const leadsTo = isRedirect(status)
          ? placeOf(response.headers.location, path.startsWith('/') ? `${origin}${path}` : path)
          : undefined
        response.on('error', reject)
        response.on('data', () => {})
        response.on('end', () =>
          resolve({
            status,
            ms: performance.now() - begin,
            closes: !request.shouldKeepAlive,
            ...(leadsTo === undefined ? {} : { leadsTo }),
          }),
        )
        response.on('aborted', () => reject(Object.assign(new Error('cut'), { code: 'ECONNRESET' })))
      })
      request.end(body ?? undefined)
    })
  }
}

/** Names and values in turn, as an object; a name stands there once. */
function fieldsOf(headers: readonly string[], host: string): Record<string, string> {
  const fields: Record<string, string> = headers.some((name, i) => i % 2 === 0 && name.toLowerCase() === 'host')
    ? {}
    : { host }
  for (let i = 0; i < headers.length; i += 2) {
    const [name = '', value = ''] = headers.slice(i, i + 2)
    fields[name] = asProbe(value)
  }
  return fields
}
