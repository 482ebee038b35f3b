/** Records what one thread does for one scenario and step in the window that is open, and hands the window over at its end. */

import type { RunMs } from '../../../base/clock.ts'
import { LIMITS } from '../../../base/limits.ts'
import { CodeNames, keptName, OTHER_NAME } from '../../../metrics/windows/code-names.ts'
import { CAUSE_LENGTH, sendable } from '../../../metrics/windows/failure-texts.ts'
import { Histogram } from '../../../metrics/windows/histogram.ts'
import { MeasuredRecorder } from '../../../metrics/windows/measured-recorder.ts'
import { NamedRecorder } from '../../../metrics/windows/named-recorder.ts'
import {
  addError,
  type Counts,
  EMPTY_HISTOGRAM,
  type Fault,
  PARTS,
  type Window,
  windowKey,
  ZERO_COUNTS,
} from '../../../metrics/windows/window.ts'
import type { MeasureUnit } from '../../../suite/contents/measure-units.ts'
import { NO_STATUS, type Outcome, type PartTimes } from '../../../tasks/lane.ts'

type Mutable<T> = { -readonly [K in keyof T]: T[K] }

const MICROS = 1000

export class WindowRecorder {
  readonly #identity: Pick<Window, 'scenario' | 'step' | 'name'>
  readonly #names: CodeNames | undefined
  /** The same for all windows: others in their place would have V8 compile anew all that counts. */
  readonly #counts: Mutable<Counts> = { ...ZERO_COUNTS }
  readonly #warmup: Mutable<Counts> = { ...ZERO_COUNTS }
  #errors = new Map<string, number>()
  #causes = new Map<string, number>()
  /** Created at first use: 100 scenarios that take turns should not hold 300 histograms from the start. */
  #histograms: { latency: Histogram; serviceTime: Histogram; lateness: Histogram } | undefined
  #failures: { readonly latency: Histogram; readonly serviceTime: Histogram } | undefined
  /** Of the parts of requests that a connection was opened for. */
  #parts: Histogram[] | undefined
  /** Passed and failed in turns, by expectation; empty where nothing was checked. */
  #checks: number[] = []
  /** Created with the first value that the suite measures itself. */
  #measured: MeasuredRecorder | undefined
  /** Created with the first check or value that code names. */
  #named: NamedRecorder | undefined
  /** Most answers have the status of the one before. These are counted here, and noted when another comes. */
  #status = NO_STATUS
  #sameStatus = 0
  #statuses = new Map<number, number>()
  #retries = 0
  #bytesSent = 0
  #bytesReceived = 0
  #firstAt: RunMs = -1
  #lastAt: RunMs = -1
  #touched = false

  /**
   * @param step the number of steps for iterations as a whole
   * @param name of a call of the step's code, as {@link CodeNames.step} has it
   * @param names those of the scenario, which all its recorders share
   */
  constructor(scenario: number, step = 0, name = OTHER_NAME, names?: CodeNames) {
    const kept = keptName(name)
    this.#identity = kept === OTHER_NAME ? { scenario, step } : { scenario, step, name: kept }
    this.#names = names
  }

  /** An arrival that will be sent or dropped. */
  scheduled(warmup: boolean): void {
    this.#touched = true
    ;(warmup ? this.#warmup : this.#counts).scheduled++
  }

  dropped(warmup: boolean): void {
    ;(warmup ? this.#warmup : this.#counts).dropped++
  }

  /** A scheduled arrival that was accepted for execution. */
  sent(warmup: boolean): void {
    ;(warmup ? this.#warmup : this.#counts).sent++
  }

  /**
   * Its execution began.
   *
   * @param at run time
   * @param lateMs after the planned start
   */
  started(warmup: boolean, at: RunMs, lateMs: number): void {
    if (this.#firstAt < 0) this.#firstAt = Math.max(0, at)
    this.#lastAt = Math.max(this.#lastAt, at, 0)
    if (warmup) return
    this.#histogramsOpen().lateness.record(lateMs * MICROS)
  }

  /** One of those that were sent repeats its step. */
  retried(warmup: boolean): void {
    if (!warmup) this.#retries++
  }

  settled(warmup: boolean, latencyMs: number, serviceMs: number, outcome: Readonly<Outcome>): void {
    const { kind } = outcome
    this.#touched = true
    const counts = warmup ? this.#warmup : this.#counts
    if (kind === null) counts.succeeded++
    else counts.failed++
    if (!outcome.left) counts.unsent++
    if (warmup) return
    if (kind !== null) this.#fail(kind, outcome.cause)
    if (outcome.left) {
      const latency = (latencyMs - outcome.heldMs) * MICROS
      const service = (serviceMs - outcome.heldMs - outcome.waitedMs) * MICROS
      const histograms = this.#histogramsOpen()
      histograms.latency.record(latency)
      histograms.serviceTime.record(service)
      if (kind !== null) this.#timeFailure(latency, service)
    }
    if (outcome.times !== null) this.#recordParts(outcome.times)
    if (outcome.status !== this.#status) this.#noteStatus(outcome.status)
    this.#sameStatus++
    this.#bytesSent += outcome.bytesSent
    this.#bytesReceived += outcome.bytesReceived
  }

  #recordParts(times: PartTimes): void {
    this.#parts ??= PARTS.map(() => Histogram.forSecond())
    for (const [index, part] of PARTS.entries()) {
      if (!Number.isNaN(times[part])) this.#parts[index]!.record(times[part] * MICROS)
    }
  }

  #timeFailure(latency: number, service: number): void {
    this.#failures ??= { latency: Histogram.forSecond(), serviceTime: Histogram.forSecond() }
    this.#failures.latency.record(latency)
    this.#failures.serviceTime.record(service)
  }

  #fail(kind: string, cause: string | null): void {
    addError(this.#errors, kind, 1)
    if (cause !== null) addError(this.#causes, `${kind} ${cause}`.slice(0, CAUSE_LENGTH), 1)
  }

  /** Another status begins. */
  #noteStatus(next: number): void {
    const before = this.#status
    if (before !== NO_STATUS) this.#statuses.set(before, (this.#statuses.get(before) ?? 0) + this.#sameStatus)
    this.#status = next
    this.#sameStatus = 0
  }

  /** An expectation of an answer, by its index, held or did not. */
  checked(warmup: boolean, index: number, held: boolean): void {
    if (warmup) return
    this.#touched = true
    const checks = this.#checks
    while (checks.length <= 2 * index + 1) checks.push(0)
    checks[2 * index + (held ? 0 : 1)]!++
  }

  /** A value that the suite measures itself; see {@link MeasuredRecorder.record}. */
  measured(warmup: boolean, index: number, amount: number | Fault): void {
    if (warmup) return
    this.#touched = true
    this.#measured ??= new MeasuredRecorder()
    this.#measured.record(index, amount)
  }

  /** A check that code names, with any text, held or did not. */
  checkedAs(warmup: boolean, name: string, held: boolean): void {
    if (!warmup) this.#namedOpen().checked(name, held)
  }

  /** A value of a metric that code names. @param value in its unit; what histograms cannot hold is counted as a fault */
  measuredAs(warmup: boolean, name: string, unit: MeasureUnit | null, value: number): void {
    if (!warmup) this.#namedOpen().measured(name, unit, value)
  }

  #namedOpen(): NamedRecorder {
    this.#touched = true
    this.#named ??= new NamedRecorder(this.#names ?? new CodeNames(), windowKey(this.#identity))
    return this.#named
  }

  #histogramsOpen(): { latency: Histogram; serviceTime: Histogram; lateness: Histogram } {
    this.#histograms ??= {
      latency: Histogram.forSecond(),
      serviceTime: Histogram.forSecond(),
      lateness: Histogram.forSecond(),
    }
    return this.#histograms
  }

