/** The parameters of the `http` task as suites give them. This is the one place that lists them; see {@link HttpParameters}. */

import * as z from 'zod'
import { LIMITS } from '../../../base/limits.ts'
import { authSchema } from '../../../suite/contents/auth-shape.ts'
import { connectionKeys } from '../../../suite/contents/connection-shape.ts'
import { strayKeys } from '../../../suite/notation/issues.ts'
import { durationLeaf } from '../../../suite/notation/leaves.ts'
import { bodySchema, formSchema, multipartSchema } from './bodies/body-shape.ts'

export const METHODS = ['GET', 'HEAD', 'POST', 'PUT', 'PATCH', 'DELETE', 'OPTIONS'] as const

/** What sends HTTP requests: a driver written for load, or the general client for HTTP/1.1 or for HTTP/2. */
export const HTTP_DRIVERS = ['wire', 'undici', 'node'] as const

/** Requests at once on a connection: servers allow a few hundred. */
const MOST_STREAMS = 10_000

const url = z.string().meta({
  title: 'URL',
  description:
    'Absolute http or https URL, or one relative to `target`, resolved as a browser resolves links. No user name or password. Path and query may have templates, whose values are percent-encoded; `{{raw:name}}` puts one in as it is. One that begins with a template, as `{{link}}`, goes to where an answer said: to any host that the suite names.',
  examples: ['/products', 'http://127.0.0.1:8080/products', '{{next}}'],
})

const shortForm = z.string().meta({
  title: 'URL',
  description: 'As `url`, with a method before it where that is not GET.',
  examples: ['/products', 'POST /orders'],
})

function timeoutLeaf(title: string, description: string, standard?: string) {
  const range = { least: 1, most: LIMITS.timeoutMs }
  return durationLeaf({ title, description, ...range, ...(standard === undefined ? {} : { default: standard }) })
}

/** Times for the parts of a request. What is not given is bounded by the whole. */
const timeoutMapSchema = z
  .strictObject({
    connect: timeoutLeaf('Connect', 'Time to look up the name and connect.').optional(),
    tls: timeoutLeaf('TLS', 'Time for the TLS handshake.').optional(),
    firstByte: timeoutLeaf('First byte', 'Time from the send to the first byte of the answer.').optional(),
    total: timeoutLeaf('Total', 'Time from the send to the last byte of the answer.', '30s').optional(),
  })
  .meta({ title: 'Timeouts' })

