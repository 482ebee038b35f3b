/** The `http` task as suites, reports and `vajra tasks` know it. */

import { authorityFiles } from '../../../suite/contents/connection-rules.ts'
import { isMap } from '../../../suite/notation/raw.ts'
import { isCredentialHeader } from '../../../suite/notation/references.ts'
import { referencesIn } from '../../../suite/templates/template.ts'
import { explainFailure } from '../../common/language/failure-words.ts'
import type { TaskLanguage } from '../../language.ts'
import { filesOfBody } from './bodies/body-texts.ts'
import { buildHttpParameters } from './build-parameters.ts'
import { DRIVER_NAMES, type HttpParameters, socketUrl } from './http-parameters.ts'
import { httpProblems } from './http-rules.ts'
import { httpMapSchema, httpSchema, type WrittenHttp } from './http-schema.ts'
import { httpTemplates } from './http-templates.ts'
import { isLink, withOrigins } from './links.ts'
import { STEP_WORDS } from './other-words.ts'
import { longForm } from './short-form.ts'

/**
 * CPU time that a load thread needs for a request at the least, in microseconds: what the fastest machine took that was
 * measured (bench/RESULTS.md), so that nobody is told that there are too few CPUs where they might do.
 */
const LEAST_CPU_US = { wire: 9, undici: 15, 'wire/h2': 1, 'wire/auto': 1, 'node/h2': 15 }

export const language = {
  title: 'HTTP request',
  description: 'Sends one HTTP request per iteration and reads the whole answer.',
  category: 'network',
  schema: httpSchema,
  form: httpMapSchema,
  answers: ['json', 'header', 'cookie', 'regex', 'css', 'xpath', 'status', 'url', 'body'],
  takesAuth: true,
  drivers: DRIVER_NAMES,
  templates: httpTemplates,
  otherWords: STEP_WORDS,
  problems: httpProblems,
  filesOf: (raw, path) => (isMap(raw) ? [...filesOfBody(raw, path), ...authorityFiles(raw, path)] : []),
  build: buildHttpParameters,
  nameOf(written) {
    const { method = 'GET', url } = typeof written === 'string' ? longForm(written) : written
    return requestName(method, url)
  },
  targetsOf({ url, auth, proxy, socket, hosts = [] }) {
    // Whatever host the URL has, requests over a socket go there. A client secret is sent to the token endpoint.
    const tokens = auth?.sent?.scheme === 'oauth2' ? [auth.sent.tokenUrl] : []
    return [socket === undefined ? url : socketUrl(socket), ...tokens, ...(proxy ? [proxy.url] : []), ...hosts]
  },
  complete: withOrigins,
  hasHops: ({ following }) => following !== undefined && following.redirects > 0,
  connectingFilesOf: ({ tls }) => (typeof tls?.ca === 'object' ? [tls.ca.file] : []),
  isInsecure: ({ tls, url }) => tls?.insecure === true && url.startsWith('https:'),
  credentialsOf({ url, auth, headers, body, tls, proxy, following }) {
    const carrying = Object.entries(headers).filter(([name]) => isCredentialHeader(name))
    const signing = [...referencesIn([url, following?.link, headers, body])]
    const connecting = [tls?.ca, proxy?.password].filter((one) => one !== undefined)
    const others = [...carrying, ...signing, ...connecting]
    return auth === undefined && others.length === 0 ? undefined : [auth, carrying, signing, connecting]
  },
  driverOf: ({ driver }) => driver,
  explain: explainFailure,
  leastCpuUs: ({ driver }) => LEAST_CPU_US[driver],
} satisfies TaskLanguage<WrittenHttp, HttpParameters>

/** What a request is called: its method and the path of its URL as written, without a query. */
function requestName(method: string, url: string): string {
  if (isLink(url)) return `${method} ${url.replace(/[?#].*$/s, '')}`
  const path = url.replace(/^[a-z][a-z0-9+.-]*:\/\/[^/?#]*/i, '').replace(/[?#].*$/s, '')
  return `${method} ${path.startsWith('/') ? path : `/${path}`}`
}
