/** What the keys that look at answers go with: one request, of a task that has answers. They read raw input. */

import type { Problem } from '../../base/errors.ts'
import type { AnswerPart } from '../contents/journey-spec.ts'
import { isMap, type RawMap } from '../notation/raw.ts'
import { formatPath, oneOf, show } from '../notation/show.ts'
import { statusCode } from '../notation/status-codes.ts'
import { ANSWER_KINDS } from './answer-part.ts'
import { readExpectations, STATUS_HINT, statusRange } from './expectations.ts'
import { readExtractions } from './extractions.ts'
import { testsOfUntil } from './tries.ts'

type Path = readonly PropertyKey[]

/** What answers have, beside `duration`, by the tasks that have answers. */
export type AnswersOf = ReadonlyMap<string, readonly AnswerPart['kind'][]>

/**
 * Problems of `extract`, `expect`, `measure`, `until` and `retry` where they stand.
 *
 * @param measured parts that `measure` asks for
 */
export function answerKeyProblems(
  entry: RawMap,
  answers: AnswersOf,
  path: Path,
  measured: readonly AnswerPart[] = [],
): Problem[] {
  const isList = entry.steps !== undefined || entry.mix !== undefined
  const fired = [...answers.keys()].filter((name) => entry[name] !== undefined)
  const asked = {
    extract: () => readExtractions(entry.extract, []).extractions.map(({ part }) => part),
    expect: () => readExpectations(entry.expect, []).expectations.map(({ part }) => part),
    until: () => readExpectations(testsOfUntil(entry.until), []).expectations.map(({ part }) => part),
    measure: () => measured,
  }
  return (['extract', 'expect', 'measure', 'until', 'retry'] as const).flatMap((key) => {
    if (entry[key] === undefined) return []
    if (isList) {
      const message = `${key} goes with a single step, not with a list of them`
      return [
        {
          path: formatPath([...path, key]),
          message,
          hint: `give each of the steps its own \`${key}\``,
        },
      ]
    }
    // Whatever is fired may fail.
    if (key === 'retry') return []
    if (fired.length > 0) return fired.flatMap((name) => partProblems(asked[key], key, name, answers, path))
    const hint = 'remove it; other tasks say themselves what failed'
    const names = oneOf([...answers.keys()].map((name) => `\`${name}\``))
    return [{ path: formatPath([...path, key]), message: `${key} goes with ${names} only`, hint }]
  })
}

/** Parts that the answers of a task do not have. */
function partProblems(
  asked: () => readonly AnswerPart[],
  key: string,
  name: string,
  answers: AnswersOf,
  path: Path,
): Problem[] {
  const offered: readonly string[] = [...(answers.get(name) ?? []), 'duration']
  if (ANSWER_KINDS.every((kind) => offered.includes(kind))) return []
  const lacking = new Set(
    asked()
      .map(({ kind }) => kind)
      .filter((kind) => !offered.includes(kind)),
  )
  return [...lacking].map((kind) => {
    const message = `there is no ${kind} in what \`${name}\` is answered`
    return { path: formatPath([...path, key]), message, hint: `there is ${oneOf(offered)}` }
  })
}

const CODE_HINT = 'write a code by its name or number, as OK, NOT_FOUND or 5, or a list of them'

/**
 * Statuses that a step asks for and its task never has: codes of remote calls where it has those of HTTP, and the reverse.
 *
 * @param hasCodes as the language of its task says
 */
export function statusProblems(entry: RawMap, task: string, hasCodes: boolean, path: Path): Problem[] {
  const { expect, until, retry } = entry
  const expected = Array.isArray(expect)
    ? expect.map((map: unknown, index) => [map, ['expect', index], 'status'] as const)
    : [[expect, ['expect'], 'status'] as const]
  const places = [...expected, [until, ['until'], 'status'] as const, [retry, ['retry'], 'on'] as const]
  return places.flatMap(([map, at, key]) => {
    const given = (isMap(map) ? [map[key]].flat() : []).filter((one) => statusRange(String(one)) !== undefined)
    const alien = given.find((one) => (statusCode(String(one)) !== undefined) !== hasCodes)
    if (alien === undefined) return []
    const message = `${show(alien)} is not a status of \`${task}\``
    return [{ path: formatPath([...path, ...at, key]), message, hint: hasCodes ? CODE_HINT : STATUS_HINT }]
  })
}
