/** Whether a message is the one that a step waits for. */

import { Answer, partReader } from '../../../../suite/answers/answer.ts'
import { PatternCost } from '../../../../suite/answers/pattern.ts'
import { compileTest } from '../../../../suite/answers/test-value.ts'
import type { Receiving } from '../../language/receive.ts'

/** @param compared of the execution, filled in */
export type Fits = (message: Uint8Array, compared: Receiving['compared']) => boolean

const NO_HEADERS: readonly string[] = []

/** What is too long to be searched does not fit. */
export function compileFits(tests: Receiving['tests']): Fits {
  if (tests.length === 0) return () => true
  const checks = tests.map(({ part, test }) => ({
    read: partReader(part),
    // What is filled in already is a value, and not read as a template once more.
    holds: compileTest('text' in test && test.kind !== 'matches' ? { ...test, text: '{{compared}}' } : test),
  }))
  return (body, compared) => {
    const answer = new Answer({ status: 0, headers: NO_HEADERS, body }, 0)
    try {
      return checks.every(({ read, holds }, index) => holds(read(answer), { get: () => compared[index] }))
    } catch (thrown) {
      if (thrown instanceof PatternCost) return false
      throw thrown
    }
  }
}
