/**
 * The shapes of what nodes know of a run: its record and its share table. Peers send them, and stores keep them. What is
 * checked is said in `message-schema.ts`.
 */

import { z } from 'zod'
import { BOOT_ID_PATTERN, RUN_ID_PATTERN } from '../../base/ids.ts'
import { LIMITS } from '../../base/limits.ts'
import { MOST_TAGS, TAG_NAME, TAG_VALUE } from '../../metrics/history/run-tags.ts'
import { CODE_CHORES } from '../../suite/contents/code-spec.ts'
import type { FileContent } from '../../suite/contents/file-spec.ts'
import { MEASURE_UNITS } from '../../suite/contents/measure-units.ts'
import { bytesTogether } from '../../suite/data/suite-files.ts'
import { giverOf } from '../shares/allotment.ts'

export const bootId = z.string().regex(BOOT_ID_PATTERN)
export const runId = z.string().regex(RUN_ID_PATTERN)
export const time = z.number().min(-1e14).max(1e14)
/** Run time in milliseconds. The sequence of a window counts seconds. */
const runTime = z.number().min(-1e9).max(1e9)
export const count = z.int().min(0)
const sequence = z.int().min(-1).max(LIMITS.windowSequence)
export const text = z.string().max(LIMITS.sentenceLength)

export const term = z.strictObject({ number: count, solo: z.boolean(), coordinator: z.union([bootId, z.literal('')]) })
export const version = z.strictObject({ term, sequence: count })
export const ranges = z.array(z.tuple([sequence, sequence])).max(64)
export const final = z.strictObject({
  firstSequence: sequence,
  lastSequence: sequence,
  hash: z.string().max(64),
})

const fileContent = {
  sha256: z.string().regex(/^[0-9a-f]{64}$/),
  bytes: z.int().min(0).max(LIMITS.dataBytes),
}

const dataFiles = z
  .array(
    z.strictObject({
      key: z
        .string()
        .min(1)
        .max(2 * LIMITS.nameLength),
      onNodes: z.boolean(),
      ...fileContent,
      rows: z.int().min(1).max(LIMITS.dataRows),
      columns: z.array(z.string().min(1).max(LIMITS.nameLength)).max(LIMITS.dataColumns),
    }),
  )
  .max(LIMITS.dataSources)
  .refine(areSmall, 'data files are too large')

const attachments = z
  .array(
    z.strictObject({
      key: z.string().min(1).max(LIMITS.pathLength),
      onNodes: z.literal(false),
      ...fileContent,
      chores: z.array(z.enum(CODE_CHORES)).max(CODE_CHORES.length).exactOptional(),
    }),
  )
  .max(LIMITS.attachments)
  .refine(areSmall, 'attached files are too large')

function areSmall(files: readonly FileContent[]): boolean {
  return bytesTogether(files) <= LIMITS.dataBytes
}

const shortText = z.string().min(1).max(LIMITS.nameLength)

const baselineFinding = z.union([
  z.strictObject({ value: z.number(), unit: z.enum(MEASURE_UNITS).optional() }),
  z.literal('unread'),
  z.null(),
])

/** A suite's text, with what is known of its files. */
export const sourceSchema = z.strictObject({
  text: z.string().max(LIMITS.suiteBytes),
  format: z.enum(['yaml', 'json']),
  data: dataFiles.optional(),
  attachments: attachments.optional(),
  tasks: z
    .array(z.strictObject({ name: shortText, version: shortText }))
    .max(LIMITS.plugins)
    .optional(),
  baseline: z.strictObject({ runId, figures: z.array(baselineFinding).max(LIMITS.thresholds) }).optional(),
})

export const record = z.strictObject({
  runId,
  createdAt: time,
  origin: bootId,
  originName: z.string().min(1).max(LIMITS.nameLength),
  source: sourceSchema,
  tags: z
    .record(z.string().regex(TAG_NAME), z.string().regex(TAG_VALUE))
    .refine((tags) => Object.keys(tags).length <= MOST_TAGS, `more than ${MOST_TAGS} tags`)
    .optional(),
  voters: z.array(bootId).min(1).max(LIMITS.lives),
})

