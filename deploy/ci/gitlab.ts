/** The job of `gitlab.yml`: `node gitlab.ts run|stop`. */

import { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs'
import { writeFile } from 'node:fs/promises'
import { join, resolve } from 'node:path'
import { asking, patiently } from './asking.ts'
import { DATABASE, REPORT } from './baseline.ts'
import { footer, putComment } from './comments.ts'
import { type Job, messageOf, type Occasion, Refusal, readInputs, variable, variableOf } from './job.ts'
import { clearAway } from './mesh.ts'
import { install } from './program.ts'
import { COMMENT, runSuite } from './run-suite.ts'

/** The artifacts of the job, as the template names them. */
const FOLDER = 'vajra-report'
const KEPT = `${FOLDER}/baseline`
const DOWNLOAD_MS = 300_000

const scratch = resolve('.vajra', `nodes-${variable('CI_JOB_ID')}`)
const api = variable('CI_API_V4_URL')
const token = variable('LOAD_GITLAB_TOKEN')
const request = variable('CI_MERGE_REQUEST_IID')
/** The pipeline of a fork runs in another project than the merge request is in. */
const project = `/projects/${variable('CI_MERGE_REQUEST_PROJECT_ID') || variable('CI_PROJECT_ID')}`

function warn(message: string): void {
  console.error(`warning: ${message}`)
}

function occasion(): Occasion {
  const branch = variable('CI_COMMIT_BRANCH')
  if (request || !branch) return 'other'
  return branch === variable('CI_DEFAULT_BRANCH') ? 'default-branch' : 'branch'
}

/** That of the base branch; without one, for a run that sets none, that of the default branch. @returns whether it is that */
async function fetchBaseline(job: Job): Promise<boolean> {
  const usual = variable('CI_DEFAULT_BRANCH')
  const base = variable('CI_MERGE_REQUEST_TARGET_BRANCH_NAME') || variable('CI_COMMIT_BRANCH') || usual
  await fetchOf(base, job)
  if (base === usual || job.setsBaseline || existsSync(join(job.kept, REPORT))) return false
  await fetchOf(usual, job)
  return true
}

/** From the artifacts of this job in the last pipeline that succeeded on a branch. Caches do not leave a protected one. */
async function fetchOf(branch: string, { kept, nodes }: Job): Promise<void> {
  const artifacts = `${api}${project}/jobs/artifacts/${encodeURIComponent(branch)}/raw/${KEPT}`
  const headers = token ? { 'private-token': token } : { 'job-token': variable('CI_JOB_TOKEN') }
  const signal = AbortSignal.timeout(DOWNLOAD_MS)
  mkdirSync(kept, { recursive: true })
  for (const name of nodes > 0 ? [REPORT, DATABASE] : [REPORT]) {
    const url = `${artifacts}/${name}?job=${encodeURIComponent(variable('CI_JOB_NAME'))}`
    const first = await fetch(url, { headers, signal, redirect: 'manual' })
    // To where the files are stored, which gets no token.
    const location = first.headers.get('location')
    const response = location === null ? first : await fetch(new URL(location, url), { signal })
    const bytes = await response.bytes()
    if (response.status === 404) return
    if (!response.ok) throw new Error(`GitLab answered with ${response.status}`)
    await writeFile(join(kept, name), bytes)
  }
}

async function comment({ id, folder }: Job, isReported: boolean): Promise<void> {
  if (!token) throw new Error('the token of a job may not; set LOAD_GITLAB_TOKEN to one with the scope api')
  const ask = asking(api, token)
  const user = (await (await ask('GET', '/user')).json()) as { readonly id: number }
  const path = `${project}/merge_requests/${request}/notes`
  const log = variable('CI_JOB_URL')
  const links = { 'the whole report': isReported ? `${log}/artifacts/file/${FOLDER}/report.html` : '', log }
  // With merged results, the commit of the job is one that nobody has made.
  const commit = variable('CI_MERGE_REQUEST_SOURCE_BRANCH_SHA') || variable('CI_COMMIT_SHA')
  await putComment<{ readonly author: { readonly id: number } }>(
    { ask, path, change: (note) => ['PUT', `${path}/${note}`], isOwn: ({ author }) => author.id === user.id },
    id,
    readFileSync(join(folder, COMMENT), 'utf8') + footer(commit, links),
  )
}

async function run(): Promise<number> {
  const inputs = readInputs(occasion(), variableOf)
  if (resolve(inputs.baseline).startsWith(`${resolve(FOLDER)}/`))
    throw new Refusal(`LOAD_BASELINE: this job writes ${FOLDER} anew; copy the file to another place first`)
  const job: Job = { ...inputs, program: install(inputs.vajra), folder: resolve(FOLDER), kept: resolve(KEPT), scratch }
  // An earlier stage may have left its own.
  rmSync(job.kept, { recursive: true, force: true })
  const isBorrowed =
    !job.baseline &&
    !job.node &&
    (await fetchBaseline(job).catch((thrown) => warn(`The baseline was not fetched: ${messageOf(thrown)}.`)))
  const { code, isReported } = await runSuite(job, warn)
  // On a branch, a baseline that was not replaced stays among the artifacts, where the next pipeline looks for it.
  if (request || isBorrowed) rmSync(job.kept, { recursive: true, force: true })
  if (request && job.comments)
    await patiently(() => comment(job, isReported)).catch((thrown) =>
      warn(`No comment was written: ${messageOf(thrown)}.`),
    )
  return code
}

try {
  if (process.argv[2] === 'stop') clearAway({ scratch })
  else process.exitCode = await run()
} catch (thrown) {
  if (!(thrown instanceof Refusal)) throw thrown
  console.error(thrown.message)
  process.exitCode = thrown.exitCode
}
