/** The steps of `action.yml`: `node github.ts prepare|run|stop|tell`. */

import { randomUUID } from 'node:crypto'
import { appendFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { asking, patiently, Refused } from './asking.ts'
import { footer, putComment } from './comments.ts'
import { digest, type Job, messageOf, type Occasion, Refusal, readInputs, variable } from './job.ts'
import { clearAway } from './mesh.ts'
import { install } from './program.ts'
import { COMMENT, runSuite } from './run-suite.ts'

interface Event {
  readonly pull_request?: { readonly number: number; readonly head: { readonly sha: string } }
  readonly merge_group?: { readonly base_ref: string }
  readonly repository?: { readonly default_branch?: string }
}

const event = JSON.parse(readFileSync(variable('GITHUB_EVENT_PATH'), 'utf8')) as Event

function annotate(kind: 'warning' | 'error', message: string): void {
  console.log(`::${kind}::${message.replace(/[%\r\n]/g, encodeURIComponent)}`)
}

function setOutputs(outputs: Readonly<Record<string, string | number | boolean>>): void {
  const lines = Object.entries(outputs).map(([name, value]) => `${name}=${value}\n`)
  appendFileSync(variable('GITHUB_OUTPUT'), lines.join(''))
}

function prepared(): Job {
  return JSON.parse(readFileSync(variable('LOAD_JOB'), 'utf8')) as Job
}

/** Events as `issue_comment` name the default branch whatever they check out, so they set no baseline unasked. */
function occasion(): Occasion {
  const isOfBranch = ['push', 'schedule', 'workflow_dispatch'].includes(variable('GITHUB_EVENT_NAME'))
  if (!isOfBranch || variable('GITHUB_REF_TYPE') !== 'branch') return 'other'
  // Schedules run on the default branch, and their event need not name it.
  const isDefault =
    variable('GITHUB_EVENT_NAME') === 'schedule' || variable('GITHUB_REF_NAME') === event.repository?.default_branch
  return isDefault ? 'default-branch' : 'branch'
}

/** A merge queue runs on a branch of its own, and has no `GITHUB_BASE_REF`. */
function baseBranch(): string {
  const queued = event.merge_group?.base_ref.replace(/^refs\/heads\//, '')
  return queued ?? (variable('GITHUB_BASE_REF') || variable('GITHUB_REF_NAME'))
}

function prepare(): void {
  const inputs = readInputs(occasion(), (input) => `input ${input}`)
  const home = join(variable('RUNNER_TEMP'), 'vajra', inputs.id)
  // The cache finds only what was saved under the same path, and only one in the workspace is the same on all runners.
  const kept = `.vajra-${inputs.id}`
  rmSync(kept, { recursive: true, force: true })
  mkdirSync(home, { recursive: true })
  const folder = mkdtempSync(join(home, 'run-'))
  const job: Job = {
    ...inputs,
    program: install(inputs.vajra),
    folder,
    kept: resolve(kept),
    scratch: join(folder, 'nodes'),
  }
  writeFileSync(join(folder, 'job.json'), JSON.stringify(job))
  // What is in the cache never changes: each run has a key of its own, and the newest that begins alike is restored.
  const prefixOf = (branch: string) => `vajra-${job.id}-${digest(branch)}-`
  const prefix = prefixOf(baseBranch())
  const usual = event.repository?.default_branch
  setOutputs({
    ...{ job: join(folder, 'job.json'), folder, kept, artifact: `vajra-${job.id}` },
    'restore-key': job.baseline || job.node ? '' : prefix,
    'fallback-key': job.setsBaseline || usual === undefined ? '' : prefixOf(usual),
    'save-key': `${prefix}${randomUUID()}`,
  })
}

async function run(): Promise<void> {
  const warnings: string[] = []
  // What a target answers is in the log, and must not be taken for commands to the runner.
  const resume = randomUUID()
  console.log(`::stop-commands::${resume}`)
  const outcome = await runSuite(prepared(), (message) => warnings.push(message)).finally(() =>
    console.log(`::${resume}::`),
  )
  for (const message of warnings) annotate('warning', message)
  setOutputs({ 'exit-code': outcome.code, reported: outcome.isReported, keep: outcome.isKept })
}

async function tell(): Promise<void> {
  const job = prepared()
  const repository = variable('GITHUB_REPOSITORY')
  const log = `${variable('GITHUB_SERVER_URL')}/${repository}/actions/runs/${variable('GITHUB_RUN_ID')}`
  const commit = event.pull_request?.head.sha ?? variable('GITHUB_SHA')
  const links = { 'the whole report': variable('LOAD_REPORT_URL'), log }
  const text = readFileSync(join(job.folder, COMMENT), 'utf8') + footer(commit, links)
  appendFileSync(variable('GITHUB_STEP_SUMMARY'), text)
  const number = event.pull_request?.number
  if (!job.comments || number === undefined) return
  try {
    await patiently(() => comment(`/repos/${repository}/issues`, number, job.id, text))
  } catch (thrown) {
    const mayNot = thrown instanceof Refused && thrown.lacksRight
    const hint = mayNot ? ' The token needs pull-requests: write, which that of a fork never has.' : ''
    annotate('warning', `No comment was written: ${messageOf(thrown)}.${hint} The summary of the job has its text.`)
  }
}

async function comment(issues: string, number: number, test: string, text: string): Promise<void> {
  const headers = { accept: 'application/vnd.github+json', 'x-github-api-version': '2022-11-28' }
  const ask = asking(variable('GITHUB_API_URL'), variable('LOAD_GITHUB_TOKEN'), headers)
  const author = await ask('GET', '/user').then(
    async (response) => ((await response.json()) as { login: string }).login,
    (thrown: unknown) => {
      // The token of a job is that of an app, which is no user.
      if (thrown instanceof Refused && thrown.lacksRight) return variable('LOAD_COMMENT_AUTHOR')
      throw thrown
    },
  )
  await putComment<{ readonly user: { readonly login: string } | null }>(
    {
      ask,
      path: `${issues}/${number}/comments`,
      change: (id) => ['PATCH', `${issues}/comments/${id}`],
      isOwn: ({ user }) => user?.login === author,
    },
    test,
    text,
  )
}

function stop(): void {
  const job = prepared()
  clearAway(job)
  rmSync(job.kept, { recursive: true, force: true })
}

const STEPS: Readonly<Record<string, () => unknown>> = { prepare, run, tell, stop }

try {
  await STEPS[process.argv[2] ?? '']!()
} catch (thrown) {
  if (!(thrown instanceof Refusal)) throw thrown
  annotate('error', thrown.message)
  process.exitCode = thrown.exitCode
}
