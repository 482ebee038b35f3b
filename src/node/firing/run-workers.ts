/** The core's effects on load threads, done on the worker pool; what the pool answers becomes inputs. */

import { createHash } from 'node:crypto'
import type { Clock } from '../../base/clock.ts'
import { messageOf, VajraError } from '../../base/errors.ts'
import type { BootId, RunId } from '../../base/ids.ts'
import type { Log } from '../../base/log.ts'
import { hash32 } from '../../base/random.ts'
import type { Effect, Input } from '../../coordination/state/io.ts'
import type { WindowBatch } from '../../metrics/windows/window.ts'
import type { AttachedFiles } from '../../suite/contents/file-spec.ts'
import type { Suite } from '../../suite/contents/spec.ts'
import type { DataMemory } from '../../suite/data/data-table.ts'
import type { DrainedRun, PreparedRun } from '../../threads/between/messages.ts'
import type { WorkerPool } from '../../threads/main-thread/pool.ts'
import { refusedTargets } from './allow-target.ts'
import { type ForCode, OnceRunner } from './once-runner.ts'
import { letHeapGrow } from './small-heap.ts'

/** Longest error text that travels to the coordinator. */
const MAX_ERROR = 500

type WorkerEffect = Extract<
  Effect,
  { kind: 'stand-by' | 'prepare' | 'start' | 'assign' | 'lease' | 'stop-firing' | 'chore' | 'discard' }
>

export interface RunWorkersParts extends Pick<PreparedRun, 'plugins' | 'abilities'> {
  readonly pool: WorkerPool
  readonly clock: Pick<Clock, 'monotonic'>
  readonly node: string
  readonly bootId: BootId
  readonly slotCount: number
  readonly allowTarget: readonly string[]
  readonly suiteOf: (runId: RunId) => Suite | undefined
  /** Memory for each source of data of a suite; throws what is wrong with one. */
  readonly tablesOf: (suite: Suite) => Promise<readonly DataMemory[]>
  /** The files that its tasks send; throws what is wrong with one. */
  readonly attachmentsOf: (suite: Suite) => Promise<AttachedFiles>
  readonly log: Log
}

/** The seed of a run's random choices: the same on every node. */
export function seedOf(runId: RunId): number {
  return hash32(runId)
}

export class RunWorkers {
  readonly #parts: RunWorkersParts
  readonly #once: OnceRunner
  readonly #forCode: ForCode
  /** SHA-256 chained over this node's encoded batches of each run. */
  readonly #chains = new Map<RunId, Buffer>()
  /** Runs given up while they were being prepared. */
  readonly #discarded = new Set<RunId>()
  /** Runs whose data is being read: the newest attempt of each counts. */
  readonly #reading = new Map<RunId, symbol>()

  constructor(parts: RunWorkersParts) {
    this.#parts = parts
    const { plugins = [], abilities = [], allowTarget } = parts
    const rules = allowTarget.length > 0 && { allowTargets: allowTarget }
    this.#forCode = { ...(abilities.length > 0 && { plugins, abilities }), ...rules }
    this.#once = new OnceRunner({ ...parts, seedOf, forCode: this.#forCode })
  }

  /** A run may come: not every one that is told of is taken on. */
  expect(): void {
    this.#parts.pool.expect()
  }

  /** A run is about to come. */
  standBy(): void {
    letHeapGrow()
    this.#parts.pool.standBy()
  }

  perform(effect: WorkerEffect, input: (input: Input) => void): void {
    const { pool } = this.#parts
    if (effect.kind === 'stand-by') return this.standBy()
    const { runId } = effect
    switch (effect.kind) {
      case 'prepare':
        this.#discarded.delete(runId)
        this.#prepare(runId, input)
        return
      case 'start':
        return pool.start(runId, effect.startAt, effect.setup)
      case 'assign':
        return this.#assign(effect, input)
      case 'lease':
        return pool.lease(runId, effect.until)
      case 'stop-firing':
        return pool.stop(runId, effect.at)
      case 'chore':
        return this.#chore(effect, input)
      case 'discard':
        this.#discarded.add(runId)
        this.#reading.delete(runId)
        this.#chains.delete(runId)
        return pool.discard(runId)
      default:
        effect satisfies never
    }
  }

  /** Takes one of this node's encoded batches into the chain. In order of sequence. */
  chain(runId: RunId, bytes: Uint8Array): void {
    this.#chains.set(runId, nextLink(this.#chains.get(runId), bytes))
  }

