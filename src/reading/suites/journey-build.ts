/** From the checked steps or mix of a scenario to its steps and branches: lists flattened, defaults filled in. */

import { readCondition } from '../../suite/answers/conditions.ts'
import { readExpectations } from '../../suite/answers/expectations.ts'
import { readExtractions } from '../../suite/answers/extractions.ts'
import { buildRetry, buildUntil } from '../../suite/answers/tries.ts'
import type { PlacedShapedAuth } from '../../suite/contents/auth-spec.ts'
import { CODE_TASK } from '../../suite/contents/code-spec.ts'
import type { PlacedConnection } from '../../suite/contents/connection-spec.ts'
import type { Branch, Group, Guard, Journey, Pause, Round, Step } from '../../suite/contents/journey-spec.ts'
import type { TaskSpec } from '../../suite/contents/spec.ts'
import { readMeasures } from '../../suite/measures/measures.ts'
import type { RawMap } from '../../suite/notation/raw.ts'
import { StepNames } from '../../suite/steps/step-names.ts'
import { builtinLanguages } from '../../tasks/built-in/languages.ts'
import type { TaskLanguages } from '../../tasks/language.ts'
import type { ShapedStep, ShapedThink } from './journey-shape.ts'
import type { ShapedScenario } from './shape.ts'

/** What the steps of a scenario are built with. */
export interface JourneySurroundings {
  /** What they may fire. */
  readonly tasks: TaskLanguages
  /** Absolute. */
  readonly target: string | undefined
  /** `auth` of the suite. */
  readonly auth: PlacedShapedAuth
  /** How the suite has its requests connected. */
  readonly connection: PlacedConnection
}

/** What steps have of the groups and the scenario around them. */
interface Around {
  readonly path: readonly PropertyKey[]
  readonly group: string
  readonly think: ShapedThink
  readonly continueOnError: boolean
  readonly tags: Readonly<Record<string, string>>
  /** From near to far. */
  readonly auth: readonly PlacedShapedAuth[]
  readonly connections: readonly PlacedConnection[]
}

/** @param path of the scenario */
export function buildJourney(
  shaped: ShapedScenario,
  path: readonly PropertyKey[],
  surroundings: JourneySurroundings,
): Journey {
  return new JourneyBuilder(surroundings, givenNames(shaped)).build(shaped, path)
}

/** The names that authors gave to steps. */
function givenNames({ steps, mix }: Pick<ShapedScenario, 'steps' | 'mix'>): string[] {
  const namesOf = (entry: ShapedStep): string[] =>
    entry.steps === undefined ? (entry.name === undefined ? [] : [entry.name]) : entry.steps.flatMap(namesOf)
  return [...(steps ?? []), ...(mix ?? [])].flatMap(namesOf)
}

class JourneyBuilder {
  readonly #surroundings: JourneySurroundings
  readonly #names: StepNames
  readonly #given: readonly string[]
  /** Names of redirects by group: as those of their steps, they differ within it. */
  readonly #hopNames = new Map<string, StepNames>()
  readonly #steps: Step[] = []

  constructor(surroundings: JourneySurroundings, given: readonly string[]) {
    this.#surroundings = surroundings
    this.#names = new StepNames(given)
    this.#given = given
  }

