/**
 * What is sent to the targets of a suite before it runs: some of the suite's own requests that ask for something and
 * change nothing (GET, HEAD, OPTIONS), and where there are none that can stand for themselves, a HEAD of `/`. Never what
 * may change something there.
 */

import type { Auth } from '../../../suite/contents/auth-spec.ts'
import type { FiredTask } from '../../../suite/steps/fired-tasks.ts'
import { slotsOf } from '../../../suite/templates/template.ts'
import { type HttpParameters, originOf, socketUrl, versionOf } from '../language/http-parameters.ts'
import type { ProbeRequest, ProbeTarget, Way } from './observed.ts'

/** Different requests that are sent to one target. */
const MOST_REQUESTS = 4

const SAFE_METHODS = ['GET', 'HEAD', 'OPTIONS']

/** One for each origin and way to connect to it. */
export function planProbes(all: readonly FiredTask[]): ProbeTarget[] {
  const groups = new Map<string, { readonly origin: string; readonly tasks: FiredTask[] }>()
  for (const fired of all) {
    const parameters = parametersOf(fired)
    const url = originOf(parameters.url)
    if (url === undefined) continue
    const { auth, tls, proxy, socket } = parameters
    const origin = socket === undefined ? url : socketUrl(socket)
    const key = JSON.stringify([
      url,
      hostOf(parameters),
      auth?.mtls ?? null,
      tls,
      proxy,
      socket,
      versionOf(parameters.driver),
    ])
    const group = groups.get(key)
    if (group === undefined) groups.set(key, { origin, tasks: [fired] })
    else group.tasks.push(fired)
  }
  return [...groups.values()].map(({ origin, tasks }) => targetOf(origin, tasks))
}

function parametersOf({ task }: FiredTask): HttpParameters {
  return task.parameters as unknown as HttpParameters
}

function targetOf(origin: string, tasks: readonly FiredTask[]): ProbeTarget {
  const requests = new Map<string, ProbeRequest>()
  for (const fired of tasks) {
    const { path, isFirst, expectsStatus } = fired
    const parameters = parametersOf(fired)
    if (!isFirst || !SAFE_METHODS.includes(parameters.method) || hasTemplates(parameters)) continue
    const key = JSON.stringify([parameters.method, parameters.url, parameters.headers, parameters.auth])
    if (!requests.has(key)) requests.set(key, { path, parameters, own: !expectsStatus })
  }
  const first = tasks[0] as FiredTask
  const { proxy, socket, tls } = parametersOf(first)
  const way: Way = {
    ...(proxy === undefined ? {} : { proxy: proxy?.url ?? null }),
    ...(socket === undefined ? {} : { socket }),
    ...(tls?.insecure === true && { insecure: true }),
  }
  const chosen = [...requests.values()].slice(0, MOST_REQUESTS)
  return { origin, way, path: first.path, requests: chosen.length > 0 ? chosen : [headOfRoot(first)] }
}

/** Without any credential but the certificate that a connection needs. */
function headOfRoot(first: FiredTask): ProbeRequest {
  const parameters = parametersOf(first)
  const { auth, body: _, ...rest } = parameters
  const host = hostOf(parameters)
  const connecting: Auth | undefined = auth === undefined || auth.mtls === null ? undefined : { ...auth, sent: null }
  return {
    path: first.path,
    own: false,
    parameters: {
      ...rest,
      method: 'HEAD',
      url: `${originOf(parameters.url)}/`,
      headers: host === undefined ? {} : { host },
      body: undefined,
      ...(connecting === undefined ? {} : { auth: connecting }),
    },
  }
}

function hostOf({ headers }: HttpParameters): string | undefined {
  return Object.entries(headers).find(([name]) => name.toLowerCase() === 'host')?.[1]
}

/** Whether something is to be filled in that is not known before the run; the name of the node is. */
function hasTemplates({ url, headers, following }: HttpParameters): boolean {
  return [following?.link?.url ?? url, ...Object.values(headers)].some((text) =>
    slotsOf(text).some(({ name }) => name !== 'node'),
  )
}
