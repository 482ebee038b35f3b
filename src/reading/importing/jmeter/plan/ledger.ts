/** What became of each element. One may hold for many samplers, so all are counted at the end, and each once. */

import type { Remarks } from '../../common/remarks.ts'
import { descendants, type Element, isOnlooker } from './elements.ts'

/** They hold others, or settings of others, and are parts only where something is to be said of them. */
const FRAMES = /^(GenericController|RecordingController|TestFragmentController)$/

export class Ledger {
  readonly #remarks: Remarks
  readonly #doubts = new Map<Element, Set<string>>()
  readonly #dropped = new Map<Element, string>()

  constructor(remarks: Remarks) {
    this.#remarks = remarks
  }

  /** It is in the suite, at this place; with doubts, not quite as it was. */
  took(element: Element, at: object, doubts: Iterable<string> = []): void {
    const told = this.#doubts.get(element) ?? new Set()
    this.#doubts.set(element, told)
    for (const doubt of doubts) {
      if (!told.has(doubt)) this.#remarks.comment(at, doubt)
      told.add(doubt)
    }
  }

  drop(element: Element, why: string): void {
    this.#dropped.set(element, why)
  }

  /** Tells of every element that is enabled, also of those that nothing has asked for. */
  close(plan: Element): void {
    const idle = plan.children.filter((one) => one.kind === 'TestFragmentController' || isOnlooker(one))
    const unasked = new Set(idle.flatMap(descendants))
    for (const element of new Set([...descendants(plan), ...this.#doubts.keys(), ...this.#dropped.keys()])) {
      const doubts = this.#doubts.get(element)
      const why = this.#dropped.get(element)
      if (why === undefined && doubts !== undefined) {
        if (doubts.size > 0) this.#remarks.changed++
        else if (!FRAMES.test(element.kind)) this.#remarks.carried()
      } else if (why !== undefined || !(isOnlooker(element) || FRAMES.test(element.kind) || unasked.has(element))) {
        this.#remarks.leftOut(`line ${element.line}`, `${element.kind}: ${why ?? reasonFor(element.kind)}`)
      }
    }
  }
}

const REASONS: readonly (readonly [RegExp, string])[] = [
  [/JSR223|BeanShell|BSF/, 'code is not carried over; write it as a script (docs/scripts.md)'],
  [/JDBC/, 'only HTTP is carried over; write an `sql` step (docs/protocols.md)'],
  [/^(?!HTTPSampler).*Sampler/, 'only HTTP is carried over; see docs/protocols.md and docs/tasks.md'],
  [/^CacheManager$/, 'nothing is cached here: every request is sent, also those that JMeter would have spared'],
  [/^(Cookie|Auth)Manager$/, 'it holds for no request: of several, JMeter takes only the outermost'],
  [/^TestAction$/, 'there is no such action here: loops and threads that it could end are taken once'],
  [/^IncludeController$/, 'import the plan that it names, and copy its steps'],
]

function reasonFor(kind: string): string {
  const known = REASONS.find(([pattern]) => pattern.test(kind))
  return known?.[1] ?? 'there is nothing like it here, or it holds for no request that is carried over'
}
