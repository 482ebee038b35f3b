/**
 * Sends the requests that code makes, each by a lane of the driver for its place and method, and follows their redirects.
 * The lanes to one place share their connections.
 */

import type { RawAnswer } from '../../../../suite/answers/answer.ts'
import { isRedirect } from '../../../../suite/answers/redirects.ts'
import { type CalledAnswer, type CallLane, type CallPort, NO_TARGET } from '../../../calls.ts'
import { statusKind } from '../../../common/firing/connecting/error-kind.ts'
import { type Lane, type LaneSink, Outcome, type StepPort } from '../../../lane.ts'
import { type NotFollowed, nextRequest } from '../following/next-request.ts'
import { preparedFor, type WholeRequest } from '../following/whole-request.ts'
import { BODY_ENCODING, BODY_TOO_LARGE } from '../request/answer-body.ts'
import { calledOrigin } from '../request/called-origin.ts'
import type { HttpDriver } from '../request/driver.ts'
import type { HttpRequestParameters, PreparedRequest } from '../request/prepared-request.ts'
import { sharingKey } from '../request/shared-connections.ts'
import { CallMaker, HttpCall } from './call-maker.ts'

/** Pairs of host and method that the code of a scenario may send to on one thread. */
const MOST_LANES = 1000
/** Calls with less time than this are sent by lanes that look at the time as those do that allow {@link HASTY_MS}. */
const SHORT_MS = 400
const HASTY_MS = 40

export interface HttpCallOptions {
  /** The task's own request: to the target, with its credentials. It is never sent. */
  readonly own: PreparedRequest
  readonly parameters: HttpRequestParameters
  readonly driver: HttpDriver
  readonly scope: object
  readonly warn: (origin: string, message: string) => void
}

/** What is known of a ticket. */
interface Course {
  call: HttpCall
  index: number
  user: number
  /** It has been led on, and is not sent there yet. */
  waits: boolean
  /** Those that may keep a connection for it. */
  readonly lanes: Lane[]
}

export class HttpCallLane implements CallLane {
  readonly #options: HttpCallOptions
  readonly #sink: LaneSink
  readonly #port: CallPort
  readonly #maker: CallMaker
  readonly #keyHeader: string | null
  readonly #lanes = new Map<string, Lane>()
  readonly #courses: Course[] = []

  constructor(options: HttpCallOptions, sink: LaneSink, port: CallPort) {
    const { auth, url } = options.parameters
    const key = auth?.sent?.scheme === 'apiKey' ? auth.sent : undefined
    this.#options = options
    this.#sink = sink
    this.#port = port
    this.#maker = new CallMaker(options.own, url, key?.in === 'query')
    this.#keyHeader = key?.in === 'header' ? key.name : null
  }

  prepare(method: unknown, url: unknown, options: unknown): HttpCall {
    return this.#maker.make(method, url, options)
  }

  warm(executions: number, share: number): unknown {
    if (this.#options.parameters.url === NO_TARGET) return undefined
    const lane = this.#laneOf(this.prepare('GET', '/', undefined))
    return 'kind' in lane ? undefined : lane.warm?.(executions, share)
  }

  fire(ticket: number, index: number, user: number): void {
    const call = this.#port.valuesOf(ticket) as HttpCall
    this.#courses[ticket] ??= { call, index, user, waits: false, lanes: [] }
    const course = this.#courses[ticket]
    course.call = call
    course.index = index
    course.user = user
    this.goOn(ticket)
  }

  goOn(ticket: number): void {
    const course = this.#courses[ticket]!
    const { call, lanes } = course
    course.waits = false
    if (call.lane === undefined) {
      const found = this.#laneOf(call)
      if ('kind' in found) return this.#refuse(ticket, found)
      call.lane = found
    }
    if (!lanes.includes(call.lane)) lanes.push(call.lane)
    call.lane.fire(ticket, course.index, course.user)
  }

  #refuse(ticket: number, { kind, cause }: NotFollowed): void {
    const outcome = new Outcome().begin(kind)
    outcome.cause = cause
    outcome.left = false
    this.#sink.settled(ticket, outcome)
  }

  #laneOf({ given, handling, isUnreadable }: HttpCall): Lane | NotFollowed {
    if (isUnreadable) return { kind: 'unreadable_blob', cause: null }
    const { method, origin, host, isTrusted } = given
    const isShort = handling.timeoutMs < SHORT_MS
    const key = `${method} ${origin} ${isTrusted} ${isShort} ${host}`
    const known = this.#lanes.get(key)
    if (known !== undefined) return known
    // Whatever host a URL has, requests over a socket go there.
    if (this.#options.own.socket === undefined && !this.#port.allows(origin)) {
      return { kind: 'not_allowed', cause: `NOT_ALLOWED ${origin}` }
    }
    if (this.#lanes.size >= MOST_LANES) return { kind: 'too_many_hosts', cause: null }
    const lane = this.#open(given, isShort)
    this.#lanes.set(key, lane)
    return lane
  }

