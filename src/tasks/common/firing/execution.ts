/** One execution, as its task sees it. It ends once; the abort signal exists only for tasks that ask for it. */

import { MEASURE_UNITS } from '../../../suite/contents/measure-units.ts'
import type { Caller } from '../../firing.ts'
import type { MetricUnit, TaskIteration, TaskParameters } from '../../sdk.ts'
import type { Ending } from './ending.ts'

export class Execution implements TaskIteration {
  readonly index: number
  readonly user: number
  readonly parameters: TaskParameters
  readonly #caller: Caller
  #done: ((ending: Ending) => void) | undefined
  #controller: AbortController | undefined
  #isAborted = false
  #timer: NodeJS.Timeout | undefined

  constructor(parameters: TaskParameters, caller: Caller, done: (ending: Ending) => void) {
    this.index = caller.index
    this.user = caller.user
    this.parameters = parameters
    this.#caller = caller
    this.#done = done
  }

  get signal(): AbortSignal {
    this.#controller ??= new AbortController()
    if (this.#isAborted) this.#controller.abort()
    return this.#controller.signal
  }

  get isOver(): boolean {
    return this.#done === undefined
  }

  readonly measure = (name: string, value: number, unit?: MetricUnit): void => {
    if (typeof name !== 'string' || name === '' || typeof value !== 'number') {
      throw new TypeError('measure takes a name and a number')
    }
    if (unit !== undefined && !MEASURE_UNITS.includes(unit)) {
      throw new TypeError(`measure knows no unit ${unit}, only ${MEASURE_UNITS.join(' ')}`)
    }
    // Afterwards its ticket may be another's.
    if (!this.isOver) this.#caller.measured(name, unit ?? null, value)
  }

  limit(ms: number, late: () => Ending): void {
    if (!this.isOver) this.#timer = setTimeout(() => this.abort(late()), ms)
  }

  /** @param ending left out where nobody is to be told */
  end(ending?: Ending): void {
    const done = this.#done
    this.#done = undefined
    clearTimeout(this.#timer)
    if (ending !== undefined) done?.(ending)
  }

  /** Ends it before its task has. */
  abort(ending?: Ending): void {
    if (this.isOver) return
    this.#isAborted = true
    this.#controller?.abort()
    this.end(ending)
  }
}
