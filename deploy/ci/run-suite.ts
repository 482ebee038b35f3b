/** One run, in any of the three ways, to its reports and the text of the comment. The same for every CI system. */

import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import type { Report, ThresholdResult } from '../../src/metrics/documents/report-document.ts'
import { keep, REPORT, readReport, seedNode, sideBySide } from './baseline.ts'
import { EXIT, type Job, messageOf, Refusal, variable } from './job.ts'
import { dataFolder, Mesh } from './mesh.ts'
import { type Call, call } from './program.ts'

export const COMMENT = 'comment.md'

/** How `vajra run` refuses, before it fires, a baseline that the suite has no use for. */
const NO_USE = 'no threshold is held against it'

const FIRST_BASELINE =
  'This run is the first baseline of the thresholds that were not judged, so they do not fail the job.'
const NO_BASELINE = 'In CI, a run on the base branch makes the baseline: let the job run there, and then here again.'

export interface Outcome {
  readonly code: number
  readonly isReported: boolean
  /** The folder `kept` has this run now. */
  readonly isKept: boolean
}

type Warn = (message: string) => void

/** Whatever goes wrong, the nodes are stopped, and there is a comment: an earlier one that says "passed" must not stay. */
export async function runSuite(job: Job, warn: Warn): Promise<Outcome> {
  const stopping = new AbortController()
  for (const name of ['SIGINT', 'SIGTERM']) process.on(name, () => stopping.abort())
  const file = (name: string) => join(job.folder, name)
  for (const name of [REPORT, 'report.html', COMMENT]) rmSync(file(name), { force: true })
  for (const folder of [job.folder, job.scratch]) mkdirSync(folder, { recursive: true })
  const mesh = new Mesh(job)
  let code: number
  let before: ReturnType<typeof baselineOf>
  let report: Report | undefined
  let isBaseline = false
  try {
    before = baselineOf(job, warn)
    const env = job.nodes > 0 ? await startMesh(mesh, job, stopping.signal, warn) : givenMesh(job)
    const how = { env, signal: stopping.signal }
    code = await fire(job, before?.file, how)
    if (existsSync(file(REPORT))) report = readReport(file(REPORT))
    if (job.setsBaseline && report !== undefined && canServe(report, code)) {
      isBaseline = isInProcess(job) || (await call([...job.program, 'baseline', report.runId], how)).code === 0
      if (!isBaseline) warn('This run has not become the baseline: see the log.')
    }
  } catch (thrown) {
    process.stderr.write(`${messageOf(thrown)}\n`)
    code = stopping.signal.aborted ? EXIT.interrupted : thrown instanceof Refusal ? thrown.exitCode : EXIT.failed
  } finally {
    await mesh.stop()
  }
  const isKept = isBaseline && !job.node
  if (isKept) keep(job)
  const blocks = blocksOf(job, code, report, before?.report)
  if (code === EXIT.crossed && report !== undefined && lacksOnlyBaseline(report)) {
    blocks.push(isBaseline ? FIRST_BASELINE : NO_BASELINE)
    if (isBaseline) {
      blocks[0] = blocks[0]!.replace(/^### ❌/, '### ⚠️')
      code = 0
    }
  }
  writeFileSync(file(COMMENT), `${blocks.join('\n\n')}\n`)
  return { code, isReported: report !== undefined, isKept }
}

function isInProcess({ node, nodes }: Job): boolean {
  return !node && nodes === 0
}

/** A file that was named has to be good; what was kept is done without. */
function baselineOf(job: Job, warn: Warn): { readonly file: string; readonly report: Report } | undefined {
  const file = resolve(job.baseline || join(job.kept, REPORT))
  if (!existsSync(file)) return undefined
  try {
    return { file, report: readReport(file) }
  } catch (thrown) {
    if (job.baseline) throw thrown
    warn('The report that was kept of the baseline cannot be read, and is left out.')
    return undefined
  }
}

function givenMesh({ node }: Job): NodeJS.ProcessEnv {
  const token = variable('LOAD_TOKEN')
  return node ? { VAJRA_NODE: node, ...(token && { VAJRA_TOKEN: token }) } : {}
}

/** A database that a node refuses, as that of a later version, would else fail every job until the cache forgets it. */
async function startMesh(mesh: Mesh, job: Job, signal: AbortSignal, warn: Warn): Promise<NodeJS.ProcessEnv> {
  if (!seedNode(job)) return mesh.start(signal)
  try {
    return await mesh.start(signal)
  } catch (thrown) {
    if (signal.aborted) throw thrown
    warn(`The nodes start anew, without the database of the baseline: ${messageOf(thrown)}`)
    await mesh.stop()
    rmSync(dataFolder(job), { recursive: true, force: true })
    return mesh.start(signal)
  }
}

async function fire(job: Job, baseline: string | undefined, how: Call): Promise<number> {
  const files = { html: 'report.html', json: REPORT, markdown: COMMENT }
  const outs = Object.entries(files).map(([format, name]) => `--out=${format}=${join(job.folder, name)}`)
  const suite = job.suite.startsWith('-') ? `./${job.suite}` : job.suite
  const rest = [suite, '--quiet', ...outs, ...job.flags]
  if (!isInProcess(job)) return (await call([...job.program, 'submit', '--follow', '--wait=30s', ...rest], how)).code
  const run = [...job.program, 'run', ...rest]
  if (baseline !== undefined) {
    const { code, said } = await call([...run, `--baseline=${baseline}`], { ...how, expected: NO_USE })
    if (code !== EXIT.invalid || !said.includes(NO_USE)) return code
  }
  return (await call(run, how)).code
}

/** Also a run that crossed a threshold: a branch that has become slower is what its pull requests begin with. */
function canServe({ status, complete, totals }: Report, code: number): boolean {
  return (code === 0 || code === EXIT.crossed) && status === 'completed' && complete === true && totals.succeeded > 0
}

function lacksOnlyBaseline({ thresholds }: Report): boolean {
  const failed = thresholds.filter(({ ok }) => !ok)
  const lacks = ({ expression, baseline, observed }: ThresholdResult) =>
    expression.includes('baseline') && baseline === undefined && observed !== null
  return failed.length > 0 && failed.every(lacks)
}

function blocksOf(job: Job, code: number, report?: Report, before?: Report): string[] {
  const file = join(job.folder, COMMENT)
  const written = existsSync(file) ? readFileSync(file, 'utf8').trim() : ''
  if (report === undefined || written === '') {
    // No word of the log: secrets are masked there, and would not be in a comment.
    const why = code === EXIT.invalid ? ': the suite, or a flag, is not valid' : ''
    const head = `### ❌ Load test: \`${job.name.replace(/[`\s]+/g, ' ')}\``
    return [head, `**It ended with exit code ${code}${why}.** The log of the job says more.`]
  }
  const isCompared = /^#### Against the baseline /m.test(written)
  if (before !== undefined && (!isCompared || job.baseline)) return [written, sideBySide(before, report)]
  return isCompared ? [written] : [written, 'There is no baseline to compare with yet.']
}
