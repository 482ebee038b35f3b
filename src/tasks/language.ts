/**
 * What suites can say of a task: the room `language` of each, whose `index.ts` exports it as `language`. Pure, for it is there
 * wherever a suite is read. The name of a task is that of its folder, which is its key in suites.
 *
 * @example
 * ```ts
 * export const language = {
 *   title: 'Line', description: 'Sends a line, and reads one.', category: 'network',
 *   schema: z.strictObject({ to: z.string(), say: z.string() }),
 *   answers: ['body'],
 *   templates: { keys: ['say'], textsOf: ({ say }, path) => [{ value: say, path: [...path, 'say'], place: PLAIN }] },
 *   targetsOf: ({ to }) => [`line://${to}`],
 * } satisfies TaskLanguage<Line>
 * ```
 */

import type * as z from 'zod'
import type { Remark } from '../base/errors.ts'
import type { PlacedAuth } from '../suite/contents/auth-rules.ts'
import type { PlacedShapedAuth } from '../suite/contents/auth-spec.ts'
import type { PlacedRawConnection } from '../suite/contents/connection-rules.ts'
import type { PlacedConnection } from '../suite/contents/connection-spec.ts'
import type { AnswerPart } from '../suite/contents/journey-spec.ts'
import type { MeasureUnit } from '../suite/contents/measure-units.ts'
import type { Synonyms } from '../suite/notation/suggest.ts'
import type { PlacedText } from '../suite/templates/placed-text.ts'

type Path = readonly PropertyKey[]

/** What stands around parameters that are being checked. */
export interface RulesAround {
  /** Of the parameters. */
  readonly path: Path
  /** The suite's target, absolute; undefined when there is none; null when there is one with an error of its own. */
  readonly target: string | undefined | null
  /** Every `auth` around them, from near to far. */
  readonly auth: readonly PlacedAuth[]
  /** The scenario and the suite around them, with how they are to be connected. */
  readonly connections?: readonly PlacedRawConnection[]
}

/** What stands around parameters that have been found good. */
export interface BuildAround {
  readonly path: Path
  readonly target: string | undefined
  readonly auth: readonly PlacedShapedAuth[]
  /** The same of the scenario and the suite. */
  readonly connections?: readonly PlacedConnection[]
}

/** Which texts of a task's parameters have templates in them. Those of others are taken as they are. */
export interface TaskTemplates {
  /** Keys of the parameters that take templates, as hints name them. */
  readonly keys: readonly string[]
  /** @param raw as it is written, of any shape */
  textsOf(raw: unknown, path: Path): readonly PlacedText[]
}

/** A file that parameters name, to be sent: it lies beside the suite, and travels with it. */
export interface PlacedFile {
  readonly file: string
  readonly path: Path
}

/**
 * @typeParam Written parameters that have the right shape, with quantities read
 * @typeParam Parameters what the other rooms of the task are given: plain data
 */
export interface TaskLanguage<Written = unknown, Parameters extends object = object> {
  readonly title: string
  readonly description: string
  readonly category: string
  /** The shape of the parameters; its part of the suite's JSON Schema is made of it. */
  readonly schema: z.ZodType<Written>
  /** Their long form, for `vajra tasks`, where suites may write something shorter too; else it is `schema`. */
  readonly form?: z.ZodType
  /** What `extract` and `expect` may look at, beside `duration`. Without it a step of the task has neither. */
  readonly answers?: readonly AnswerPart['kind'][]
  /** Whether its statuses are the codes of remote calls, 0 (OK) to 16, and not those of HTTP. */
  readonly hasCodes?: boolean
  /** Whether a task of users' own with its name takes its place: there were such before it came with the program. */
  readonly givesWay?: boolean
  /** What its executions measure, by the names that thresholds have for them. */
  readonly metrics?: Readonly<Record<string, MeasureUnit>>
  /** Whether it sends the credentials that an `auth` around it gives. */
  readonly takesAuth?: boolean
  /** What may send its requests, where there is a choice that reports are to name. */
  readonly drivers?: readonly string[]
  readonly templates?: TaskTemplates
  /** What people write in a step in place of the task. */
  readonly otherWords?: Synonyms
  /**
   * What `schema` cannot say. Takes raw input, and skips what the shape has refused. Warnings are for what is allowed and
   * seldom meant.
   */
  problems?(raw: unknown, around: RulesAround): readonly Remark[]
  /**
   * The files that it sends, each given under a key `file`, or one that ends with `File`. Takes raw input, and skips what the
   * shape has refused. What fires finds them in `attachments` of its context.
   */
  filesOf?(raw: unknown, path: Path): readonly PlacedFile[]
  /** The parameters as they are fired; as they are written where it is left out. */
  build?(written: Written, around: BuildAround): Parameters
  /**
   * Adds to the parameters what they have to know of the whole suite; only where they do.
   *
   * @param urls all that its tasks connect to, as `targetsOf` gives them
   */
  complete?(parameters: Parameters, urls: readonly string[]): Parameters
  /** Whether a request may lead to others, as redirects do, which are counted beside it. */
  hasHops?(parameters: Parameters): boolean
  /** What a step is called that has no name; as the task where it is left out. */
  nameOf?(written: Written): string
  /**
   * Addresses that it connects to, as URLs with a host and a port, or a scheme that has one: what `--allow-target` looks at.
   * First the one that it fires at. Without it, the parameter `url`, if it is one.
   */
  targetsOf?(parameters: Parameters): readonly string[]
  /** Files that it needs to connect, of those that travel with the suite: whoever looks at its target has these alone. */
  connectingFilesOf?(parameters: Parameters): readonly string[]
  /** Whether it connects to servers that have not proven who they are: reports tell of it. */
  isInsecure?(parameters: Parameters): boolean
  /**
   * Plain data that tells its credentials from others; undefined for none. Tasks with the same are looked at once before a run.
   * Without it, all of its parameters.
   */
  credentialsOf?(parameters: Parameters): unknown
  /** Whether it waits for what others send, in their own time: a long wait is then no target that stands still. */
  listens?(parameters: Parameters): boolean
  /** One of `drivers`. */
  driverOf?(parameters: Parameters): string | undefined
  /** Words for the `cause` of a failed execution; undefined where there are none. */
  explain?(cause: string): FailureWords | undefined
  /** CPU time that a load thread needs for one execution at the very least, in microseconds; 0 where nobody knows. */
  leastCpuUs?(parameters: Parameters): number
}

/** What the cause of a failure means, as what the target does or has, and what to do. */
export interface FailureWords {
  readonly what: string
  readonly hint: string
}

/** Tasks by name, in the order in which messages name them. */
export type TaskLanguages = ReadonlyMap<string, TaskLanguage>

/** The names of a language's drivers. */
export type DriverOf<L> = L extends { readonly drivers: readonly (infer Name extends string)[] } ? Name : never
