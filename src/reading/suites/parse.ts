/**
 * Reading a suite: text in; out comes the frozen suite, or every problem the text has.
 */

import { abilityOf, type NamedTask } from '../../base/abilities.ts'
import type { Problem, Remark } from '../../base/errors.ts'
import { LIMITS } from '../../base/limits.ts'
import { steeringProblems, steeringWarnings } from '../../metrics/steering/written/steering-rules.ts'
import { selectionProblems } from '../../metrics/thresholds/threshold-rules.ts'
import type { OutputLanguage } from '../../outputs/language.ts'
import { readOutputs } from '../../outputs/written/suite-outputs.ts'
import { withCodeChores } from '../../suite/code/code-chores.ts'
import { divisionProblems, withNeeds } from '../../suite/code/needs.ts'
import { hasIterations } from '../../suite/contents/journey-spec.ts'
import type { Suite } from '../../suite/contents/spec.ts'
import { userRowProblems } from '../../suite/data/user-rows.ts'
import { idleWarnings } from '../../suite/load/written/idle-rules.ts'
import { check } from '../../suite/notation/issues.ts'
import { isMap } from '../../suite/notation/raw.ts'
import type { TaskLanguages } from '../../tasks/language.ts'
import { attachmentProblems, buildAttachments } from './attachments.ts'
import { buildSuite } from './build.ts'
import { withoutDefinitions } from './definitions.ts'
import { readDocument, type SuiteText } from './document.ts'
import { withPlaces } from './places.ts'
import { ruleProblems } from './rules.ts'
import { isFreeName, suiteShape, type TaskShape, usableTasks } from './shape.ts'

export type ParsedSuite =
  | {
      readonly ok: true
      readonly suite: Suite
      /** The document as plain data, as it was written, without its definitions; frozen. */
      readonly document: unknown
      /** What is allowed and seldom meant. */
      readonly warnings: readonly Problem[]
    }
  | { readonly ok: false; readonly problems: readonly Problem[] }

export interface ParseSuiteOptions {
  /** Tasks that a scenario may name beside those that come with the program. */
  readonly tasks?: readonly TaskShape[]
  /** The same of outputs. Where they are not given, any name may be that of one. */
  readonly outputs?: readonly OutputLanguage[]
}

const NO_TASKS: readonly TaskShape[] = Object.freeze([])

interface Grammar {
  readonly tasks: TaskLanguages
  readonly shape: ReturnType<typeof suiteShape>
}

/** Building a schema takes longer than checking with it. */
const grammars = new WeakMap<readonly TaskShape[], Map<string, Grammar>>()
/** Kept for one list of shapes. */
const MOST_GRAMMARS = 8

function grammarOf(shapes: readonly TaskShape[], named: readonly NamedTask[]): Grammar {
  const kept = grammars.get(shapes) ?? new Map<string, Grammar>()
  grammars.set(shapes, kept)
  const key = named.map(abilityOf).join(' ')
  let grammar = kept.get(key)
  if (grammar === undefined) {
    const tasks = usableTasks(shapes, named)
    grammar = { tasks, shape: suiteShape(tasks) }
    if (kept.size >= MOST_GRAMMARS) kept.clear()
    kept.set(key, grammar)
  }
  return grammar
}

/**
 * Parses and validates a suite. Never throws. All problems come back together, with line and column, in the order of the
 * schema's keys, at most {@link LIMITS.problems} of them; values that may be credentials are not quoted in them.
 *
 * @param source text of at most `LIMITS.suiteBytes` bytes and its language
 */
