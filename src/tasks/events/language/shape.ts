/** The parameters of the `events` task as suites give them. */

import * as z from 'zod'
import { LIMITS } from '../../../base/limits.ts'
import { strayKeys } from '../../../suite/notation/issues.ts'
import { durationLeaf } from '../../../suite/notation/leaves.ts'
import { wordsFor } from '../../../suite/notation/suggest.ts'
import { type EndpointRules, endpointKeys } from '../../common/language/endpoint.ts'
import { countSchema, receiveSchema } from '../../common/language/receive.ts'
import { STEP_KEYS, WEB_AUTH, webKeys } from '../../common/language/web-request.ts'

export const RULES: EndpointRules = {
  schemes: { http: { port: 80 }, https: { port: 443, secure: true } },
  relative: ['http', 'https'],
  example: 'https://shop.example/orders/live',
  auth: WEB_AUTH,
  follows: ['proxy', 'socket'],
}

const MOST_RECONNECTS = 10_000

export const mapSchema = z
  .strictObject({
    ...endpointKeys(
      RULES,
      'Absolute http or https URL, or one relative to `target`. Path and query may have templates.',
    ),
    method: z
      .enum(['GET', 'POST'])
      .optional()
      .meta({ title: 'Method', description: 'POST where there is a body, else GET.' }),
    ...webKeys(),
    json: z
      .unknown()
      .optional()
      .meta({
        title: 'JSON body',
        description:
          'Sent as JSON. Texts may have templates; one that is `{{json:name}}` alone becomes the value itself.',
        examples: [{ prompt: '{{question}}', stream: true }],
      }),
    body: z.string().optional().meta({ title: 'Body', description: 'A text, in place of `json`; may have templates.' }),
    receive: receiveSchema(
      'The step ends with an event that fits: `true` for any, a text that its data contains, or its type and tests of its data as in `expect`.',
      {
        event: z
          .string()
          .min(1)
          .optional()
          .meta({ title: 'Type', description: '`message` where the server names none.' }),
      },
    ),
    count: countSchema('The step ends after so many events; with `receive`, of those that fit.'),
    duration: durationLeaf({
      title: 'Duration',
      description: 'The step ends after so long at the latest, and that is no failure. Not counted against `timeout`.',
      ...{ least: 1, most: LIMITS.timeoutMs },
    }).optional(),
    lastEventId: z
      .union([z.string(), z.int()])
      .optional()
      .meta({
        title: 'Last event id',
        description: 'The stream is resumed after this event; may have templates.',
        examples: ['{{last}}'],
      }),
    reconnect: z.int().min(0).max(MOST_RECONNECTS).optional().meta({
      title: 'Reconnect',
      description:
        'How often a stream that ends too early is resumed, after the time that the server names in `retry`.',
      default: 0,
    }),
  })
  .meta({ title: 'Server-sent events' })

strayKeys.add(mapSchema, {
  name: 'events',
  beside: STEP_KEYS,
  synonyms: {
    ...wordsFor('connect path uri endpoint', 'url'),
    ...wordsFor('until await match stopAt waitFor', 'receive'),
    ...wordsFor('events limit max', 'count'),
    ...wordsFor('wait hold for', 'duration'),
    ...wordsFor('resume lastId id from', 'lastEventId'),
    ...wordsFor('check checks assert', 'expect'),
    ...{ data: 'json', payload: 'json', capture: 'extract', event: 'receive: { event: … }', reconnects: 'reconnect' },
  },
})

export const schema = z.union([z.string(), mapSchema]).meta({
  title: 'Server-sent events',
  description: 'Reads a stream of events. A URL alone is short for reading it to its end.',
  examples: ['/orders/live'],
})

export type Written = z.output<typeof schema>
