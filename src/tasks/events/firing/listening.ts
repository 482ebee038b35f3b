/** The events of one execution, over all of its connections: counted, timed, and held against what it waits for. */

import { StringDecoder } from 'node:string_decoder'
import type { createParser, EventSourceMessage } from 'eventsource-parser'
import { Failure } from '../../common/firing/protocol/failures.ts'
import type { Fits } from '../../common/firing/web/fitting.ts'
import type { TaskExecution } from '../../sdk.ts'
import type { EventsParameters } from '../language/parameters.ts'
import { EventLog } from './event-log.ts'

/** Of a line, and of the data of an event. */
const MOST_CHARACTERS = 1024 * 1024
/** Until the server names another time. */
const USUAL_RETRY_MS = 1000

export type CreateParser = typeof createParser

export class Listening {
  lastId: string
  retryMs = USUAL_RETRY_MS
  /** Events that have come. */
  count = 0
  readonly #execution: Pick<TaskExecution<EventsParameters>, 'parameters' | 'wantsData' | 'measure'>
  readonly #fits: Fits
  readonly #log: EventLog | undefined
  #fitting = 0
  /** Of the send, and then of the latest event. */
  #lastAt: number | undefined
  #now = 0

  constructor(execution: Pick<TaskExecution<EventsParameters>, 'parameters' | 'wantsData' | 'measure'>, fits: Fits) {
    this.#execution = execution
    this.#fits = fits
    this.#log = execution.wantsData ? new EventLog() : undefined
    this.lastId = execution.parameters.lastEventId
  }

  /** Whether all events have come that it waits for. */
  get isDone(): boolean {
    return this.#fitting > 0 && this.#fitting === this.#execution.parameters.count
  }

  get answer(): unknown {
    return this.#log?.answer(this.count, this.lastId)
  }

  /**
   * A request is sent. Each stream has a parser of its own: what a broken one had begun is no event.
   *
   * @returns what takes the octets of its body, and throws a Failure for too many in one event
   */
  begin(create: CreateParser): (octets: Buffer) => void {
    this.#lastAt ??= performance.now()
    const decoder = new StringDecoder()
    let isTooLarge = false
    const parser = create({
      maxBufferSize: MOST_CHARACTERS,
      onEvent: (event) => this.#take(event),
      onId: (id) => {
        if (!this.isDone) this.lastId = id
      },
      onRetry: (ms) => {
        this.retryMs = ms
      },
      // Fields that are not known are passed over, as the standard says.
      onError: ({ type }) => {
        isTooLarge ||= type === 'max-buffer-size-exceeded'
      },
    })
    return (octets) => {
      this.#now = performance.now()
      parser.feed(decoder.write(octets))
      if (isTooLarge && !this.isDone) throw new Failure('body_too_large', 'SSE_TOO_LARGE')
    }
  }

  #take({ event = 'message', data }: EventSourceMessage): void {
    if (this.isDone) return
    const { parameters, measure } = this.#execution
    measure(this.count++ === 0 ? 'time_to_first_event' : 'time_between_events', this.#now - this.#lastAt!, 'ms')
    this.#lastAt = this.#now
    this.#log?.add({ id: this.lastId, event, data })
    if ((parameters.event ?? event) !== event) return
    if (parameters.tests.length === 0 || this.#fits(Buffer.from(data), parameters.compared)) this.#fitting++
  }
}
