/** Looks at the endpoint of a protocol: its name, a connection, and what the protocol's own probe finds. */

import { VajraError } from '../../../base/errors.ts'
import { Deadline } from '../../../system/deadline.ts'
import type { ProbeOptions, TaskProbing } from '../../preflight.ts'
import type { TaskParameters } from '../../sdk.ts'
import { isAllowed } from '../../target-rules.ts'
import { addressOf } from '../firing/connecting/route.ts'
import { connectionFailure } from '../firing/protocol/failures.ts'
import { FilledParameters } from '../firing/protocol/filled-parameters.ts'
import type { LoadProtocol, Protocol } from '../firing/protocol/protocol.ts'
import { Surroundings } from '../firing/surroundings.ts'
import type { Endpoint } from '../language/endpoint-spec.ts'
import type { EndpointSeen, EndpointTarget } from '../preflight/endpoint-seen.ts'
import { connect, lookUp } from './connect.ts'

/** Characters of what a target says that are shown. */
const LONGEST_TEXT = 400

export function probingOf<Parameters extends Endpoint>(
  load: LoadProtocol<Parameters>,
): TaskProbing<EndpointTarget<Parameters>, EndpointSeen> {
  return {
    async look({ path, parameters }, options) {
      const { origin, host, port, proxy, socket } = parameters
      const deadline = new Deadline(options.endsAt)
      const first = socket === undefined ? (proxy?.url ?? origin) : `unix:${socket}`
      const nothing = { origin: socket === undefined ? origin : first, first, path, requests: [], answer: null }
      const { seen: dns, addresses } =
        socket === undefined ? await lookUp(first, deadline) : { seen: null, addresses: [] }
      if (dns?.ok === false) return { ...nothing, dns, tcp: null }
      const stop = socket === undefined ? (proxy ? addressOf(proxy.url) : { host, port }) : { path: socket }
      const { seen: tcp, socket: connection } = await connect(stop, addresses, deadline)
      if (connection === null) return { ...nothing, dns, tcp }
      connection.destroy()
      return { ...nothing, dns, tcp, answer: await ask((await load()).protocol, parameters, options) }
    },
  }
}

async function ask<Parameters extends Endpoint>(
  protocol: Protocol<Parameters>,
  written: Parameters,
  { node, endsAt, credentials, attachments, allowTargets = [] }: ProbeOptions,
): Promise<EndpointSeen['answer']> {
  const deadline = new Deadline(endsAt)
  const over = new AbortController()
  const surroundings = new Surroundings('probe')
  const values = { get: (name: string) => (name === 'node' ? node : undefined) }
  const { fixed } = new FilledParameters(written as unknown as TaskParameters, values, protocol.isLiteral)
  const context = {
    ...{ node, worker: 0, secrets: {}, log() {}, signal: over.signal, credentials, values },
    ...(attachments && { attachments }),
    allows: (origin: string) => isAllowed(origin, allowTargets),
    ...surroundings.offers(),
  }
  const begin = performance.now()
  const shown = (text: unknown): string => credentials.redact(String(text)).slice(0, LONGEST_TEXT)
  const failed = (code: string, hint?: string) =>
    ({ ok: false, ms: performance.now() - begin, code: shown(code), ...(hint && { hint }) }) as const
  const probe = async (): Promise<EndpointSeen['answer']> => {
    const result = await protocol.probe(fixed as unknown as Parameters, context).catch((thrown: unknown) => {
      if (thrown instanceof VajraError) throw thrown
      return connectionFailure(thrown)
    })
    // A connection was just made: it may be this thread that is slow, as it loads clients.
    if (!result.ok && result.kind === 'connect_timeout') return failed('TIMEOUT')
    if (!result.ok) return failed(result.error || result.kind)
    return { ok: true, ms: performance.now() - begin, said: shown(result.data ?? 'answers') }
  }
  try {
    return await deadline.within(probe(), deadline.leftMs, () => failed('TIMEOUT'))
  } catch (thrown) {
    const { message, hint } = thrown as VajraError
    return failed(message, hint)
  } finally {
    over.abort()
    surroundings.leave().catch(() => {})
  }
}
