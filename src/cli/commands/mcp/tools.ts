/** The tools that an assistant has. */

import type { CallToolResult, McpServer, ServerContext } from '@modelcontextprotocol/server'
import * as z from 'zod'
import { messageOf, VajraError } from '../../../base/errors.ts'
import { RUN_ID_PATTERN, type RunId } from '../../../base/ids.ts'
import type { LiveTotals } from '../../../metrics/documents/live-document.ts'
import { renderComparison } from '../../../outputs/terminal/comparison.ts'
import { renderLiveLine } from '../../../outputs/terminal/live.ts'
import type { Suite } from '../../../suite/contents/spec.ts'
import { errorText } from '../../process/error-text.ts'
import type { ProcessContext } from '../../process/process-context.ts'
import { type Allowance, allowanceText } from './allowance.ts'
import { runProblems, trialProblems } from './ceiling.ts'
import { runGiven, type Turns, tryGiven } from './firing.ts'
import { admit, readGiven } from './given-suite.ts'
import type { Grounds } from './grounds.ts'
import { languagePage } from './language.ts'
import { clipped, PAGE, planText, REPORT_PARTS, reportText, runsText, validText } from './texts.ts'

export interface Workplace {
  readonly allowance: Allowance
  readonly turns: Turns
  /** A node is started only once one is needed. */
  readonly grounds: () => Promise<Grounds>
  readonly context: ProcessContext
}

const READS = { readOnlyHint: true, destructiveHint: false, idempotentHint: true, openWorldHint: false }
/** A suite may have any method: what it does to its target nobody here can know. */
const FIRES = { readOnlyHint: false, destructiveHint: true, idempotentHint: false, openWorldHint: true }

const suite = z.string().describe('The text of the suite, YAML or JSON. The tool language tells how it is written.')
const run = z.string().describe('The id of a run, or "last" for the newest.')
const offset = z.int().min(0).optional().describe('Where to go on in an answer that was cut, as its end says.')

const mendFirst = () => 'mend these first'

export function addTools(server: McpServer, workplace: Workplace): void {
  addCheckingTools(server, workplace)
  addFiringTools(server, workplace)
  addReadingTools(server, workplace)
}

function addCheckingTools(server: McpServer, { allowance }: Workplace): void {
  // A resource too. But the protocol leaves resources to the application, and many give a model no way to ask for one.
  server.registerTool(
    'language',
    {
      title: 'Read how a suite is written',
      description: 'The language of load test suites in one page, with examples. Read it before writing a suite.',
      inputSchema: z.strictObject({}),
      annotations: READS,
    },
    () => answer(languagePage),
  )
  server.registerTool(
    'validate',
    {
      title: 'Check a suite',
      description:
        'Tells every error of a suite with its line and what to do, and whether run would take it. Sends nothing.',
      inputSchema: z.strictObject({ suite }),
      annotations: READS,
    },
    (input) => answer(async () => clipped(validText(await readGiven(input.suite, allowance), allowance), mendFirst)),
  )
  server.registerTool(
    'plan',
    {
      title: 'Tell what a suite would do',
      description:
        'Targets, length, load over time and most requests a second of each scenario, beside the ceiling. Sends nothing.',
      inputSchema: z.strictObject({ suite }),
      annotations: READS,
    },
    (input) =>
      answer(async () =>
        clipped(planText(await readGiven(input.suite, allowance), allowance), () => 'plan fewer scenarios at once'),
      ),
  )
}

function addFiringTools(server: McpServer, { allowance, turns, grounds, context }: Workplace): void {
  server.registerTool(
    'try',
    {
      title: 'Try a suite once',
      description: `Sends real requests: the setup, one iteration of each scenario, the teardown. Shows each request, answer, extracted value and check. Use it before run. ${allowanceText(allowance)}`,
      inputSchema: z.strictObject({
        suite,
        scenario: z.string().optional().describe('Only the scenario of this name.'),
      }),
      annotations: FIRES,
    },
    (input, { mcpReq: { signal } }) =>
      answer(async () => {
        const given = await readGiven(input.suite, allowance)
        const only = input.scenario === undefined ? null : indexOf(given.suite, input.scenario)
        admit(given, trialProblems(given.suite, only, allowance))
        const text = await turns.take(signal, () => tryGiven(given, only, allowance, signal, context))
        return clipped(text, () => 'try one scenario at a time, or fewer steps')
      }),
  )
  server.registerTool(
    'run',
    {
      title: 'Run a load test',
      description: `Sends real load, tells its progress, and answers with the summary once it is over. Cancelling the call stops the run, and many clients cancel after 60 s: keep setup, load, gracefulStop (30s unless given) and teardown below that. Of a cancelled run, report with run "last" has the figures. ${allowanceText(allowance)}`,
      inputSchema: z.strictObject({ suite }),
      annotations: FIRES,
    },
    (input, { mcpReq }) =>
      answer(async () => {
        const given = await readGiven(input.suite, allowance)
        admit(given, runProblems(given.suite, allowance))
        const fire = async () => runGiven(await grounds(), given, mcpReq.signal, progressOf(mcpReq), context)
        return reportText(await turns.take(mcpReq.signal, fire))
      }),
  )
}

