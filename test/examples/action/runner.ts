/** Plays `action.yml` as GitHub documents composite actions. What it does not know of their language fails the test. */

import assert from 'node:assert/strict'
import type { ChildProcess } from 'node:child_process'
import { cpSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs'
import { basename, isAbsolute, join } from 'node:path'
import { parse } from 'yaml'
import { shell, type Variables } from './shell.ts'

export const ROOT = join(import.meta.dirname, '../../..')

interface Step {
  readonly id: string
  readonly if?: string
  readonly 'continue-on-error'?: boolean
  readonly run?: string
  readonly shell?: string
  readonly env?: Variables
  readonly uses?: string
  readonly with?: Variables
}

export const ACTION = parse(readFileSync(join(ROOT, 'action.yml'), 'utf8')) as {
  readonly inputs: Record<string, { readonly default?: string }>
  readonly outputs: Record<string, { readonly value: string }>
  readonly runs: { readonly steps: readonly Step[] }
}

/** Inputs of other actions, of those that their own `action.yml` has; with `!` where they must be given. */
const INPUTS: Readonly<Record<string, readonly string[]>> = {
  'actions/setup-node': ['node-version', 'package-manager-cache'],
  'actions/cache/restore': ['path!', 'key!', 'restore-keys'],
  'actions/cache/save': ['path!', 'key!'],
  'actions/upload-artifact': ['name', 'path!', 'overwrite'],
}

export interface Play {
  readonly inputs: Variables
  /** A push to `main` where there is none. */
  readonly pull?: number
  /** More of the event. */
  readonly event?: object
  readonly token?: string
  readonly variables?: Variables
  /** The id of a step that fails. */
  readonly failing?: string
  /** Is given the process of the step `run`; the job counts as cancelled then. */
  readonly cancel?: (child: ChildProcess) => Promise<void>
}

export class Runner {
  /** Oldest first. */
  readonly caches: { key: string; path: string; ref: string; folder: string }[] = []
  readonly #folder: string
  readonly #api: string

  constructor(folder: string, api: string) {
    this.#folder = folder
    this.#api = api
  }

  async play({ inputs, pull, event, token = 'of-the-job', variables, failing, cancel }: Play) {
    for (const name of Object.keys(inputs)) assert.ok(name in ACTION.inputs, `input ${name}`)
    const files = mkdtempSync(join(this.#folder, 'job-'))
    const ref = pull ? `${pull}/merge` : 'main'
    const env = { ...this.#variables(files, ref, pull, event), ...variables }
    const outputs: Record<string, Variables> = {}
    const artifacts: Record<string, Variables> = {}
    const [ran, state] = [[] as string[], { code: 0, log: '', isCancelled: false }]
    const read = (term: string): string => {
      const [context, name = '', , output = ''] = term.split('.')
      if (term === 'github.token') return token
      if (context === 'inputs' && name in ACTION.inputs) return inputs[name] ?? fill(ACTION.inputs[name]?.default ?? '')
      assert.ok(context === 'steps' && ACTION.runs.steps.some(({ id }) => id === name), term)
      return outputs[name]?.[output] ?? ''
    }
    const fill = (text: string) => text.replace(/\$\{\{ (.*?) \}\}/g, (_, term) => read(term))
    const filled = (map: Variables = {}) => Object.fromEntries(Object.entries(map).map(([k, v]) => [k, fill(v)]))
    const holds = (term: string) => {
      if (term === 'always()') return true
      if (term === 'success()') return state.code === 0 && !state.isCancelled
      if (term === '!cancelled()') return !state.isCancelled
      const [, left = '', operator, right] = /^(\S+) ([=!]=) '(.*)'$/.exec(term) ?? assert.fail(term)
      return (read(left) === right) === (operator === '==')
    }
    for (const step of ACTION.runs.steps) {
      const terms = step.if?.replace(/^\$\{\{ | \}\}$/g, '').split(' && ') ?? []
      if (![...terms, ...(step.if?.includes('()') ? [] : ['success()'])].every(holds)) continue
      ran.push(step.id)
      if (step.id === failing) {
        if (!step['continue-on-error']) state.code ||= 1
        continue
      }
      if (step.run === undefined) {
        outputs[step.id] = this.#use(step.uses ?? '', filled(step.with), ref, artifacts)
        continue
      }
      assert.equal(step.shell, 'bash')
      const GITHUB_OUTPUT = join(files, step.id)
      writeFileSync(GITHUB_OUTPUT, '')
      const { child, ended } = shell(fill(step.run), this.#folder, { ...env, ...filled(step.env), GITHUB_OUTPUT })
      if (step.id === 'run' && cancel) state.isCancelled = await cancel(child).then(() => true)
      const { code, log } = await ended
      Object.assign(state, { code: state.code || code, log: state.log + log })
      const lines = readFileSync(GITHUB_OUTPUT, 'utf8').matchAll(/^(.*?)=(.*)$/gm)
      outputs[step.id] = Object.fromEntries([...lines].map(([, name, value]) => [name, value]))
    }
    const given = Object.entries(ACTION.outputs).map(([name, { value }]) => [name, fill(value)] as const)
    const summary = readFileSync(join(files, 'summary'), 'utf8')
    return { ...state, ran, artifacts, summary, steps: outputs, outputs: Object.fromEntries(given) }
  }

  #variables(files: string, ref: string, pull: number | undefined, event?: object): Variables {
    const request = pull && { pull_request: { number: pull, head: { sha: 'feedc0de'.repeat(5) } } }
    writeFileSync(
      join(files, 'event'),
      JSON.stringify({ ...request, ...event, repository: { default_branch: 'main' } }),
    )
    writeFileSync(join(files, 'summary'), '')
    return {
      GITHUB_ACTION_PATH: ROOT,
      GITHUB_API_URL: this.#api,
      GITHUB_BASE_REF: pull ? 'main' : '',
      GITHUB_EVENT_NAME: pull ? 'pull_request' : 'push',
      GITHUB_EVENT_PATH: join(files, 'event'),
      GITHUB_REF_NAME: ref,
      GITHUB_REF_TYPE: 'branch',
      GITHUB_REPOSITORY: 'ada/shop',
      GITHUB_RUN_ID: '77',
      GITHUB_SERVER_URL: 'https://github.example',
      GITHUB_SHA: 'ab'.repeat(20),
      GITHUB_STEP_SUMMARY: join(files, 'summary'),
      RUNNER_TEMP: join(this.#folder, 'temp'),
    }
  }

  #use(action: string, given: Variables, ref: string, artifacts: Record<string, Variables>): Variables {
    const known = INPUTS[/^(.*)@[0-9a-f]{40}$/.exec(action)?.[1] ?? ''] ?? assert.fail(action)
    for (const name of Object.keys(given)) assert.ok(known.includes(name) || known.includes(`${name}!`), name)
    for (const name of known) assert.ok(!name.endsWith('!') || given[name.slice(0, -1)], name)
    const { path = '', key = '', name = '' } = given
    if (action.includes('cache')) assert.match(key, /^[^,]{1,512}$/)
    if (action.includes('cache')) assert.ok(!isAbsolute(path), 'runners with other folders find the cache too')
    if (action.includes('cache/save')) {
      assert.ok(!this.caches.some((cache) => cache.key === key), 'a key is written once')
      const folder = mkdtempSync(join(this.#folder, 'cache-'))
      cpSync(join(this.#folder, path), folder, { recursive: true })
      this.caches.push({ key, path, ref, folder })
    } else if (action.includes('cache/restore')) {
      const seen = this.caches.filter((cache) => cache.path === path && [ref, 'main'].includes(cache.ref))
      const prefixes = [key, ...(given['restore-keys']?.split('\n').filter(Boolean) ?? [])]
      const [found] = prefixes.flatMap((prefix) => seen.findLast((cache) => cache.key.startsWith(prefix)) ?? [])
      if (found) cpSync(found.folder, join(this.#folder, path), { recursive: true })
    } else if (action.includes('upload')) {
      assert.match(name, /^[^":<>|*?\\/\r\n]+$/)
      const paths = path.trim().split('\n')
      artifacts[name] = Object.fromEntries(paths.map((file) => [basename(file), readFileSync(file, 'utf8')]))
      return { 'artifact-url': 'https://github.example/ada/shop/actions/runs/77/artifacts/5' }
    }
    return {}
  }
}
