/** The `http` task as load threads fire it. */

import { referencesIn } from '../../../suite/templates/template.ts'
import { resolveCredentials } from '../../common/firing/connecting/request-credentials.ts'
import type { TaskFiring } from '../../firing.ts'
import { HttpTask } from './http-task.ts'
import { rehearseDrivers } from './load-driver.ts'
import { type HttpRequestParameters, prepareRequest, valuesOfNode } from './request/prepared-request.ts'

export const firing = {
  executor: 'async',
  takesSteps: true,
  create: (given, context) => new HttpTask(given as unknown as HttpRequestParameters, context),
  async tryCredentials(given, node, source) {
    const parameters = given as unknown as HttpRequestParameters
    const credentials = await resolveCredentials(parameters, source, () => {})
    await Promise.all([...referencesIn(parameters)].map((reference) => source.resolve(reference)))
    // Whether headers can carry the values; what has templates is looked at when they are filled in. Files come with the run.
    const body = typeof parameters.body === 'string' ? parameters.body : undefined
    prepareRequest({ ...parameters, url: 'http://target.invalid/', body }, valuesOfNode(node), credentials)
    await (await import('./negotiating/try-negotiation.ts')).tryNegotiation(parameters, source)
  },
  rehearse: rehearseDrivers,
} satisfies TaskFiring
