/** The GitHub Action and the GitLab template: their steps are played here, with the real program. */

import assert from 'node:assert/strict'
import { cpSync, existsSync, globSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { parse } from 'yaml'
import { until } from '../../examples/support/asking.ts'
import { Cluster } from '../../examples/support/cluster.ts'
import { PROGRAM } from '../support/program.ts'
import { Forge } from './action/forge.ts'
import { ACTION, type Play, ROOT, Runner } from './action/runner.ts'
import { shell, type Variables } from './action/shell.ts'

const BOT = 'github-actions[bot]'
const JUDGED = /#### Against the baseline [\s\S]*\| All requests \| p95 \|/
const SIDE_BY_SIDE = /#### Against the baseline [\s\S]*is not judged[\s\S]*\| p95 \| [\d.]+ms \| [\d.]+ms \|/
/** Little CPU time, and no requests but those of the suite. */
const QUIET = { VAJRA_WORKERS: '1', VAJRA_PACING: 'eco', VAJRA_NO_PREFLIGHT: 'true' }

describe('in CI', () => {
  let cluster: Cluster
  let forge: Forge
  let runner: Runner
  const at = (...path: string[]) => join(cluster.folder, ...path)
  const play = ({ inputs, variables, ...rest }: Play) =>
    runner.play({
      inputs: { suite: 'shop.yaml', vajra: PROGRAM, ...inputs },
      variables: { ...QUIET, ...variables },
      ...rest,
    })
  const reportOf = ({ artifacts }: Awaited<ReturnType<typeof play>>) =>
    JSON.parse(Object.values(artifacts)[0]?.['report.json'] ?? '')

  function writeSuite(file: string, threshold: string): void {
    const scenarios = [{ name: 'browse', load: { rate: '10/s', duration: '1s' }, http: '/shop' }]
    cluster.write(
      file,
      JSON.stringify({ name: 'shop', target: forge.url, scenarios, thresholds: { requests: [threshold] } }),
    )
  }

  /** A `vajra` that notes the process of each node. */
  function noting(): { vajra: string; pids: () => number[] } {
    const script = `#!/bin/sh\n[ "$1" = node ] && echo $$ >> '${at('pids')}'\nexec node '${PROGRAM}' "$@"\n`
    writeFileSync(at('noting'), script, { mode: 0o755 })
    writeFileSync(at('pids'), '')
    return { vajra: at('noting'), pids: () => readFileSync(at('pids'), 'utf8').match(/\d+/g)?.map(Number) ?? [] }
  }

  /** An orphan that nobody has waited for is still there, but has no command line. */
  function isRunning(pid: number): boolean {
    try {
      process.kill(pid, 0)
      return process.platform !== 'linux' || readFileSync(`/proc/${pid}/cmdline`).length > 0
    } catch {
      return false
    }
  }

  beforeEach(async () => {
    cluster = new Cluster({}, PROGRAM)
    forge = new Forge()
    await forge.start()
    runner = new Runner(cluster.folder, forge.url)
    writeSuite('shop.yaml', 'count>=baseline-10%')
  })

  afterEach(async () => {
    forge.close()
    await cluster.close()
    assert.deepEqual(forge.faults, [])
  })

  describe('the GitHub Action', () => {
    it('puts no expression into a script, pins other actions, and has each input in its manual', () => {
      for (const { run } of ACTION.runs.steps) assert.doesNotMatch(run ?? '', /\$\{\{/)
      for (const { uses } of ACTION.runs.steps) assert.match(uses ?? '', /^$|@[0-9a-f]{40}$/)
      const manual = readFileSync(join(ROOT, 'docs/ci.md'), 'utf8')
      for (const name of Object.keys({ ...ACTION.inputs, ...ACTION.outputs }))
        assert.ok(manual.includes(`\`${name}\``), name)
    })

    it('starts a mesh, keeps the run of the base branch, and fails a pull request after upload and comment', async () => {
      const { vajra, pids } = noting()
      const main = await play({ inputs: { vajra, nodes: '2' } })
      assert.equal(main.code, 0, main.log)
      assert.match(main.summary, /^### ⚠️.*first baseline/s)
      assert.equal(reportOf(main).coverage.nodes.length, 2)
      assert.equal(forge.fired.length, 10)
      assert.deepEqual(forge.comments, [])

      // Into a branch that has no baseline of its own.
      const variables = { GITHUB_BASE_REF: 'next' }
      const pull = await play({ inputs: { vajra, flags: '--rate 5/s' }, pull: 3, variables })
      assert.deepEqual([pull.code, pull.outputs['exit-code']], [99, '99'], pull.log)
      assert.deepEqual(pull.ran, ['runtime', 'prepare', 'restore', 'run', 'stop', 'upload', 'tell', 'verdict'])
      assert.equal(reportOf(pull).thresholds[0].baseline.runId, reportOf(main).runId)
      assert.match(Object.values(pull.artifacts)[0]?.['report.html'] ?? '', /^<!doctype html>/i)
      const [{ body } = assert.fail('no comment')] = forge.by(BOT, 3)
      assert.match(body, JUDGED)
      assert.ok(body.endsWith(pull.summary))
      assert.ok(body.includes(`Commit feedc0de · [the whole report](${pull.outputs['report-url']})`))
      assert.deepEqual(pids().map(isRunning), [false, false, false])
      assert.deepEqual(globSync(at('.vajra*')), [])
    })

    it('runs in one process against a file, takes inputs as text, and passes without upload or comment', async () => {
      const odd = '$(touch made); `touch made` "\''
      const main = await play({ inputs: { nodes: '0', name: odd, flags: `--tag note=${odd}\n\n--duration '500ms'` } })
      assert.equal(main.code, 0, main.log)
      assert.deepEqual([reportOf(main).tags, forge.fired.length], [{ note: odd }, 5])
      assert.ok(!existsSync(at('made')))

      writeSuite('plain.yaml', 'count>0')
      const baseline = cluster.write('main.json', JSON.stringify(reportOf(main)))
      const pull = await play({
        inputs: { suite: 'plain.yaml', baseline },
        pull: 3,
        token: 'of-a-fork',
        failing: 'upload',
      })
      assert.equal(pull.code, 0, pull.log)
      assert.match(pull.summary, SIDE_BY_SIDE)
      assert.match(
        pull.log,
        /^::warning::No comment was written: .* 403 \(Resource not .*\)\. The token needs pull-requests: write/m,
      )
      assert.doesNotMatch(pull.log, /no threshold is held/)
      assert.deepEqual([forge.fired.length, forge.comments], [15, []])
    })

    it('uses a mesh that is there, with its token and its baseline', async () => {
      const token = 'a-token-of-the-mesh-that-is-long'
      const { http } = await cluster.startNode('own', ['--http-token', token, '--pacing', 'eco'])
      const inputs = { node: http, token, flags: '--duration=500ms' }
      const main = await play({ inputs })
      const pull = await play({ inputs, pull: 3 })
      assert.deepEqual([main.code, pull.code], [0, 0], main.log + pull.log)
      assert.equal(reportOf(pull).thresholds[0].baseline.runId, reportOf(main).runId)
      assert.match(forge.by(BOT, 3)[0]?.body ?? '', JUDGED)
      assert.deepEqual([runner.caches, cluster.alive().length], [[], 1])
      assert.ok(!pull.log.includes(token))
    })

    it('updates only its own comment on that test, on whichever page it is', async () => {
      // A program that ends without a report: the comment says so.
      const ending = (code: number) => ({ nodes: '0', vajra: cluster.write('ends.js', `process.exit(${code})`) })
      assert.equal((await play({ inputs: ending(104), pull: 3 })).code, 104)
      const [{ body: first } = assert.fail('no comment')] = forge.comments.splice(0)
      assert.match(first, /`shop\.yaml`.*104: the suite, or a flag, is not valid/s)
      const copy = forge.add(3, 'eve', first)
      const other = forge.add(3, BOT, first.replace('shop-yaml', 'cart-yaml'))
      for (let count = 0; count < 210; count++) forge.add(3, 'eve', 'Looks good.')
      const own = forge.add(3, BOT, first)
      await play({ inputs: ending(107), pull: 3 })
      assert.deepEqual(
        [copy, other, own].map(({ body }) => /exit code (\d+)/.exec(body)?.[1]),
        ['104', '104', '107'],
      )
      assert.equal(forge.comments.length, 213)

      await play({ inputs: { ...ending(1), 'github-token': 'of-ada' }, pull: 3 })
      assert.deepEqual([forge.by('ada', 3).length, own.body.includes('exit code 107')], [1, true])
    })

    it('looks for the baseline of the branch that a merge queue leads to', async () => {
      const keyOf = async (rest: Omit<Play, 'inputs'>) =>
        (await play({ inputs: {}, failing: 'run', ...rest })).steps.prepare?.['restore-key'] ?? assert.fail('no key')
      const variables = { GITHUB_EVENT_NAME: 'merge_group', GITHUB_REF_NAME: 'gh-readonly-queue/main/pr-3' }
      const event = { merge_group: { base_ref: 'refs/heads/main' } }
      assert.equal(await keyOf({ variables, event }), await keyOf({}))
    })

    it('stops its nodes when the step is killed', async () => {
      const { vajra, pids } = noting()
      const cancel: Play['cancel'] = async (child) => {
        await until('a node', 20_000, () => pids().length > 0 && globSync(at('temp/**/pids')).length > 0)
        child.kill('SIGKILL')
      }
      const { ran } = await play({ inputs: { vajra }, pull: 3, cancel })
      assert.equal(ran.at(-1), 'stop')
      await until('its end', 2000, () => !pids().some(isRunning))
    })

    it('tells all that is wrong with its inputs, before it installs', async () => {
      const { code, log, ran } = await play({ inputs: { suite: 'none.yaml', nodes: '17', comment: 'yes', vajra: '' } })
      assert.deepEqual([code, ran.at(-1)], [104, 'prepare'])
      assert.match(
        log,
        /^::error::input suite: there is no file "none.yaml".*%0Ainput nodes: .* 0 to 16%0Ainput comment/m,
      )
    })

    it('builds its own checkout, once', async () => {
      cpSync(join(ROOT, 'deploy/ci'), at('action/deploy/ci'), { recursive: true })
      for (const folder of ['scripts', 'built/bin']) mkdirSync(at('action', folder), { recursive: true })
      cluster.write('action/package.json', '{ "type": "module" }')
      cluster.write('action/built/LICENSES.txt', '')
      cluster.write('action/built/bin/vajra.js', 'process.exit(42)')
      cluster.write('action/scripts/build.ts', "import { renameSync } from 'node:fs'\nrenameSync('built', 'dist')")
      writeFileSync(at('npm'), '#!/bin/sh\necho "$@" >> asked\n', { mode: 0o755 })
      const job = { inputs: { vajra: '', nodes: '0' }, variables: { GITHUB_ACTION_PATH: at('action'), PATH: at() } }
      assert.deepEqual([(await play(job)).code, (await play(job)).code], [42, 42])
      assert.match(readFileSync(at('action/asked'), 'utf8'), /^ci --ignore-scripts --include=dev .*\n$/)
    })
  })

  describe('the GitLab template', () => {
    const template = parse(readFileSync(join(ROOT, 'deploy/ci/gitlab.yml'), 'utf8'))['.vajra']

    async function job(variables: Variables): Promise<{ code: number; log: string; artifacts: string }> {
      const env = {
        ...QUIET,
        ...{ CI_API_V4_URL: `${forge.url}/api/v4`, CI_PROJECT_ID: '9', CI_DEFAULT_BRANCH: 'main' },
        ...{ CI_JOB_ID: '5', CI_JOB_NAME: 'load test', CI_JOB_TOKEN: 'of-the-job', CI_COMMIT_SHA: 'ab'.repeat(20) },
        ...{ CI_JOB_URL: 'https://gitlab.example/ada/shop/-/jobs/5', LOAD_SUITE: 'shop.yaml', LOAD_VAJRA: PROGRAM },
        ...variables,
      }
      const ending = await shell(template.script.join('\n'), at(), env).ended
      assert.deepEqual(await shell(template.after_script.join('\n'), at(), env).ended, { code: 0, log: '' })
      assert.equal(template.artifacts.when, 'always')
      const artifacts = mkdtempSync(at('artifacts-'))
      for (const path of template.artifacts.paths) {
        cpSync(at(path), join(artifacts, path), { recursive: true })
        rmSync(at(path), { recursive: true })
      }
      return { ...ending, artifacts }
    }

    it('compares with the artifacts of the target branch, and updates its own note', async () => {
      const main = await job({ LOAD_HOME: ROOT, CI_COMMIT_BRANCH: 'main' })
      assert.equal(main.code, 0, main.log)
      forge.artifacts = main.artifacts

      const request = {
        ...{ CI_MERGE_REQUEST_IID: '4', CI_MERGE_REQUEST_PROJECT_ID: '9', CI_MERGE_REQUEST_TARGET_BRANCH_NAME: 'main' },
        ...{ LOAD_HOME: ROOT, LOAD_GITLAB_TOKEN: 'of-ada', LOAD_FLAGS: '--rate 5/s' },
      }
      const first = await job(request)
      assert.equal(first.code, 99, first.log)
      const [own = assert.fail('no note')] = forge.by('ada', 4)
      assert.match(own.body, JUDGED)
      const [, linked = ''] = /jobs\/5\/artifacts\/file\/(.*?)\)/.exec(own.body) ?? []
      assert.match(readFileSync(join(first.artifacts, linked), 'utf8'), /^<!doctype html>/i)

      for (let count = 0; count < 110; count++) forge.add(4, 'grace', own.body)
      const second = await job({
        ...request,
        LOAD_NODES: '0',
        CI_MERGE_REQUEST_TARGET_BRANCH_NAME: 'next/2',
        CI_MERGE_REQUEST_SOURCE_BRANCH_SHA: 'feedc0de'.repeat(5),
      })
      assert.equal(second.code, 99, second.log)
      assert.match(own.body, SIDE_BY_SIDE)
      assert.match(own.body, /Commit feedc0de/)
      assert.equal(forge.comments.length, 111)

      const branch = { LOAD_HOME: ROOT, CI_COMMIT_BRANCH: 'next', LOAD_SET_BASELINE: 'false' }
      const third = await job({ ...branch, LOAD_NODES: '0', LOAD_VAJRA: 'true' })
      assert.ok(!existsSync(join(third.artifacts, 'vajra-report/baseline')), 'what is borrowed is not handed on')
    })

    it('clones its scripts, and does not fail for want of a token', async () => {
      cpSync(join(ROOT, 'deploy/ci'), at('source/deploy/ci'), { recursive: true })
      const commit = 'git init -qb main && git add . && git -c user.name=a -c user.email=a@example.org commit -qm a'
      assert.equal((await shell(commit, at('source'), {}).ended).code, 0)
      const { code, log } = await job({
        ...{ LOAD_SOURCE: `file://${at('source')}`, TMPDIR: at(), CI_MERGE_REQUEST_IID: '4' },
        ...{ LOAD_NODES: '0', LOAD_VAJRA: 'true' },
      })
      assert.equal(code, 0, log)
      assert.match(log, /No comment was written: .* set LOAD_GITLAB_TOKEN/)
    })
  })
})
