import { readFile } from 'node:fs/promises'
import { createRequire } from 'node:module'
import { dirname, join } from 'node:path'

/** `llms.txt`. It lies beside the manifest: the sources and the built files lie at different depths. */
export function languagePage(): Promise<string> {
  const manifest = createRequire(import.meta.url).resolve('vajra-mesh/package.json')
  return readFile(join(dirname(manifest), 'llms.txt'), 'utf8')
}
