/** What the shared store says of a run, held to the shape that lists and pages count on. Unknown fields are left out. */

import { z } from 'zod'
import type { RunDocument } from '../../api/ports/node-port.ts'
import { BOOT_ID_PATTERN, type RunId } from '../../base/ids.ts'
import { LIMITS } from '../../base/limits.ts'
import type { Covers } from '../../base/schema-types.ts'
import { MOST_TAGS, TAG_NAME, TAG_VALUE } from '../../metrics/history/run-tags.ts'

const name = z.string().max(1000)
const amount = z.number().min(0)

const schema = z.object({
  runId: z.string(),
  suite: name,
  status: z.enum(['completed', 'failed', 'stopped']),
  createdAt: z.iso.datetime(),
  startedAt: z.iso.datetime().nullable(),
  durationMs: amount,
  degraded: z.boolean(),
  submittedTo: name,
  reason: z.string().max(10_000).nullable(),
  shares: z
    .array(z.object({ node: name, bootId: z.string().regex(BOOT_ID_PATTERN), fraction: amount }))
    .max(LIMITS.lives),
  complete: z.boolean().nullable(),
  thresholdsOk: z.boolean().nullable(),
  tags: z
    .record(z.string().regex(TAG_NAME), z.string().regex(TAG_VALUE))
    .refine((tags) => Object.keys(tags).length <= MOST_TAGS)
    .exactOptional(),
  figures: z
    .object({
      ...{ sent: amount, succeeded: amount, failed: amount, dropped: amount, rate: amount },
      ...{ p50: amount, p95: amount, p99: amount, thresholds: amount, crossed: amount, saturated: z.boolean() },
      limit: z.object({ rate: amount.nullable(), atLeast: z.boolean() }).exactOptional(),
    })
    .exactOptional(),
})

/** A new field of a run's document does not get lost on its way through the store. */
export type SummaryIsWhole = Covers<
  Exclude<keyof RunDocument, 'pinned' | 'baseline' | 'note' | 'live' | 'outputs' | 'archived'>,
  keyof z.output<typeof schema>
>

/** Undefined for what is no summary of this run. */
export function documentIn(runId: RunId, summary: string): RunDocument | undefined {
  try {
    const document = schema.parse(JSON.parse(summary))
    return document.runId === runId ? { ...document, archived: true } : undefined
  } catch {
    return undefined
  }
}
