/** The events of a step, as its answer: the first, and as many of the latest as an answer has room for. */

import { parseExactJson } from '../../../suite/notation/exact-json.ts'

const MOST_EVENTS = 1000
const MOST_CHARACTERS = 256 * 1024

export interface StreamEvent {
  /** The last that the stream has given, with this event or before it. */
  readonly id: string
  readonly event: string
  readonly data: string
}

export class EventLog {
  #first: StreamEvent | undefined
  readonly #latest: StreamEvent[] = []
  #characters = 0

  add(event: StreamEvent): void {
    const latest = this.#latest
    this.#first ??= event
    latest.push(event)
    this.#characters += sizeOf(event)
    while (latest.length > MOST_EVENTS || (this.#characters > MOST_CHARACTERS && latest.length > 1)) {
      this.#characters -= sizeOf(latest.shift()!)
    }
  }

  answer(count: number, lastId: string): unknown {
    const events = this.#latest.map(decoded)
    return { count, lastId, first: this.#first ? decoded(this.#first) : null, last: events.at(-1) ?? null, events }
  }
}

function sizeOf({ id, event, data }: StreamEvent): number {
  return id.length + event.length + data.length
}

/** Data that is a map or a list in JSON is one in the answer, so that paths lead into it. */
function decoded(event: StreamEvent): unknown {
  try {
    return /^\s*[[{]/.test(event.data) ? { ...event, data: parseExactJson(event.data) } : event
  } catch {
    return event
  }
}
