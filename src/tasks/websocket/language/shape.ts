/** The parameters of the `websocket` task as suites give them. */

import * as z from 'zod'
import { LIMITS } from '../../../base/limits.ts'
import { strayKeys } from '../../../suite/notation/issues.ts'
import { durationLeaf } from '../../../suite/notation/leaves.ts'
import { wordsFor } from '../../../suite/notation/suggest.ts'
import { type EndpointRules, endpointKeys } from '../../common/language/endpoint.ts'
import { countSchema, receiveSchema } from '../../common/language/receive.ts'
import { STEP_KEYS, WEB_AUTH, webKeys } from '../../common/language/web-request.ts'

export const RULES: EndpointRules = {
  schemes: { ws: { port: 80 }, wss: { port: 443, secure: true } },
  relative: ['ws', 'wss'],
  example: 'wss://shop.example/live',
  auth: WEB_AUTH,
  follows: ['proxy', 'socket'],
}

const MOST_PROTOCOLS = 20

const { url, ...endpoint } = endpointKeys(
  RULES,
  'In place of `connect`: the step sends over a connection to this URL that is kept from iteration to iteration, one for each user.',
)

const code = z.int().meta({ title: 'Code', description: '1000 to 1003, 1007 to 1014, or 3000 to 4999.', default: 1000 })

export const mapSchema = z
  .strictObject({
    connect: url.optional().meta({
      title: 'Connect',
      description:
        'Opens a connection that lasts until the iteration ends: a ws or wss URL, or one relative to `target`. Path and query may have templates.',
      examples: ['/live', RULES.example],
    }),
    url: url.optional(),
    connection: z
      .string()
      .min(1)
      .max(LIMITS.nameLength)
      .optional()
      .meta({
        title: 'Connection',
        description: 'Its name, where an iteration has several.',
        examples: ['prices'],
      }),
    ...webKeys(),
    protocols: z
      .array(z.string())
      .min(1)
      .max(MOST_PROTOCOLS)
      .optional()
      .meta({
        title: 'Subprotocols',
        description: 'Those that are offered; the server has to choose one.',
        examples: [['graphql-transport-ws']],
      }),
    compression: z.boolean().optional().meta({
      title: 'Compression',
      description: 'Offers permessage-deflate.',
      default: false,
    }),
    send: z
      .union([z.string(), z.record(z.string(), z.unknown()), z.array(z.unknown())])
      .optional()
      .meta({
        title: 'Send',
        description: 'A text; or a map or list, which is sent as JSON. Texts may have templates.',
        examples: [{ type: 'subscribe', id: '{{id}}' }, 'hello'],
      }),
    binary: z
      .strictObject({
        base64: z.string().optional(),
        hex: z.string().optional(),
        file: z.string().min(1).max(LIMITS.pathLength).optional(),
      })
      .optional()
      .meta({
        title: 'Binary message',
        description: 'In place of `send`: octets in `base64` or `hex`, or of a `file` that travels with the suite.',
        examples: [{ hex: '01ff' }],
      }),
    receive: receiveSchema(
      'Waits for a message that fits, which is the answer of the step: `true` for any, a text that it contains, or tests as in `expect`.',
      {},
    ),
    count: countSchema('So many messages that fit are waited for; the last is the answer.'),
    ping: z.literal(true).optional().meta({ title: 'Ping', description: 'Sends a ping, and waits for its pong.' }),
    wait: durationLeaf({
      title: 'Wait',
      description: 'Holds the connection for so long, and fails if it ends. Not counted against `timeout`.',
      ...{ least: 1, most: LIMITS.timeoutMs },
    }).optional(),
    close: z
      .union([z.literal(true), code, z.strictObject({ code: code.optional(), reason: z.string().optional() })])
      .optional()
      .meta({
        title: 'Close',
        description:
          'Closes the connection, and waits for the server to agree: `true`, a code, or `code` and `reason`.',
        examples: [true, { code: 4000, reason: 'done' }],
      }),
    ...endpoint,
  })
  .meta({ title: 'WebSocket' })

strayKeys.add(mapSchema, {
  name: 'websocket',
  beside: STEP_KEYS,
  synonyms: {
    ...wordsFor('open path uri endpoint', 'connect'),
    ...wordsFor('json text message body data payload emit sendText', 'send'),
    ...wordsFor('bytes sendBytes sendBinary', 'binary'),
    ...wordsFor('await until match response read on waitFor', 'receive'),
    ...wordsFor('hold duration sleep pause', 'wait'),
    ...wordsFor('protocol subprotocol subprotocols', 'protocols'),
    ...wordsFor('compress deflate perMessageDeflate', 'compression'),
    ...wordsFor('as id wsName', 'connection'),
    ...wordsFor('check checks assert', 'expect'),
    ...{ capture: 'extract', disconnect: 'close', origin: 'headers: { origin: … }' },
  },
})

export const schema = z.union([z.string(), mapSchema]).meta({
  title: 'WebSocket',
  description:
    'Connects, sends, receives, pings, waits or closes. A URL alone is short for `connect`; so are `ping` and `close` for themselves.',
  examples: ['/live', 'close'],
})

export type Written = z.output<typeof schema>
export type WrittenMap = z.output<typeof mapSchema>

export function longForm(text: string): WrittenMap {
  return text === 'ping' || text === 'close' ? { [text]: true } : { connect: text }
}
