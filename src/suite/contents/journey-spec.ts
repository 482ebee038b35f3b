/**
 * What an iteration of a scenario does, as the rest of the program sees it. Every scenario has steps and branches: one
 * of each where it fires a single task; one branch with all steps for a journey; a branch for each part of a mix.
 */

import type { MeasureUnit } from './measure-units.ts'
import type { TaskSpec } from './task-spec.ts'

/** Time that passes for a user, in milliseconds. */
export type Pause =
  | { readonly kind: 'constant'; readonly ms: number }
  | { readonly kind: 'uniform'; readonly minMs: number; readonly maxMs: number }
  /** Never less than 0: what falls below counts as 0. */
  | { readonly kind: 'normal'; readonly meanMs: number; readonly stddevMs: number }

/** Where in an answer a value is found. */
export type AnswerPart =
  /** JSONPath (RFC 9535), of which the first match counts. */
  | { readonly kind: 'json'; readonly path: string }
  /** Name in lower case. */
  | { readonly kind: 'header'; readonly name: string }
  | { readonly kind: 'cookie'; readonly name: string }
  /** Matched against the body; its first group, or all of the match where it has none. */
  | { readonly kind: 'regex'; readonly pattern: string }
  /** Of HTML or XML: the text of the first element, or an attribute of it, as in `a.next @href`. */
  | { readonly kind: 'css'; readonly selector: string }
  /** Of HTML or XML: the text of the first node, or what an expression gives. */
  | { readonly kind: 'xpath'; readonly path: string }
  | { readonly kind: 'body' }
  | { readonly kind: 'status' }
  /** That was answered: after redirects the last one. */
  | { readonly kind: 'url' }
  /** Service time in milliseconds. */
  | { readonly kind: 'duration' }

/** A value that later templates of the iteration may name. Nothing found fails the step, unless there is a default. */
export interface Extraction {
  readonly name: string
  readonly part: AnswerPart
  /** What of the part is taken: the first group of this pattern, or all of its match. All of the part unless given. */
  readonly pattern?: string
  readonly default: string | null
  /** Of several things that are found, or of the list that a JSONPath leads to, one by chance. Else the first. */
  readonly random?: true
  /** Whether it is the JSON of what a JSONPath finds, a text with its quotes. So is the default, then. */
  readonly asJson?: true
  /** Whether a user has it in its later iterations too; before the first answer it is the default, if there is one. */
  readonly keep?: true
  /** Whether it stays on its node also where others are given to all nodes: results of a setup. */
  readonly secret: boolean
}

/** A number in answers that is a metric of the suite's own. */
export interface Measure {
  /** Of the metric; several steps may measure the same one. */
  readonly name: string
  readonly part: AnswerPart
  /** What is matched against the part: its first group is the number, or all of the match where it has none. */
  readonly match?: string
  /** What the number is written in. */
  readonly unit: MeasureUnit | null
}

/** What is asked of a value. The texts to be equal to, to differ from and to be contained are templates. */
export type Test =
  | { readonly kind: 'exists' | 'absent' }
  /** Something other than nothing, `false`, `0`, `null` and an empty list. */
  | { readonly kind: 'true' }
  /** Nothing, or `null`; and the contrary. */
  | { readonly kind: 'null' | 'notNull' }
  | { readonly kind: 'equals' | 'differs' | 'contains' | 'lacks' | 'matches'; readonly text: string }
  /** One of these. */
  | { readonly kind: 'false' }
  /** In `when` also against another value: a template then. */
  | { readonly kind: 'below' | 'atMost' | 'above' | 'atLeast'; readonly number: number | string }
  /** Inclusive ranges, of which one must hold the value. */
  | { readonly kind: 'within'; readonly ranges: readonly (readonly [number, number])[] }

/** One check of an answer. A step with a check that does not hold has failed, with the kind `check`. */
export interface Expectation {
  /** As the report names it: unique in its step. */
  readonly name: string
  readonly part: AnswerPart
  readonly test: Test
}

/** Whether a step is taken: its template, filled in, against a test. A value that is not there is an empty text. */
export interface Condition {
  readonly template: string
  readonly test: Test
}