  #open(way: WholeRequest, isShort: boolean): Lane {
    const { own, parameters, driver, scope, warn } = this.#options
    const { auth: _, ...anonymous } = parameters
    const port = this.#port
    const phases = { ...own.phases, firstByteMs: Number.POSITIVE_INFINITY }
    const request = { ...preparedFor(own, way), phases, timeoutMs: isShort ? HASTY_MS : own.timeoutMs }
    const step: StepPort = {
      wantsHeaders: true,
      wantsBody: true,
      hasCookies: port.hasCookies,
      ...(port.onlooker === undefined ? {} : { onlooker: port.onlooker }),
      valuesOf: (ticket) => {
        // By this an onlooker knows whose request comes next.
        if (port.onlooker !== undefined) port.valuesOf(ticket)
        return this.#courses[ticket]!.call
      },
      cookiesOf: (ticket, site) => port.cookiesOf(ticket, site),
      answered: (ticket, url, answer, kind) => this.#answered(ticket, url, answer, kind),
    }
    const sink: LaneSink = { settled: (ticket, outcome) => this.#settled(ticket, outcome) }
    return driver.open(request, sink, {
      step,
      warn: (message) => warn(way.origin, message),
      sharing: { scope, key: sharingKey(request, way.isTrusted ? parameters : anonymous) },
      timeoutOf: (ticket) => this.#courses[ticket]!.call.handling.timeoutMs,
    })
  }

  #answered(ticket: number, url: string, raw: RawAnswer, kind: string | null): string | null {
    const course = this.#courses[ticket]!
    const { given, handling } = course.call
    const { status, headers, site = url } = raw
    // The driver uses its memory for the next one.
    const kept = { status, headers, site, body: copyOf(raw.body) }
    // No failure as long as the code does not ask for the body.
    const answer: CalledAnswer = kind === BODY_TOO_LARGE || kind === BODY_ENCODING ? { ...kept, unread: kind } : kept
    if (handling.redirects === null || !isRedirect(status)) {
      return this.#port.answered(ticket, url, answer, kindOf(status, handling.isGood?.(status)))
    }
    const next = handling.redirects === 0 ? { kind: 'too_many_redirects' } : this.#next(given, raw)
    if ('kind' in next) return this.#port.answered(ticket, url, answer, next.kind)
    course.call = new HttpCall(next, { ...handling, redirects: handling.redirects - 1 })
    course.waits = true
    this.#port.passed?.(ticket, url, answer)
    return null
  }

  /** Whether it may go there is asked when it is sent. */
  #next(sent: WholeRequest, { status, headers }: RawAnswer): WholeRequest | NotFollowed {
    const location = headers.find((_, at) => at % 2 === 1 && headers[at - 1]!.toLowerCase() === 'location')
    const origins = { has: (origin: string) => origin !== calledOrigin(sent.origin, sent.host) }
    return nextRequest(sent, status, location, { origins, keyHeader: this.#keyHeader })!
  }

  #settled(ticket: number, outcome: Readonly<Outcome>): void {
    if (!this.#courses[ticket]!.waits) this.#sink.settled(ticket, outcome)
    else if (this.#sink.goesOn === undefined) this.goOn(ticket)
    else this.#sink.goesOn(ticket, outcome)
  }

  over(ticket: number): void {
    const lanes = this.#courses[ticket]?.lanes ?? []
    while (lanes.length > 0) lanes.pop()!.over?.(ticket)
  }

  cut(ticket: number, kind: string): void {
    const course = this.#courses[ticket]
    if (course?.waits !== true) return course?.call.lane?.cut(ticket, kind)
    course.waits = false
    this.#refuse(ticket, { kind, cause: null })
  }

  async close(): Promise<void> {
    await Promise.all([...this.#lanes.values()].map((lane) => lane.close()))
    this.#courses.length = 0
    this.#maker.forget()
  }
}

/** Small ones come out of the pool of Node.js; `Buffer.from` takes longer to find out what it is given. */
function copyOf(octets: Uint8Array): Uint8Array {
  const copy = Buffer.allocUnsafe(octets.length)
  copy.set(octets)
  return copy
}

/** @param isGood undefined where the code has not said which statuses are */
function kindOf(status: number, isGood: boolean | undefined): string | null {
  if (isGood === undefined) return statusKind(status)
  return isGood ? null : (statusKind(status) ?? 'unexpected_status')
}
