/** What a step sends. */

import type { AttachedFiles } from '../../../suite/contents/file-spec.ts'
import { exactJson } from '../../../suite/notation/exact-json.ts'
import { Failure } from '../../common/firing/protocol/failures.ts'
import { octetsOf, type WebSocketParameters } from '../language/parameters.ts'

/** @returns undefined for a step that sends no message @throws Failure */
export function payloadOf({ send, binary }: WebSocketParameters, files?: AttachedFiles): Uint8Array | undefined {
  if (send !== undefined) return Buffer.from(typeof send === 'string' ? send : exactJson(send))
  if (binary === undefined) return undefined
  const { file, hex, base64 = '' } = binary
  const encoding = hex === undefined ? 'base64' : 'hex'
  const payload = file === undefined ? octetsOf(hex ?? base64, encoding) : files?.get(file)
  if (payload !== undefined) return payload
  throw new Failure(
    'invalid_parameters',
    file === undefined ? `the message is not ${encoding}` : 'the file has not come with the suite',
  )
}
