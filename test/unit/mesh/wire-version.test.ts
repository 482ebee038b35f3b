import assert from 'node:assert/strict'
import { createHash } from 'node:crypto'
import { z } from 'zod'
import { messageSchema } from '../../../src/coordination/state/message-schema.ts'
import { WIRE_VERSION } from '../../../src/mesh/codec.ts'
import { WINDOW_FIELDS } from '../../../src/mesh/window-fields.ts'
import { fileSchema } from '../../../src/node/exchange/data-transfer.ts'
import { batchesSchema } from '../../../src/node/exchange/window-exchange.ts'
import { wordSchema } from '../../../src/node/exporting/rules/word.ts'
import { preflightSchema } from '../../../src/node/preflight/preflight-messages.ts'
import { resultsSchema } from '../../../src/node/results/results-messages.ts'

/** Everything that nodes say to each other, but for windows: to the core, and beside it. */
const SCHEMAS = [messageSchema, preflightSchema, fileSchema, batchesSchema, resultsSchema, wordSchema]
/** The version of today's messages, and a hash of what they and windows may have in them. */
const MESSAGES = { version: 5, sha256: 'd1a0638ca39a7fd7' }
/** What nodes say that are out there already. */
const RELEASED = { version: 4, sha256: 'f2895dbcd4f2cee0' }

describe('wire version', () => {
  it('is that of these messages', () => {
    const schemas = SCHEMAS.map((schema) => z.toJSONSchema(schema, { io: 'input', unrepresentable: 'any' }))
    const shape = JSON.stringify([...schemas, WINDOW_FIELDS])
    const sha256 = createHash('sha256').update(shape).digest('hex').slice(0, 16)
    assert.deepEqual(
      { version: WIRE_VERSION, sha256 },
      MESSAGES,
      'Messages or windows have changed: write their version and hash here.',
    )
  })

  it('is higher than that of other messages which are released: their nodes would refuse these', () => {
    const isNew = MESSAGES.sha256 !== RELEASED.sha256
    assert.equal(Math.max(WIRE_VERSION, RELEASED.version + Number(isNew)), WIRE_VERSION)
  })
})
