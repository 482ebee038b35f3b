/** From the parameters of an `http` task as a suite has them to those that are fired: defaults filled in, URLs absolute. */

import { buildAuth } from '../../../suite/contents/auth-spec.ts'
import { buildConnection } from '../../../suite/contents/connection-spec.ts'
import { resolveUrlTemplate } from '../../../suite/templates/url-template.ts'
import type { BuildAround } from '../../language.ts'
import { buildBody } from './bodies/build-body.ts'
import { driverName, type HttpParameters, type PhaseTimeouts, SOCKET_TARGET, streamLimits } from './http-parameters.ts'
import type { WrittenHttp, WrittenTimeouts } from './http-schema.ts'
import { buildFollowing } from './links.ts'
import { longForm } from './short-form.ts'

const DEFAULT_TIMEOUT_MS = 30_000

/** Only for input that its schema and its rules have passed. */
export function buildHttpParameters(written: WrittenHttp, around: BuildAround): HttpParameters {
  const { auth, path, connections = [] } = around
  const request = typeof written === 'string' ? longForm(written) : written
  const {
    method = 'GET',
    url,
    headers = {},
    auth: own,
    json,
    body,
    form,
    multipart,
    timeout = DEFAULT_TIMEOUT_MS,
    pipelining = 1,
    warmConnections,
    redirects = 0,
    hosts,
  } = request
  const connection = buildConnection({ shaped: request, path }, ...connections)
  const target = around.target ?? (connection.socket === undefined ? undefined : SOCKET_TARGET)
  const total = typeof timeout === 'number' ? timeout : (timeout.total ?? DEFAULT_TIMEOUT_MS)
  const sentAuth = buildAuth({ shaped: own, path: [...path, 'auth'] }, ...auth)
  const following = buildFollowing(url, target, redirects)
  // Of a link no more is known before it is sent than where the suite is at home.
  const resolved = resolveUrlTemplate(following?.link === undefined ? url : '/', target)
  if (!resolved.ok) throw new Error(resolved.message)
  const sent: Record<string, string> = {}
  const { sent: sentBody, contentType } = buildBody({ json, body, form, multipart })
  if (contentType !== undefined) sent['content-type'] = contentType
  for (const [name, value] of Object.entries(headers)) sent[name.toLowerCase()] = oneField(name, value)
  return {
    method,
    url: resolved.value,
    headers: sent,
    ...(sentAuth === undefined ? {} : { auth: sentAuth }),
    ...sentBody,
    timeoutMs: total,
    phases: typeof timeout === 'number' ? undefined : buildPhases(timeout, total),
    driver: driverName(request),
    ...streamLimits(request),
    pipelining,
    warmConnections,
    ...(hosts === undefined ? {} : { hosts }),
    ...(following === undefined ? {} : { following }),
    ...connection,
  }
}

/** Several values as one field, which means the same (RFC 9110, section 5.3); cookies have their own sign between them. */
function oneField(name: string, value: string | readonly string[]): string {
  return typeof value === 'string' ? value : value.join(name.toLowerCase() === 'cookie' ? '; ' : ', ')
}

function buildPhases({ connect, tls, firstByte }: WrittenTimeouts, total: number): PhaseTimeouts {
  return { connectMs: connect ?? total, tlsMs: tls ?? total, firstByteMs: firstByte ?? total }
}
