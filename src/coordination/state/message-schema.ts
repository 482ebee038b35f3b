/**
 * What a peer may send. Every message is checked against this before the core sees it. Checked are shapes, ranges and
 * lengths. What terms and versions mean is left to the core.
 */

import { z } from 'zod'
import { messageOf, VajraError } from '../../base/errors.ts'
import { LIMITS } from '../../base/limits.ts'
import { PACING_MODES, PACING_SETTINGS } from '../../base/pacing.ts'
import type { Covers, FieldsOf, ValuesOf } from '../../base/schema-types.ts'
import type { Message } from './messages.ts'
import {
  bootId,
  change,
  count,
  crossedThreshold,
  final,
  outcome,
  ranges,
  record,
  runId,
  table,
  term,
  text,
  time,
  version,
} from './run-schema.ts'

const info = z.strictObject({
  name: z.string().min(1).max(LIMITS.nameLength),
  capacity: z.number().positive().max(1e6),
  priority: z.number().min(-1e6).max(1e6),
  version: z.string().max(64),
  http: z.string().max(256).nullable(),
  abilities: z
    .array(z.string().max(2 * LIMITS.nameLength + 1))
    .max(LIMITS.plugins + 1)
    .exactOptional(),
  load: z.strictObject({
    inFlight: z.number().min(0),
    cpu: z.number().min(0),
    headroom: z.number().min(0).max(1),
    latenessMs: z.number().min(0),
    memoryBytes: z.int().min(0).exactOptional(),
    pacing: z.strictObject({ setting: z.enum(PACING_SETTINGS), mode: z.enum(PACING_MODES) }),
  }),
})

const digest = z.strictObject({
  runId,
  version: version.nullable(),
  committed: version.nullable(),
  ended: z.boolean(),
})

const heldWindows = z.array(z.strictObject({ bootId, ranges })).max(LIMITS.lives)

const statusReport = z.strictObject({
  runId,
  has: version.nullable(),
  applied: version.nullable(),
  appliedAt: time,
  stage: z.enum(['none', 'preparing', 'ready', 'failed', 'drained']),
  error: text.nullable(),
  final: final.nullable(),
  chores: z.strictObject({ setup: outcome.nullable(), teardown: outcome.nullable() }),
  elapsed: time.nullable(),
  held: heldWindows,
  gone: z.array(bootId).max(LIMITS.lives),
})

export const messageSchema = z.discriminatedUnion('kind', [
  z.strictObject({
    kind: z.literal('heartbeat'),
    info,
    leaving: z.boolean(),
    needsRelays: z.literal(true).exactOptional(),
    term,
    coordinator: bootId.nullable(),
    at: time,
    echo: time.nullable(),
    soleFor: time,
    runs: z.array(digest).max(1024),
    full: z.boolean(),
    fingerprint: count,
    formerLives: z.array(bootId).max(LIMITS.formerLives),
  }),
  z.strictObject({ kind: z.literal('leave') }),
  z.strictObject({
    kind: z.literal('election'),
    term,
    busy: z.boolean(),
    runs: z.array(digest).max(1024),
    patience: z.number().min(0).max(10_000),
  }),
  z.strictObject({
    kind: z.literal('answer'),
    term,
    granted: z.boolean(),
    reason: z.enum(['granted', 'promised', 'outranked', 'stale', 'spent', 'behind']),
    highest: count,
  }),
  z.strictObject({ kind: z.literal('withdrawn'), term }),
  z.strictObject({ kind: z.literal('coordinator'), term, at: time }),
  z.strictObject({ kind: z.literal('clock'), at: time }),
  z.strictObject({ kind: z.literal('clock-reply'), echo: time, at: time }),
  z.strictObject({ kind: z.literal('run'), record, version: version.nullable(), dormant: z.boolean() }),
  z.strictObject({ kind: z.literal('held'), runId }),
  z.strictObject({ kind: z.literal('pull'), runId }),
  z.strictObject({ kind: z.literal('table'), table, dormant: z.boolean() }),
  z.strictObject({
    kind: z.literal('renew'),
    term,
    at: time,
    echo: time.nullable(),
    soleFor: time,
    leaving: z.boolean(),
    unlapsed: z.boolean(),
    runs: z.array(statusReport).max(1024),
  }),
  z.strictObject({
    kind: z.literal('lease'),
    term,
    echo: time,
    at: time,
    granted: z.boolean(),
    runs: z.array(digest).max(1024),
  }),
  z.strictObject({
    kind: z.literal('stop'),
    runId,
    stop: z.enum(['user', 'threshold', 'failure', 'done']),
    reason: text,
    threshold: crossedThreshold.optional(),
  }),
  z.strictObject({ kind: z.literal('scale'), runId, change }),
  z.strictObject({ kind: z.literal('watch'), runId }),
  z.strictObject({ kind: z.literal('hand-over'), runId, windows: heldWindows }),
  z.strictObject({ kind: z.literal('handed-over'), runId, windows: heldWindows }),
  z.strictObject({ kind: z.literal('pull-batches'), runId, bootId, ranges }),
])

/** A field that messages have and the schema has not would be refused by every peer: it does not compile. */
export type FieldsAreKnown = Covers<FieldsOf<z.output<typeof messageSchema>>, FieldsOf<Message>>
/** Nor does a word, or a null, that is missing here. */
export type ValuesAreAllowed = Covers<ValuesOf<Message>, ValuesOf<z.input<typeof messageSchema>>>

/**
 * A message as a peer sent it, checked.
 *
 * @throws VajraError `MESSAGE_INVALID` with the first thing that is wrong
 */
export function checkMessage(value: unknown): Message {
  const result = messageSchema.safeParse(value)
  if (result.success) return result.data as Message
  const issue = result.error.issues[0]
  const where = issue === undefined ? '' : `${issue.path.join('.')}: ${issue.message}`
  throw new VajraError('MESSAGE_INVALID', `a peer's message is malformed: ${where || messageOf(result.error)}`)
}