/** A step that is taken again until an answer is as expected. Each try is a request of its own. */
export interface Until {
  readonly expectations: readonly Expectation[]
  /** From the start of one try to the start of the next, in milliseconds. */
  readonly everyMs: number
  /** Most tries, the first one included; null for any number. */
  readonly times: number | null
  /** Longest time from the start of the first try to that of the last, in milliseconds; null for any. */
  readonly atMostMs: number | null
}

/** Groups of failures: no connection, too late, closed before the whole answer was there, not as `expect` says. */
export const RETRY_WORDS = ['connect', 'timeout', 'closed', 'check'] as const
export type RetryWord = (typeof RETRY_WORDS)[number]

/** A step that is taken again after failures; after all of them where neither words nor statuses are given. */
export interface Retry {
  /** Most tries after the first. */
  readonly times: number
  /** From the start of one try to the start of the next, in milliseconds. */
  readonly everyMs: number
  readonly words: readonly RetryWord[]
  /** Inclusive ranges. */
  readonly statuses: readonly (readonly [number, number])[]
}

/** What a request counts as whose answer was not what the step waits for; the name of the test follows. */
export const UNTIL_KIND = 'until:'

export interface Step {
  /** Steps in other groups may have the same. */
  readonly name: string
  /** Groups it stands in, outermost first, joined by `/`; empty for none. */
  readonly group: string
  /** Its own and its scenario's. */
  readonly tags: Readonly<Record<string, string>>
  /** Its parameters may have templates. */
  readonly task: TaskSpec
  readonly when: Condition | null
  /** How many times it is taken, one after the other; at least 1. */
  readonly repeat: number
  /** Whether the iteration goes on after it has failed. */
  readonly continueOnError: boolean
  readonly extract: readonly Extraction[]
  readonly expect: readonly Expectation[]
  /** Missing where it measures nothing of its own. */
  readonly measure?: readonly Measure[]
  /** What its answer must be like before the iteration goes on; missing for nothing. */
  readonly until?: Until
  /** After which failures it is taken again; missing for none. */
  readonly retry?: Retry
  /** After it, unless it is the last of the iteration. */
  readonly think: Pause | null
  /** Index of the step as which redirects of its requests are counted; missing where none are followed. */
  readonly hops?: number
  /** Of a step that is no more than those redirects, and in no branch: index of the step whose they are. */
  readonly hopsOf?: number
  /** It is code, and no request itself: each call that it makes is counted as a step, by a name known only then. */
  readonly calls?: true
  /** What its task measures by itself: units by name. */
  readonly metrics?: Readonly<Record<string, MeasureUnit>>
}

/** A condition of a group, asked before each round of it. */
export interface Guard {
  /** Place of the round's first step in its branch. */
  readonly at: number
  /** Place at which the iteration goes on where the condition does not hold: after the round. */
  readonly to: number
  readonly when: Condition
}

/** One taking of a group. */
export interface Round {
  /** Index of its branch. */
  readonly branch: number
  /** Place of its first step there, and the place after its last. */
  readonly at: number
  readonly to: number
}

/** Steps with a name for all of them. */
export interface Group {
  /** As {@link Step.group} has it. */
  readonly name: string
  readonly rounds: readonly Round[]
}

/** One course that an iteration may take. */
export interface Branch {
  /** Relative to the others'; a positive integer. */
  readonly weight: number
  /** Indexes of its steps in the scenario, in order. Those of a group that repeats are there as often as it does. */
  readonly steps: readonly number[]
  /** By place, outer before inner; missing where no group has a condition. */
  readonly guards?: readonly Guard[]
}

/** What the iterations of a scenario may do. */
export interface Journey {
  readonly steps: readonly Step[]
  readonly branches: readonly Branch[]
  /** In the order in which they begin, outer before inner; missing where there are none. */
  readonly groups?: readonly Group[]
}

/**
 * Whether an iteration may be other than one request, so that iterations are counted beside requests: there are several
 * steps, or the only one repeats, is tried again or may be left out.
 */
export function hasIterations({ steps, branches }: Journey): boolean {
  const [only, ...others] = steps
  if (only === undefined || others.length > 0 || only.repeat > 1 || only.when !== null) return true
  if (only.until !== undefined || only.retry !== undefined || only.calls === true) return true
  return branches[0]?.steps.length !== 1 || branches[0].guards !== undefined
}

/** Whether any time passes between its steps. */
export function thinks({ steps }: Pick<Journey, 'steps'>): boolean {
  return steps.some(({ think }) => think !== null)
}