  /** Whether something happened since the last window. */
  get touched(): boolean {
    return this.#touched
  }

  /**
   * The window since the last one; null when nothing happened and nothing is in flight.
   *
   * @param inFlight requests in flight now
   */
  take(inFlight: number): Window | null {
    if (!this.#touched && inFlight === 0) return null
    const histograms = this.#histograms
    const measured = this.#measured?.take()
    const window: Window = {
      ...this.#identity,
      counts: { ...this.#counts },
      warmup: { ...this.#warmup },
      errors: sendable(this.#errors, LIMITS.errorKindLength),
      ...(this.#failures === undefined || this.#failures.latency.count === 0
        ? {}
        : {
            failures: { latency: this.#failures.latency.encode(), serviceTime: this.#failures.serviceTime.encode() },
          }),
      ...(this.#parts === undefined || this.#parts[0]!.count === 0
        ? {}
        : { parts: this.#parts.map((histogram) => histogram.encode()) }),
      ...(this.#causes.size === 0 ? {} : { causes: sendable(this.#causes, CAUSE_LENGTH) }),
      ...this.#takeChecks(),
      ...this.#takeStatuses(),
      ...(measured === undefined ? {} : { measured }),
      ...this.#named?.take(),
      ...(this.#retries === 0 ? {} : { retries: this.#retries }),
      latency: histograms?.latency.encode() ?? EMPTY_HISTOGRAM,
      serviceTime: histograms?.serviceTime.encode() ?? EMPTY_HISTOGRAM,
      lateness: histograms?.lateness.encode() ?? EMPTY_HISTOGRAM,
      bytesSent: this.#bytesSent,
      bytesReceived: this.#bytesReceived,
      inFlight,
      firstAt: this.#firstAt,
      lastAt: this.#lastAt,
    }
    this.#reset()
    return window
  }

  #takeChecks(): Pick<Window, 'checks'> {
    const flat = this.#checks
    if (flat.length === 0) return {}
    this.#checks = []
    const checks = Array.from(
      { length: flat.length / 2 },
      (_, index) => [flat[2 * index]!, flat[2 * index + 1]!] as const,
    )
    return { checks }
  }

  #takeStatuses(): Pick<Window, 'statuses'> {
    this.#noteStatus(NO_STATUS)
    if (this.#statuses.size === 0) return {}
    const statuses = Object.fromEntries(this.#statuses)
    this.#statuses.clear()
    return { statuses }
  }

  #reset(): void {
    Object.assign(this.#counts, ZERO_COUNTS)
    Object.assign(this.#warmup, ZERO_COUNTS)
    this.#errors = new Map()
    this.#causes.clear()
    this.#failures?.latency.reset()
    this.#failures?.serviceTime.reset()
    for (const histogram of this.#parts ?? []) histogram.reset()
    this.#histograms?.latency.reset()
    this.#histograms?.serviceTime.reset()
    this.#histograms?.lateness.reset()
    this.#retries = 0
    this.#bytesSent = 0
    this.#bytesReceived = 0
    this.#firstAt = -1
    this.#lastAt = -1
    this.#touched = false
  }
}
