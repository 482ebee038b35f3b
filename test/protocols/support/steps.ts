/** Steps of a suite, set up and fired on this thread: all of a task, without nodes and their seconds. */

import assert from 'node:assert/strict'
import { Keeper } from '../../../src/credentials/keeper.ts'
import { parseSuite } from '../../../src/reading/suites/parse.ts'
import type { Suite } from '../../../src/suite/contents/spec.ts'
import { firedTasks } from '../../../src/suite/steps/fired-tasks.ts'
import { processNow } from '../../../src/system/deadline.ts'
import { builtinPreflights } from '../../../src/tasks/built-in/preflights.ts'
import { builtinProbings } from '../../../src/tasks/built-in/probings.ts'
import { builtinTasks } from '../../../src/tasks/built-in/tasks.ts'
import type { FiringContext, FiringInstance } from '../../../src/tasks/firing.ts'
import type { Lane, Outcome, StepPort } from '../../../src/tasks/lane.ts'

type Written = Readonly<Record<string, unknown>>
type Files = Readonly<Record<string, string | Uint8Array>>

export interface Fired extends Omit<Outcome, 'begin'> {
  /** Of the answer; undefined where there was none. */
  readonly body: string | undefined
  readonly headers: readonly string[]
  /** The values of each metric that the task names. */
  readonly measured: Readonly<Record<string, number[]>>
}

function parse(steps: readonly Written[], around: Written) {
  const named = steps.map((step, index) => ({ name: `step-${index}`, ...step }))
  const scenarios = [{ name: 'one', load: { users: 1, duration: '1s' }, steps: named }]
  return parseSuite({ text: JSON.stringify({ name: 'steps', ...around, scenarios }), format: 'json' })
}

/** Each as `path: message; hint`. @param around keys of the suite */
export function problemsOf(steps: readonly Written[], around: Written = {}): string[] {
  const parsed = parse(steps, around)
  const problems = parsed.ok ? parsed.warnings : parsed.problems
  return problems.map(({ path, message, hint }) => `${path.replace(/^scenarios\[0\]\.steps/, '')}: ${message}; ${hint}`)
}

function suiteOf(steps: readonly Written[], around: Written): Suite {
  const parsed = parse(steps, around)
  assert.ok(parsed.ok, JSON.stringify(parsed))
  return parsed.suite
}

const attachmentsOf = (files: Files) => new Map(Object.entries(files).map(([name, one]) => [name, Buffer.from(one)]))

/** What pre-flight finds of the steps' targets, each as `LEVEL seen; hint`. */
export async function findingsOf(
  steps: readonly Written[],
  around: Written = {},
  files: Files = {},
): Promise<string[]> {
  const fired = firedTasks(suiteOf(steps, around))
  const { type } = fired[0]!.task
  const preflight = builtinPreflights.get(type)!
  const credentials = new Keeper(() => {})
  const options = {
    node: 'test',
    repeats: 1,
    endsAt: processNow() + 5000,
    credentials,
    attachments: attachmentsOf(files),
  }
  const seen = await Promise.all(
    preflight.plan(fired).map((target) => builtinProbings.get(type)!.look(target, options)),
  )
  credentials.close()
  const findings = seen.flatMap((one) => preflight.judge(one, { now: Date.now(), durationMs: 1000 }))
  return findings.map(({ level, seen, hint }) => `${level} ${seen}${hint === undefined ? '' : `; ${hint}`}`)
}

interface Flight {
  readonly values: Readonly<Record<string, string>>
  readonly done: (fired: Fired) => void
  readonly measured: Record<string, number[]>
  answer?: { readonly body: string; readonly headers: readonly string[] }
}

export class Steps {
  readonly logs: string[] = []
  readonly #lanes: Lane[] = []
  readonly #instances: FiringInstance[] = []
  readonly #flights = new Map<number, Flight>()
  readonly #over = new AbortController()
  readonly #credentials = new Keeper(() => {})

  /** @param around keys of the suite; `variables` declares the names that templates have, and `fire` gives their values */
  static async open(
    steps: readonly Written[],
    around: Written = {},
    files: Files = {},
    more: Partial<FiringContext> = {},
  ): Promise<Steps> {
    const opened = new Steps()
    try {
      await opened.#setUp(suiteOf(steps, around), files, more)
    } catch (thrown) {
      await opened.close()
      throw thrown
    }
    return opened
  }

  async #setUp(suite: Suite, files: Files, more: Partial<FiringContext>): Promise<void> {
    const flightOf = (ticket: number): Flight => this.#flights.get(ticket)!
    const port: StepPort = {
      ...{ wantsHeaders: true, wantsBody: true, hasCookies: false, cookiesOf: () => undefined },
      valuesOf: (ticket) => ({ get: (name) => flightOf(ticket).values[name] }),
      answered(ticket, _url, { body, headers }, kind) {
        flightOf(ticket).answer = { body: Buffer.from(body).toString(), headers: [...headers] }
        return kind
      },
    }
    const context = {
      ...{ node: 'test', worker: 0, secrets: {}, scope: {}, signal: this.#over.signal },
      ...{ credentials: this.#credentials, attachments: attachmentsOf(files) },
      log: (level: string, message: string) => this.logs.push(`${level} ${message}`),
      measured(ticket: number, name: string, _unit: unknown, value: number) {
        const { measured } = flightOf(ticket)
        measured[name] = [...(measured[name] ?? []), value]
      },
    }
    const settled = (ticket: number, outcome: Readonly<Outcome>): void => {
      const flight = flightOf(ticket)
      assert.ok(this.#flights.delete(ticket), `ticket ${ticket} has settled twice`)
      flight.done({ ...outcome, body: undefined, headers: [], ...flight.answer, measured: flight.measured })
    }
    for (const { task } of suite.scenarios[0]!.steps) {
      const instance = builtinTasks.get(task.type)!.create(task.parameters, { ...context, ...more })
      this.#instances.push(instance)
      await instance.setup?.()
      this.#lanes.push(instance.openLane!({ settled }, port))
    }
  }

  lane(step = 0): Lane {
    return this.#lanes[step]!
  }

  /** Steps with one ticket are of one iteration, until {@link over}. @param user -1 in an open load */
  fire(step = 0, { ticket = 0, user = -1, values = {} as Flight['values'] } = {}): Promise<Fired> {
    return new Promise((done) => {
      this.#flights.set(ticket, { values, done, measured: {} })
      this.lane(step).fire(ticket, 0, user)
    })
  }

  over(ticket = 0): void {
    for (const lane of this.#lanes) lane.over?.(ticket)
  }

  async close(): Promise<void> {
    this.#over.abort()
    await Promise.all(this.#lanes.splice(0).map((lane) => lane.close()))
    await Promise.all(this.#instances.splice(0).map((instance) => instance.cleanup?.()))
    this.#credentials.close()
  }
}