export const crossedThreshold = z.strictObject({
  index: z
    .int()
    .min(0)
    .max(LIMITS.thresholds - 1),
  observed: z.number().nullable(),
})

const event = z.strictObject({
  at: time,
  kind: z.string().max(40),
  node: z.string().max(LIMITS.nameLength).optional(),
  bootId: bootId.optional(),
  threshold: crossedThreshold.optional(),
  message: text,
})

export const change = z.strictObject({
  id: z.string().min(1).max(LIMITS.nameLength),
  scenario: z.int().min(0).max(LIMITS.scenarios),
  value: z.number().min(0).max(LIMITS.rate),
})

const revision = z.strictObject({
  ...change.shape,
  at: z.int().min(0).max(1e9),
  leadMs: z.number().min(0).max(1e9),
  confirmed: z.boolean(),
})

export const outcome = z.strictObject({
  durationMs: z.number().min(0).max(1e9),
  error: text.nullable(),
  values: z
    .record(z.string().max(LIMITS.nameLength), z.string().max(LIMITS.setupValueLength))
    .refine((values) => Object.keys(values).length <= LIMITS.setupValues, 'too many values')
    .refine((values) => Object.values(values).join('').length <= LIMITS.setupLength, 'values too long'),
})

const chore = z.strictObject({
  ...outcome.shape,
  bootId,
  node: z.string().max(LIMITS.nameLength),
  state: z.enum(['assigned', 'begun', 'done', 'failed', 'unknown']),
})

export const table = z
  .strictObject({
    runId,
    version,
    phase: z.enum(['distributing', 'running', 'stopping', 'completed', 'failed', 'stopped']),
    members: z
      .array(
        z.strictObject({
          bootId,
          node: z.string().max(LIMITS.nameLength),
          weight: z.number().positive(),
          firstFrom: runTime.nullable(),
          lostAt: runTime.nullable(),
          givenUpAt: runTime.nullable(),
          final: final.nullable(),
          left: z.boolean(),
        }),
      )
      .max(LIMITS.lives),
    voters: z.array(bootId).max(LIMITS.lives),
    formerVoters: z.array(bootId).max(LIMITS.lives).nullable().default(null),
    holders: z.array(z.int()).max(100_000),
    since: z.array(z.number().min(0).max(1e9)).max(100_000),
    unfired: z.array(z.int().min(0).max(LIMITS.divisions)).max(LIMITS.divisions).optional(),
    // A stored table may be from before changes of the load existed. Then it has none.
    revisions: z.array(revision).max(LIMITS.steeredRevisions).default([]),
    setup: chore.nullable().default(null),
    teardown: chore.nullable().default(null),
    startAt: time.nullable(),
    startedAt: time.nullable(),
    stopAt: runTime.nullable(),
    reason: text.nullable(),
    degraded: z.boolean(),
    verdict: z.enum(['completed', 'failed', 'stopped']).nullable(),
    events: z.array(event).max(LIMITS.eventsPerRun),
  })
  .refine((value) => value.since.length === value.holders.length, 'holders and since differ in length')
  .refine(
    (value) => new Set(value.members.map((member) => member.bootId)).size === value.members.length,
    'a member twice',
  )
  .refine((value) => {
    const members = new Set(value.members.map((member) => member.bootId))
    return value.voters.every((voter) => members.has(voter))
  }, 'a voter is no member')
  .refine(
    ({ revisions }) => revisions.every(({ at }, i) => i === 0 || at >= revisions[i - 1]!.at),
    'changes of the load out of order',
  )
  .refine(
    (value) => value.holders.every((holder) => (giverOf(holder) ?? holder) < value.members.length),
    'a holder is no member',
  )
