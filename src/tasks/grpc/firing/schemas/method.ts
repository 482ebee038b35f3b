/** The method that a step calls, and whether the step fits it. */

import type { GrpcParameters } from '../../language/grpc-parameters.ts'
import { encodeMessage, Misfit } from './from-json.ts'
import { declaredIn, type Library, mistake, nameOf, type Root, suggestion, type Type } from './library.ts'

export interface Method {
  readonly library: Library
  readonly request: Type
  readonly response: Type
  readonly sendsStream: boolean
  readonly receivesStream: boolean
}

const TWO_WAY_KEYS = ['awaitReply', 'keepOpen']

export function kindOf({ sendsStream, receivesStream }: Method): string {
  if (sendsStream) return receivesStream ? 'a two-way stream' : 'a client stream'
  return receivesStream ? 'a server stream' : 'a unary call'
}

/**
 * @param isDraft whether the messages have templates in them
 * @throws VajraError `TASK_SETUP_FAILED`
 */
export function methodOf(library: Library, root: Root, parameters: GrpcParameters, isDraft: boolean): Method {
  const services = [...declaredIn(root)].filter((one) => one instanceof library.core.Service)
  const service = services.find((one) => nameOf(one) === parameters.service)
  if (service === undefined) {
    throw mistake(`there is no service ${parameters.service}`, suggestion(parameters.service, services.map(nameOf)))
  }
  const found = service.methodsArray.find(({ name }) => name === parameters.method)?.resolve() as
    | (typeof service.methodsArray)[number]
    | undefined
  if (found === undefined) {
    const hint = suggestion(parameters.method, Object.keys(service.methods))
    throw mistake(`${parameters.service} has no method ${parameters.method}`, hint)
  }
  const method = {
    library,
    request: found.resolvedRequestType!,
    response: found.resolvedResponseType!,
    sendsStream: found.requestStream === true,
    receivesStream: found.responseStream === true,
  }
  checkKeys(method, parameters)
  checkMessages(method, parameters, isDraft)
  return method
}

function checkKeys(method: Method, { streamKeys, stop, method: name }: GrpcParameters): void {
  const { sendsStream, receivesStream } = method
  const alien =
    streamKeys.find((key) => !sendsStream || (!receivesStream && TWO_WAY_KEYS.includes(key))) ??
    (stop !== undefined && !receivesStream ? 'stop' : undefined)
  if (alien === undefined) return
  const hint = alien === 'messages' ? 'write one, as `message`' : 'remove it'
  throw mistake(`${name} is ${kindOf(method)}, which \`${alien}\` does not go with`, hint)
}

function checkMessages({ library, request }: Method, parameters: GrpcParameters, isDraft: boolean): void {
  for (const [index, message] of parameters.messages.entries()) {
    try {
      encodeMessage(library, request, message, isDraft)
    } catch (thrown) {
      if (!(thrown instanceof Misfit)) throw thrown
      const key = parameters.streamKeys.includes('messages') ? `messages[${index}]` : 'message'
      throw mistake(`${key} of ${parameters.method}: ${thrown.message}`, thrown.hint)
    }
  }
}
