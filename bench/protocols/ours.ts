/** This project as one of the tools of a case: a run in one process with one load thread, everything recorded. */

import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Report } from '../../src/metrics/documents/report-document.ts'
import { jsonIn, type Tool } from '../peers/tool.ts'
import { vajra } from '../peers/tools/vajra.ts'
import type { Case } from './case.ts'

/** @param cli the program: `bin/vajra.ts`, or what the build makes of it */
export function ours(cli: string, one: Case): Tool {
  const plain = vajra(cli)
  return {
    ...plain,
    closed: (task) => {
      const suite = join(task.folder, 'suite.json')
      const load = { users: task.connections, duration: `${task.seconds}s` }
      writeFileSync(
        suite,
        JSON.stringify({ name: 'bench', scenarios: [{ name: 'only', load, ...one.scenario(task) }] }),
      )
      return { args: [process.execPath, cli, 'run', suite, '--json', '--quiet', '--workers', '1'] }
    },
    parse: (output) => {
      // What fails may well be cheaper than what works.
      const { failed, sent } = jsonIn<Report>(output.stdout).totals
      if (failed > 0) throw new Error(`${failed} of ${sent} failed`)
      return plain.parse(output)
    },
  }
}
