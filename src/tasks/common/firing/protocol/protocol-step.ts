/** A protocol set up as the step of a suite. What it throws or never answers is a failure, never that of its thread. */

import { messageOf } from '../../../../base/errors.ts'
import { Keeper } from '../../../../credentials/keeper.ts'
import { formatDuration } from '../../../../suite/notation/units.ts'
import type { FiringContext, FiringInstance } from '../../../firing.ts'
import type { Lane, LaneSink, StepPort } from '../../../lane.ts'
import type { TaskExecution, TaskParameters, TypedInstance } from '../../../sdk.ts'
import type { Endpoint } from '../../language/endpoint-spec.ts'
import { type Ending, endingOf, failed } from '../ending.ts'
import type { Execution } from '../execution.ts'
import { StepLane } from '../step-lane.ts'
import { Surroundings } from '../surroundings.ts'
import { connectionFailure } from './failures.ts'
import { FilledParameters } from './filled-parameters.ts'
import type { Protocol, ProtocolContext } from './protocol.ts'

export class ProtocolStep<Parameters extends Endpoint> implements FiringInstance {
  readonly #name: string
  readonly #protocol: Protocol<Parameters>
  readonly #context: ProtocolContext
  readonly #surroundings: Surroundings
  readonly #parameters: FilledParameters
  readonly #instance: TypedInstance<Parameters>
  readonly #timeoutMs: number
  readonly #redact = (text: string): string => this.#context.credentials.redact(text)

  constructor(name: string, protocol: Protocol<Parameters>, written: Parameters, context: FiringContext) {
    this.#name = name
    this.#protocol = protocol
    this.#timeoutMs = written.timeoutMs
    this.#surroundings = new Surroundings(name, context.scope)
    const { credentials = new Keeper(context.log) } = context
    this.#context = { ...context, credentials, ...this.#surroundings.offers() }
    this.#parameters = new FilledParameters(written as unknown as TaskParameters, context.values, protocol.isLiteral)
    const { fixed, varying } = this.#parameters
    this.#instance = protocol.create(fixed as unknown as Parameters, this.#context, new Set(varying.keys()))
  }

  async setup(): Promise<void> {
    await this.#instance.setup?.()
  }

  openLane(sink: LaneSink, port?: StepPort): Lane {
    const parameters = this.#parameters
    return new StepLane(
      {
        name: this.#name,
        context: this.#context,
        fixed: parameters.fixed,
        fill: parameters.varying.size > 0 ? (values) => parameters.fill(values) : undefined,
        limit: { ms: this.#timeoutMs, late: (execution) => this.#late(execution) },
        shown: (filled) => this.#protocol.shown(filled as unknown as Parameters),
        execute: (execution) => this.#execute(execution),
        unreadable: (thrown) => failed('body_too_large', messageOf(thrown)),
        warm: async (executions) => {
          try {
            await this.#instance.warm?.(executions)
          } catch {
            // A target that is not there shows in the results.
          }
        },
      },
      sink,
      port,
    )
  }

  /** Never throws. */
  #execute(execution: Execution): void {
    const answered = (result: unknown): void => {
      if (!execution.isOver) execution.end(endingOf(result, '', this.#redact))
    }
    const threw = (thrown: unknown): void => answered(connectionFailure(thrown))
    let result: unknown
    try {
      result = this.#instance.execute(execution as unknown as TaskExecution<Parameters>)
    } catch (thrown) {
      return threw(thrown)
    }
    if (result instanceof Promise) result.then(answered, threw)
    else answered(result)
  }

  #late({ isUnconnected, parameters }: Execution): Ending {
    const within = `within ${formatDuration(this.#timeoutMs)}`
    if (isUnconnected) return failed('connect_timeout', `NOT_READY ${within}`)
    return failed(
      'timeout',
      `${this.#protocol.whenLate?.(parameters as unknown as Parameters) ?? 'no result'} ${within}`,
    )
  }

  async cleanup(): Promise<void> {
    try {
      await this.#instance.cleanup?.()
    } finally {
      await this.#surroundings.leave()
    }
  }
}