function addReadingTools(server: McpServer, { grounds }: Workplace): void {
  server.registerTool(
    'runs',
    {
      title: 'List runs',
      description: 'The newest runs with their ids and key figures: those of this server, or of its mesh.',
      inputSchema: z.strictObject({ limit: z.int().min(1).max(50).default(10).describe('How many.') }),
      annotations: READS,
    },
    ({ limit }) =>
      answer(async () => {
        const runs = await (await grounds()).runs(limit)
        if (runs.length === 0) return 'there is no run yet'
        return clipped(runsText(runs), () => 'ask for fewer')
      }),
  )
  server.registerTool(
    'report',
    {
      title: 'Read a report',
      description: 'The summary of a run, or a part of its report as JSON, with times in milliseconds.',
      inputSchema: z.strictObject({
        run,
        part: z.enum(REPORT_PARTS).default('summary').describe('scenarios has every step; timeline every second.'),
        offset,
      }),
      annotations: READS,
    },
    (input) =>
      answer(async () => {
        const where = await grounds()
        return reportText(await where.source.report(await idOf(input.run, where)), input.part, input.offset)
      }),
  )
  server.registerTool(
    'compare',
    {
      title: 'Compare two runs',
      description: 'Latency, rate and errors of each step in two runs, and whether a difference is more than noise.',
      inputSchema: z.strictObject({
        before: z.string().describe('The id of a run; on a mesh also "baseline", that of the suite.'),
        after: run,
        offset,
      }),
      annotations: READS,
    },
    (input) =>
      answer(async () => {
        const where = await grounds()
        const before = input.before === 'baseline' ? input.before : await idOf(input.before, where)
        const comparison = await where.compare(await idOf(input.after, where), before)
        return clipped(renderComparison(comparison, PAGE), (next) => `call again with offset ${next}`, input.offset)
      }),
  )
}

/** What goes wrong is an answer too, so that the model reads it. */
async function answer(work: () => Promise<string>): Promise<CallToolResult> {
  // Clients in Python and Rust drop a whole message that has half a character, as a target's JSON or a cut may leave.
  const contentOf = (text: string) => [{ type: 'text' as const, text: text.toWellFormed() }]
  try {
    return { content: contentOf(await work()) }
  } catch (thrown) {
    const error = thrown instanceof VajraError ? thrown : new VajraError('INTERNAL', messageOf(thrown))
    return { content: contentOf(clipped(errorText(error).replace(/^vajra/, error.code), mendFirst)), isError: true }
  }
}

/** In seconds of the run. The protocol wants each to be more than the last. */
function progressOf({ _meta, notify }: ServerContext['mcpReq']): (live: LiveTotals) => void {
  const progressToken = _meta?.progressToken
  let last = -1
  return (live) => {
    const progress = live.at / 1000
    if (progressToken === undefined || progress < 0 || progress <= last) return
    last = progress
    const total = Math.max(progress, live.durationMs / 1000)
    const params = { progressToken, progress, total, message: renderLiveLine(live) }
    // It fails where the client has gone, which cancels the call too.
    notify({ method: 'notifications/progress', params }).catch(() => {})
  }
}

function indexOf({ scenarios }: Suite, name: string): number {
  const index = scenarios.findIndex((scenario) => scenario.name === name)
  if (index >= 0) return index
  throw new VajraError('OPTION_INVALID', `the suite has no scenario ${JSON.stringify(name)}`, {
    hint: `it has ${scenarios.map((scenario) => scenario.name).join(', ')}`,
  })
}

async function idOf(word: string, grounds: Grounds): Promise<RunId> {
  if (RUN_ID_PATTERN.test(word)) return word
  const [newest] = word === 'last' ? await grounds.runs(1) : []
  if (newest !== undefined) return newest.runId
  const message = word === 'last' ? 'there is no run yet' : `${JSON.stringify(word)} is not the id of a run`
  throw new VajraError('RUN_UNKNOWN', message, { hint: 'the tool runs lists them' })
}