  build(shaped: ShapedScenario, path: readonly PropertyKey[]): Journey {
    const around: Around = {
      path,
      group: '',
      think: shaped.think,
      continueOnError: false,
      tags: shaped.tags ?? {},
      auth: [{ shaped: shaped.auth, path: [...path, 'auth'] }, this.#surroundings.auth],
      connections: [{ shaped: withoutTasks(shaped, this.#surroundings.tasks), path }, this.#surroundings.connection],
    }
    const courses = this.#courses(shaped, around)
    const groups = groupsIn(courses)
    const branches = courses.map(branchOf)
    return { branches, steps: this.#steps, ...(groups.length === 0 ? {} : { groups }) }
  }

  #courses({ steps, mix, ...single }: ShapedScenario, around: Around): WeightedCourse[] {
    if (steps !== undefined) return [{ weight: 1, ...this.#list(steps, around, 'steps') }]
    if (mix !== undefined) return mix.map((part, index) => this.#part(part, at(around, 'mix', index)))
    // What a scenario fires without steps is called after its task; its other keys are the scenario's own.
    const { extract, expect, measure, until, retry } = single
    const type = this.#typeOf(single)
    const entry = { extract, expect, measure, until, retry, [type]: (single as RawMap)[type] } as ShapedStep
    return [{ weight: 1, steps: [this.#add(entry, type, around)], guards: [], rounds: [] }]
  }

  #part(part: ShapedStep, around: Around): WeightedCourse {
    return { weight: part.weight ?? 1, ...this.#taken({ ...part, group: part.name }, around) }
  }

  #list(entries: readonly ShapedStep[], around: Around, key: PropertyKey): Course {
    return joined(entries.map((entry, index) => this.#taken(entry, at(around, key, index))))
  }

  /** What an entry has an iteration do. */
  #taken(entry: ShapedStep, around: Around): Course {
    const { steps } = entry
    if (steps === undefined) return { steps: [this.#add(entry, undefined, around)], guards: [], rounds: [] }
    const inner: Around = {
      ...around,
      group: [around.group, entry.group].filter(Boolean).join('/'),
      think: entry.think ?? around.think,
      continueOnError: entry.continueOnError ?? around.continueOnError,
      tags: { ...around.tags, ...entry.tags },
      auth: [{ shaped: entry.auth, path: [...around.path, 'auth'] }, ...around.auth],
    }
    const { steps: taken, guards, rounds } = this.#list(steps, inner, 'steps')
    const when = readCondition(entry.when, []).condition
    const whole = { at: 0, to: taken.length }
    const round = {
      steps: taken,
      guards: [...(when === null ? [] : [{ ...whole, when }]), ...guards],
      rounds: [...(entry.group === undefined ? [] : [{ ...whole, group: inner.group }]), ...rounds],
    }
    return joined(Array.from({ length: entry.repeat ?? 1 }, () => round))
  }

  #add(entry: ShapedStep, name: string | undefined, around: Around): number {
    const type = this.#typeOf(entry)
    const written = (entry as RawMap)[type]
    const language = this.#surroundings.tasks.get(type)
    const auth = [{ shaped: entry.auth, path: [...around.path, 'auth'] }, ...around.auth]
    const { target } = this.#surroundings
    const { connections } = around
    const surroundings = { path: [...around.path, type], target, auth, connections }
    const parameters = language?.build?.(written, surroundings) ?? written
    const isOwn = builtinLanguages.has(type) && builtinLanguages.get(type) !== language
    const index = this.#steps.length
    const step: Step = {
      name: name ?? entry.name ?? this.#names.derive(language?.nameOf?.(written) ?? type),
      group: around.group,
      tags: { ...around.tags, ...entry.tags },
      task: { type, parameters: parameters as TaskSpec['parameters'], ...(isOwn && { isOwn }) },
      when: readCondition(entry.when, []).condition,
      repeat: entry.repeat ?? 1,
      continueOnError: entry.continueOnError ?? around.continueOnError,
      extract: readExtractions(entry.extract, []).extractions,
      expect: readExpectations(entry.expect, []).expectations,
      ...(entry.measure === undefined ? {} : { measure: readMeasures(entry.measure, []).measures }),
      ...(entry.until === undefined ? {} : { until: buildUntil(entry.until) }),
      ...(entry.retry === undefined ? {} : { retry: buildRetry(entry.retry) }),
      think: buildPause(entry.think ?? around.think),
      ...(language?.metrics && { metrics: language.metrics }),
      ...(type === CODE_TASK && { calls: true as const }),
    }
    if (language?.hasHops?.(parameters as TaskSpec['parameters']) !== true) this.#steps.push(step)
    else this.#steps.push({ ...step, hops: index + 1 }, this.#hopsOf(step, index))
    return index
  }

  /** Redirects are requests of their own, and measured beside those that they come of. */
  #hopsOf(step: Step, index: number): Step {
    const names = this.#hopNames.get(step.group) ?? new StepNames(this.#given)
    this.#hopNames.set(step.group, names)
    const name = names.derive(`${step.name} redirects`)
    return { ...step, name, when: null, repeat: 1, extract: [], expect: [], think: null, hopsOf: index }
  }

  /** The task that an entry fires. */
  #typeOf(entry: object): string {
    return [...this.#surroundings.tasks.keys()].find((name) => (entry as RawMap)[name] !== undefined) ?? ''
  }
}

/** Keys that a task has taken are no settings of the scenario. */
function withoutTasks(shaped: ShapedScenario, tasks: TaskLanguages): PlacedConnection['shaped'] {
  return Object.fromEntries(Object.entries(shaped).filter(([key]) => !tasks.has(key)))
}

/** A part of a branch. */
interface Course extends Required<Omit<Branch, 'weight'>> {
  /** Outer before inner. */
  readonly rounds: readonly (Omit<Round, 'branch'> & { readonly group: string })[]
}

type WeightedCourse = Course & Pick<Branch, 'weight'>

function joined(courses: readonly Course[]): Course {
  const steps: number[] = []
  const guards: Guard[] = []
  const rounds: Course['rounds'][number][] = []
  for (const course of courses) {
    const from = steps.length
    const moved = <T extends Pick<Guard, 'at' | 'to'>>(one: T): T => ({ ...one, at: from + one.at, to: from + one.to })
    steps.push(...course.steps)
    guards.push(...course.guards.map(moved))
    rounds.push(...course.rounds.map(moved))
  }
  return { steps, guards, rounds }
}

function branchOf({ weight, steps, guards }: WeightedCourse): Branch {
  return { weight, steps, ...(guards.length === 0 ? {} : { guards }) }
}

/** Groups of one name are one, wherever they stand. */
function groupsIn(courses: readonly Course[]): Group[] {
  const groups = new Map<string, Round[]>()
  for (const [branch, { rounds }] of courses.entries()) {
    for (const { group, at: place, to } of rounds) {
      const known = groups.get(group) ?? []
      groups.set(group, known)
      known.push({ branch, at: place, to })
    }
  }
  return [...groups].map(([name, rounds]) => ({ name, rounds }))
}

function at(around: Around, ...keys: readonly PropertyKey[]): Around {
  return { ...around, path: [...around.path, ...keys] }
}

/** Null for no time at all. */
function buildPause(think: ShapedThink): Pause | null {
  if (think === undefined || think === 0) return null
  if (typeof think === 'number') return { kind: 'constant', ms: think }
  const { uniform, normal } = think
  if (uniform !== undefined) return { kind: 'uniform', minMs: uniform[0] ?? 0, maxMs: uniform[1] ?? 0 }
  return { kind: 'normal', meanMs: normal?.mean ?? 0, stddevMs: normal?.stddev ?? 0 }
}
