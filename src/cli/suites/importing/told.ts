/** What people are told of an import. */

import { printable } from '../../../outputs/terminal/style.ts'
import { leftOutLines } from '../../../reading/importing/common/remarks.ts'
import type { Imported } from '../../../reading/importing/import-suite.ts'

const LISTED = 15

function listed(heading: string, lines: readonly string[]): string[] {
  const more = lines.length > LISTED ? [`and ${lines.length - LISTED} more`] : []
  return lines.length === 0 ? [] : [heading, ...[...lines.slice(0, LISTED), ...more].map((line) => `  ${line}`)]
}

export function importedText({ title, whole, changed, leftOut, comments }: Imported): string {
  const counts = `${whole} of ${whole + changed + leftOut.length} parts are carried over as they are, ${changed} with a difference`
  const lines = [
    `${title}: ${counts}`,
    ...listed('Needs a look:', comments),
    ...listed('Not carried over:', leftOutLines(leftOut)),
  ]
  return lines.map((line) => `${printable(line)}\n`).join('')
}

/** All at once: a run stops at the first that is missing. */
export function variablesText({ variables }: Imported): string {
  return variables.length === 0 ? '' : `Set in the environment where it runs: ${variables.join(', ')}\n`
}
