/** The optional package: how requests and answers are written, the names of errors, checksums and compression. */

import { optionalPackage } from '../../../common/firing/protocol/optional-package.ts'

export type Library = typeof import('@platformatic/kafka')

export function loadLibrary(): Promise<Library> {
  return optionalPackage('@platformatic/kafka', () => import('@platformatic/kafka'))
}
