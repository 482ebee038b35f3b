/** The `events` task, as it is fired, looked at before a run, and shown. */

import { optionalPackage } from '../../common/firing/protocol/optional-package.ts'
import type { Protocol, ProtocolContext } from '../../common/firing/protocol/protocol.ts'
import { compileFits } from '../../common/firing/web/fitting.ts'
import { isKnownAhead, PROBE_HEADERS, probeConnecting, WebClient } from '../../common/firing/web/web-client.ts'
import { failure, type TaskResult } from '../../sdk-task.ts'
import type { EventsParameters } from '../language/parameters.ts'
import { bodyOf, misfitOf, Subscription, type Tools, USUAL_HEADERS } from './subscription.ts'

const loadParser = () => optionalPackage('eventsource-parser', () => import('eventsource-parser'))

export const protocol: Protocol<EventsParameters> = {
  create(parameters, context) {
    let tools: Tools
    return {
      async setup() {
        const { createParser } = await loadParser()
        tools = {
          createParser,
          client: await WebClient.of(parameters, context, false),
          fits: compileFits(parameters.tests),
        }
      },
      execute: (execution) => new Subscription(execution, tools).run(),
    }
  },
  probe,
  whenLate: () => 'SSE_NO_END',
  isLiteral: ([key]) => key === 'tests',
  shown(parameters) {
    const { method, url, headers, lastEventId } = parameters
    const resumed = lastEventId === '' ? [] : ['last-event-id', lastEventId]
    return { method, url, headers: [...Object.entries(headers).flat(), ...resumed], body: bodyOf(parameters) ?? null }
  },
}

/** Asks for the stream, and leaves once it has begun. */
async function probe(parameters: EventsParameters, context: ProtocolContext): Promise<TaskResult> {
  const { signal } = context
  await loadParser()
  const client = await WebClient.of(parameters, context, false)
  if (parameters.method === 'POST') return probeConnecting(client, signal, 'a POST may change something')
  if (!isKnownAhead(parameters)) return probeConnecting(client, signal, 'the request has values of an iteration')
  const request = await client.request(parameters, undefined, { ...USUAL_HEADERS, ...PROBE_HEADERS })
  const wire = await client.wires.open(signal)
  signal.addEventListener('abort', () => wire.destroy(), { once: true })
  const misfit = misfitOf(await wire.ask(request))
  wire.destroy()
  if (misfit !== undefined) return failure(misfit.cause, misfit.kind)
  return { ok: true, data: `begins a stream of events at ${new URL(parameters.url).pathname}` }
}