/** The long form of the task's parameters. */
export const httpMapSchema = z
  .strictObject({
    method: z.enum(METHODS).optional().meta({ title: 'Method', description: 'HTTP method.', default: 'GET' }),
    url,
    headers: z
      .record(z.string(), z.union([z.string(), z.array(z.string()).min(1)]))
      .optional()
      .meta({
        title: 'Headers',
        description:
          'Request headers; a list for several values. Headers that carry credentials (authorization, cookie, x-api-key, …) take a reference only: `env:NAME`, `file:/path`, …, resolved on the node that fires; or a value that an earlier step extracts: `Bearer {{token}}`; or a signature: `{{hmac(env:KEY, request.body)}}`.',
        examples: [{ accept: 'application/json', authorization: 'env:SHOP_AUTHORIZATION' }],
      }),
    auth: authSchema('this request'),
    ...connectionKeys('this request'),
    json: z
      .unknown()
      .optional()
      .meta({
        title: 'JSON body',
        description:
          'Body, sent as JSON with the content type application/json. Texts may have templates, whose values are escaped; a text that is `{{json:name}}` alone becomes the value itself, a number for one.',
        examples: [{ product: 17, quantity: 1 }],
      }),
    body: bodySchema.optional(),
    form: formSchema.optional(),
    multipart: multipartSchema.optional(),
    timeout: z
      .union([
        timeoutLeaf('Timeout', 'Time a request may take, from the send to the last byte of the answer.', '30s'),
        timeoutMapSchema,
      ])
      .optional()
      .meta({
        title: 'Timeout',
        description: 'Time for the whole request, or a map with times for its parts.',
        examples: ['5s', { connect: '1s', firstByte: '2s', total: '10s' }],
      }),
    redirects: z
      .int()
      .min(0)
      .max(LIMITS.redirects)
      .optional()
      .meta({
        title: 'Redirects',
        description:
          'Most redirects that are followed, one after the other, as browsers do it. Each is a request of its own, counted beside those of the step; `extract` and `expect` look at the last answer. More of them fail the request as `too_many_redirects`.',
        default: 0,
        examples: [5],
      }),
    hosts: z
      .array(z.string())
      .min(1)
      .max(LIMITS.hosts)
      .optional()
      .meta({
        title: 'Hosts',
        description:
          'Hosts that no request of the suite names in its URL, and that redirects and links may lead to all the same, with their scheme. Named once, they hold for the whole suite.',
        examples: [['https://login.example']],
      }),
    version: z.literal([1.1, 2, 'auto', '1.1', '2']).optional().meta({
      title: 'Version',
      description:
        'Of HTTP. `2` is HTTP/2: agreed on in TLS with https://, spoken at once with http:// (h2c). `auto` is HTTP/2 where TLS agrees on it, and HTTP/1.1 elsewhere.',
      default: 1.1,
    }),
    streams: z.int().min(1).max(MOST_STREAMS).optional().meta({
      title: 'Streams',
      description:
        'Requests at once on one connection of HTTP/2, which is filled before the next is opened; fewer where the server says so. 1 gives each request in flight a connection.',
      default: 100,
    }),
    requestsPerConnection: z
      .int()
      .min(1)
      .optional()
      .meta({
        title: 'Requests per connection',
        description: 'Requests after which a connection of HTTP/2 is replaced. Without it, when the server ends it.',
        examples: [1000],
      }),
    driver: z.enum(HTTP_DRIVERS).optional().meta({
      title: 'Driver',
      description:
        '`wire` costs the generator least and reads answers strictly; `undici` is a general client for HTTP/1.1, `node` one for HTTP/2. Without it, `wire` wherever it can do what is asked, which is everything a suite can ask for today.',
      default: 'wire',
    }),
    pipelining: z.int().min(1).max(LIMITS.pipelining).optional().meta({
      title: 'Pipelining',
      description:
        'Requests in flight on one connection, which is filled before the next is taken. Driver `wire`, and methods other than POST and PATCH, only. What ends a connection fails all requests on it.',
      default: 1,
    }),
    warmConnections: z
      .int()
      .min(0)
      .max(LIMITS.warmConnections)
      .optional()
      .meta({
        title: 'Warm connections',
        description:
          'Connections that the whole mesh opens before the start, without a request; of scenarios that begin with the run. Without it, one for each user, or enough for the arrivals of 50 ms at the rate at which the load begins; 0 for none. Not with the driver `undici`.',
        examples: [200],
      }),
  })
  .meta({ title: 'HTTP request' })

strayKeys.add(httpMapSchema, {
  name: 'http',
  beside: [
    'name',
    'extract',
    'expect',
    'measure',
    'until',
    'retry',
    'think',
    'when',
    'repeat',
    'continueOnError',
    'tags',
  ],
  synonyms: {
    path: 'url',
    uri: 'url',
    href: 'url',
    endpoint: 'url',
    verb: 'method',
    data: 'body',
    payload: 'body',
    check: 'expect',
    checks: 'expect',
    assert: 'expect',
    capture: 'extract',
    sleep: 'think',
    pause: 'think',
    jsonBody: 'json',
    formData: 'multipart',
    files: 'multipart',
    formParams: 'form',
    params: 'url: "/search?q=shoe"',
    query: 'url: "/search?q=shoe"',
    queryParams: 'url: "/search?q=shoe"',
    qs: 'url: "/search?q=shoe"',
    cookies: 'headers: { cookie: … }',
    cookie: 'headers: { cookie: … }',
    verify: 'tls',
    rejectUnauthorized: 'tls',
    followRedirects: 'redirects',
    followRedirect: 'redirects',
    maxRedirects: 'redirects',
    insecure: 'tls',
    socketPath: 'socket',
    unixSocket: 'socket',
    keepAlive: 'connections',
    http2: 'version: 2',
    h2: 'version: 2',
    h2c: 'version: 2',
    enableHttp2: 'version: auto',
    protocol: 'version',
    httpVersion: 'version',
    maxConcurrentStreams: 'streams',
    maxStreams: 'streams',
  },
})

/** Parameters as a suite gives them: a URL, or a map. */
export const httpSchema = z.union([shortForm, httpMapSchema]).meta({
  title: 'HTTP request',
  description:
    'Sends one HTTP request per arrival. A URL alone is short for a GET of it, `POST /orders` for another method.',
})

/** With its quantities read. */
export type WrittenHttp = z.output<typeof httpSchema>
export type WrittenTimeouts = z.output<typeof timeoutMapSchema>
