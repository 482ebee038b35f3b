/** The suites of `examples/protocols`, on a mesh of three. */

import assert from 'node:assert/strict'
import { join } from 'node:path'
import { Cluster } from '../../../examples/support/cluster.ts'
import type { Report } from '../../../src/metrics/documents/report-document.ts'
import { assertIdentities } from '../../integration/cluster/support.ts'
import { PROGRAM } from '../../support/program.ts'

export const EXAMPLES = join(import.meta.dirname, '../../../examples/protocols')

/**
 * Starts three nodes, submits an example to one of them, and follows it to its end, which has to be a good one.
 *
 * @param values for `{{env.NAME}}`
 * @param environment of the nodes, for credentials
 */
export async function playExample(
  name: string,
  values: Readonly<Record<string, string>>,
  environment: NodeJS.ProcessEnv = {},
): Promise<Report> {
  const cluster = new Cluster(environment, PROGRAM)
  try {
    const [node] = await cluster.startNodes(['a', 'b', 'c'])
    await cluster.formed(3)
    const given = Object.entries(values).flatMap(([key, value]) => ['-e', `${key}=${value}`])
    const flags = [...given, '--node', node!.http, '--follow', '--quiet', '--json']
    const { code, stdout, stderr } = await cluster.command(['submit', join(EXAMPLES, `${name}.yaml`), ...flags])
    assert.ok(stdout.startsWith('{'), stderr)
    const report = JSON.parse(stdout) as Report
    assertIdentities(report)
    assert.equal(code, 0, JSON.stringify(report.totals.errors) + stderr)
    return report
  } finally {
    await cluster.close()
  }
}
