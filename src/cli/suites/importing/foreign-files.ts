/** Files of other tools, from the disk. */

import { isUtf8 } from 'node:buffer'
import { existsSync, readFileSync, statSync } from 'node:fs'
import { dirname, isAbsolute, relative, resolve } from 'node:path'
import { messageOf, VajraError } from '../../../base/errors.ts'
import { LIMITS } from '../../../base/limits.ts'
import { textOfBytes } from '../../../base/text-of-bytes.ts'
import type { ForeignFile, ImportContext } from '../../../reading/importing/common/importer.ts'
import { foreignFile } from '../../../reading/importing/import-suite.ts'
import { isEnvironmentFile } from '../../../reading/importing/postman/importer.ts'
import { textOfUtf16 } from '../../../reading/text/utf16.ts'
import { textIn, textOfXml, WESTERN } from './older-encodings.ts'

/** @throws VajraError FILE_UNREADABLE, SUITE_TOO_LARGE */
export function readForeign(path: string): ForeignFile {
  try {
    const { size } = statSync(path)
    if (size <= LIMITS.importBytes) return foreignOf(path, readFileSync(path))
    const hint = 'record less, or save it without the contents of pictures and videos'
    throw new VajraError('SUITE_TOO_LARGE', `${path} has ${size} bytes; ${LIMITS.importBytes} can be imported`, {
      hint,
    })
  } catch (cause) {
    if (cause instanceof VajraError) throw cause
    throw new VajraError('FILE_UNREADABLE', `cannot read ${path}: ${messageOf(cause)}`, {
      hint: hintFor(path, cause),
      cause,
    })
  }
}

function hintFor(path: string, cause: unknown): string {
  if (/^https?:\/\//.test(path)) return 'an import connects to nothing: curl URL | vajra import -'
  if ((cause as NodeJS.ErrnoException).code === 'EISDIR')
    return 'it is a folder: name the file in it, and its environment behind that'
  return 'give the path of a file, or - for stdin'
}

/** As newman's users name them too: the environment first, or as the file of `--environment`. */
export function namedFiles(
  first: ForeignFile,
  paths: readonly string[],
  environment: string | undefined,
): { file: ForeignFile; others: ForeignFile[]; environment: string | undefined } {
  const isFile = environment?.endsWith('.json') === true && existsSync(environment)
  const all = [first, ...(isFile ? [environment, ...paths] : paths).map(readForeign)]
  const file = all.length === 1 ? first : (all.find((one) => !isEnvironmentFile(one)) ?? first)
  return { file, others: all.filter((one) => one !== file), environment: isFile ? undefined : environment }
}

/** UTF-16 too, as PowerShell saves what is copied, and XML in any encoding. @throws VajraError FILE_UNREADABLE */
export function foreignOf(name: string, bytes: Uint8Array): ForeignFile {
  const text = textOfUtf16(bytes) ?? (isUtf8(bytes) ? new TextDecoder().decode(bytes) : textOfBytes(bytes))
  if (typeof text === 'string') return foreignFile(name, text.replace(/^\ufeff/, ''))
  const xml = textOfXml(bytes)
  if (xml !== undefined) return Object.assign(foreignFile(name, xml.text.replace(/^\ufeff/, '')), { doubt: xml.doubt })
  // What is whole in it has been read above.
  const { message, hint } =
    text.message === 'is UTF-16' ? { message: 'is UTF-16 that is cut off or damaged', hint: 'save it again' } : text
  throw new VajraError('FILE_UNREADABLE', `${name || 'the input'} ${message}`, { hint })
}

/** @param into the folder of the suite */
export function surroundingsOf({ name }: ForeignFile, into: string): Pick<ImportContext, 'beside' | 'pathOf'> {
  const whole = (path: string) => resolve(dirname(name), path)
  return {
    pathOf: (path) => (isAbsolute(path) ? path : relative(into, whole(path)).replaceAll('\\', '/')),
    beside(path) {
      try {
        return statSync(whole(path)).isFile() ? namedFile(whole(path)) : undefined
      } catch {
        return undefined
      }
    },
  }
}

/** What is uploaded may be a picture, and data may be larger than what is imported. */
function namedFile(path: string): ForeignFile {
  const bytes = statSync(path).size <= LIMITS.importBytes ? readFileSync(path) : undefined
  if (bytes !== undefined && isUtf8(bytes) && !bytes.includes(0)) return foreignOf(path, bytes)
  const text = bytes && (textOfUtf16(bytes) ?? textIn(bytes, WESTERN))
  return Object.assign(foreignFile(path, text ?? ''), {
    isBinary: true,
    textIn: (encoding: string) => bytes && textIn(bytes, encoding),
  })
}