export function parseSuite(source: SuiteText, options: ParseSuiteOptions = {}): ParsedSuite {
  const read = readDocument(source)
  if (!read.ok) return { ok: false, problems: bounded(read.problems) }
  if (read.value === null || read.value === undefined) {
    const hint = 'a suite has a `name` and `scenarios`'
    return { ok: false, problems: [{ path: '', message: 'the suite is empty', hint }] }
  }
  const named = (source.tasks ?? []).filter(({ name }) => isFreeName(name))
  const { tasks, shape } = grammarOf(options.tasks?.length ? options.tasks : NO_TASKS, named)
  const document = withoutDefinitions(read.value, shape)
  const told = (problems: readonly Problem[]) => withPlaces(bounded(problems), source.text)
  const shaped = check(shape, document)
  const { outputs, ...ofOutputs } = readOutputs(isMap(document) ? document.outputs : undefined, options.outputs)
  const remarks: readonly Remark[] = [
    ...ofOutputs.problems,
    ...ruleProblems(document, tasks, source.data),
    ...attachmentProblems(document, tasks),
  ]
  const whole = remarks.filter(({ isWhole }) => isWhole === true).map(({ path }) => `${path}.`)
  const problems = [
    ...(shaped.ok ? [] : shaped.problems.filter(({ path }) => !whole.some((outer) => `${path}.`.startsWith(outer)))),
    ...remarks.flatMap(({ isWarning, isWhole: _, ...problem }) => (isWarning === true ? [] : [problem])),
  ]
  const keys = Object.keys(shape.shape)
  if (!shaped.ok || problems.some(({ path }) => !path.startsWith('thresholds'))) {
    return { ok: false, problems: told(inOrder(problems, keys)) }
  }
  const attachments = buildAttachments(document, tasks, source.attachments)
  const built = { ...buildSuite(shaped.value, tasks, source.data), ...(outputs.length > 0 && { outputs }) }
  const timeouts = { setup: shaped.value.setupTimeout, teardown: shaped.value.teardownTimeout }
  const suite = withNeeds(attachments.length === 0 ? built : withCodeChores({ ...built, attachments }, timeouts), named)
  problems.push(
    ...selectionProblems(suite),
    ...steeringProblems(suite),
    ...userRowProblems(suite),
    ...windowProblems(suite),
    ...divisionProblems(suite),
  )
  if (problems.length > 0) return { ok: false, problems: told(inOrder(problems, keys)) }
  const warnings = remarks.flatMap(({ isWarning, ...warning }) => (isWarning === true ? [warning] : []))
  warnings.push(...idleWarnings(suite), ...steeringWarnings(suite))
  return { ok: true, suite: deepFreeze(suite), document: deepFreeze(document), warnings: told(warnings) }
}

/** Each second of a node has a window for every step and its redirects, and one for the iterations of a journey or mix. */
function windowProblems({ scenarios }: Suite): Problem[] {
  const windows = scenarios.reduce((sum, one) => sum + one.steps.length + (hasIterations(one) ? 1 : 0), 0)
  if (windows <= LIMITS.windowsPerBatch) return []
  const message = `${windows} steps in all, each journey or mix and the redirects of each step counted as one more`
  return [{ path: 'scenarios', message, hint: `at most ${LIMITS.windowsPerBatch} are allowed: divide the suite` }]
}

/** Each problem once, and no more than the limit. */
function bounded(problems: readonly Problem[]): readonly Problem[] {
  const distinct = [...new Map(problems.map((problem) => [`${problem.path}\n${problem.message}`, problem])).values()]
  if (distinct.length <= LIMITS.problems) return distinct
  const message = `${distinct.length - LIMITS.problems} more problems are not listed`
  return [...distinct.slice(0, LIMITS.problems), { path: '', message, hint: 'mend these first' }]
}

/** Problems of one place together: by top-level key, then by index, then as found. */
function inOrder(problems: readonly Problem[], keys: readonly string[]): readonly Problem[] {
  const place = ({ path }: Problem): readonly [number, number] => {
    const [, key = '', index = '-1'] = /^([\w$]*)(?:\[(\d+)\])?/.exec(path) ?? []
    return [keys.indexOf(key), Number(index)]
  }
  return problems
    .map((problem) => ({ problem, place: place(problem) }))
    .sort((a, b) => a.place[0] - b.place[0] || a.place[1] - b.place[1])
    .map(({ problem }) => problem)
}

/** Freezes plain data of bounded depth. */
function deepFreeze<T>(value: T): T {
  if (typeof value === 'object' && value !== null && !Object.isFrozen(value)) {
    Object.freeze(value)
    for (const inner of Object.values(value)) deepFreeze(inner)
  }
  return value
}
