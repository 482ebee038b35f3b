/** `open()` of a literal path becomes an import, since only imports travel with a script. */

import type { AnyNode } from 'acorn'
import type { ImportContext } from '../../common/importer.ts'
import { joined, type Source } from '../code/syntax.ts'
import type { Edit } from './awaiting.ts'

export interface Opened {
  readonly edits: readonly Edit[]
  /** To stand before the code, on its first line. */
  readonly imports: string
  /** The uses that stay as they are. */
  readonly others: readonly AnyNode[]
}

/** @param uses where the name `open` is read */
export function opened(source: Source, uses: readonly AnyNode[], { beside, pathOf }: ImportContext): Opened {
  const edits: Edit[] = []
  let imports = ''
  const others = uses.filter((use) => {
    const call = source.parents.get(use)
    if (call?.type !== 'CallExpression' || call.callee !== use || call.loc?.start.line !== call.loc?.end.line)
      return true
    const [path, mode] = call.arguments.map((one) => (one.type === 'Literal' ? String(one.value) : null))
    if (!path || mode === null) return true
    const file = path.startsWith('/') ? path : joined(source.path, path)
    // Only texts are known to be there.
    if (mode !== 'b' && beside(file) === undefined) return true
    const name = `__opened${edits.length + 1}`
    const from = JSON.stringify(pathOf(file).replace(/^(?!\.{0,2}\/)/, './'))
    imports += `import ${name} from ${from} with { type: '${mode === 'b' ? 'bytes' : 'text'}' }; `
    edits.push({ start: call.start, end: call.end, text: mode === 'b' ? `Uint8Array.from(${name}).buffer` : name })
    return false
  })
  return { edits, imports, others }
}