  /** Whether a batch is of a setup or teardown, which is no part of its run. */
  takes(batch: WindowBatch): boolean {
    return this.#once.takes(batch)
  }

  #chore({ runId, name, setup }: Extract<WorkerEffect, { kind: 'chore' }>, input: (input: Input) => void): void {
    const { suiteOf, log } = this.#parts
    log('info', `run ${runId}: begins the ${name}`)
    this.#once.run(runId, name, suiteOf(runId), setup).then(
      (outcome) => {
        const error = outcome.error?.slice(0, MAX_ERROR) ?? null
        log(
          error === null ? 'info' : 'warn',
          `run ${runId}: the ${name} ${error === null ? 'is over' : `failed: ${error}`}`,
        )
        input({ kind: 'chore', runId, name, outcome: { ...outcome, error } })
      },
      (error: unknown) => log('error', `run ${runId}: ${name}: ${messageOf(error)}`),
    )
  }

  /** The pool has drained a run. */
  drained(drained: DrainedRun, input: (input: Input) => void): void {
    if (this.#once.drained(drained)) return
    const { runId, firstSequence, lastSequence } = drained
    const hash = this.#chains.get(runId)?.toString('hex') ?? ''
    input({ kind: 'drained', runId, final: { firstSequence, lastSequence, hash } })
  }

  #prepare(runId: RunId, input: (input: Input) => void): void {
    const { pool, node, bootId, slotCount } = this.#parts
    const suite = this.#parts.suiteOf(runId)
    const prepared = (error: string | null, hint?: string) => {
      if (this.#discarded.has(runId)) return pool.discard(runId)
      // Where the run goes on without this node, nobody else tells why.
      if (error !== null)
        this.#parts.log('error', `run ${runId}: this node takes no part: ${error}${hint ? `; ${hint}` : ''}`)
      input({ kind: 'prepared', runId, error: error === null ? null : error.slice(0, MAX_ERROR) })
    }
    if (suite === undefined) return prepared('the suite is not known on this node')
    const refused = refusedTargets(suite, this.#parts.allowTarget)
    if (refused.length > 0) return prepared(`may not fire at ${refused.join(', ')} (--allow-target)`)
    letHeapGrow()
    const run = { runId, suite, slotCount, seed: seedOf(runId), node, bootId, ...this.#forCode }
    const onThreads = (whole: PreparedRun) =>
      pool.prepare(whole).then(
        () => prepared(null),
        (error: unknown) => prepared(messageOf(error), error instanceof VajraError ? error.hint : undefined),
      )
    if (suite.data === undefined && suite.attachments === undefined) return void onThreads(run)
    const attempt = Symbol(runId)
    this.#reading.set(runId, attempt)
    this.#filesOf(suite).then(
      (files) => {
        if (this.#reading.get(runId) !== attempt) return
        this.#reading.delete(runId)
        void onThreads({ ...run, ...files })
      },
      (error: unknown) => {
        if (this.#reading.get(runId) !== attempt) return
        this.#reading.delete(runId)
        prepared(messageOf(error))
      },
    )
  }

  async #filesOf(suite: Suite): Promise<Pick<PreparedRun, 'data' | 'attachments'>> {
    const { tablesOf, attachmentsOf } = this.#parts
    return {
      ...(suite.data !== undefined && { data: await tablesOf(suite) }),
      ...(suite.attachments !== undefined && { attachments: await attachmentsOf(suite) }),
    }
  }

  #assign(effect: Extract<WorkerEffect, { kind: 'assign' }>, input: (input: Input) => void): void {
    const { runId, version, slots, releaseAt, revisions } = effect
    this.#parts.pool.assign(runId, { sequence: version.sequence, slots, releaseAt, revisions }).then(
      (at) => input({ kind: 'applied', runId, version, at }),
      (error: unknown) => {
        if (error instanceof VajraError && error.code === 'RUN_UNKNOWN') return
        this.#parts.log('warn', `run ${runId}: shares could not be handed to the load threads: ${messageOf(error)}`)
      },
    )
  }
}

/** hash(previous ‖ bytes): equal only when all batches and their order are. */
export function nextLink(previous: Buffer | undefined, bytes: Uint8Array): Buffer {
  const hash = createHash('sha256')
  if (previous !== undefined) hash.update(previous)
  return hash.update(bytes).digest()
}
