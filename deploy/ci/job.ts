/** What a job is asked to do, read from the variables `LOAD_…`. */

import { createHash } from 'node:crypto'
import { existsSync } from 'node:fs'
import { normalize } from 'node:path'

export const EXIT = { failed: 1, crossed: 99, invalid: 104, interrupted: 105 } as const

const MOST_NODES = 16

/** What the user can mend: told without a trace. */
export class Refusal extends Error {
  readonly exitCode: number

  constructor(message: string, exitCode: number = EXIT.invalid) {
    super(message)
    this.exitCode = exitCode
  }
}

export interface Inputs {
  readonly suite: string
  readonly name: string
  /** Tells the test from others, in letters that every key, file name and comment may have. */
  readonly id: string
  readonly flags: readonly string[]
  /** How many to start. With none, and without `node`, the suite runs in one process. */
  readonly nodes: number
  /** This and the next two are empty where they are not given. */
  readonly node: string
  readonly baseline: string
  readonly vajra: string
  readonly setsBaseline: boolean
  readonly comments: boolean
}

export interface Job extends Inputs {
  /** The command that is `vajra`. */
  readonly program: readonly string[]
  /** For the reports. */
  readonly folder: string
  /** The baseline that the CI system keeps between jobs. */
  readonly kept: string
  /** For what nodes write. */
  readonly scratch: string
}

/** What is being tested: a change that is asked for, or a branch. */
export type Occasion = 'default-branch' | 'branch' | 'other'

export function variable(name: string): string {
  return process.env[name]?.trim() ?? ''
}

export function digest(text: string): string {
  return createHash('sha256').update(text).digest('hex').slice(0, 8)
}

/** @param called what the user knows an input as. @throws Refusal with all that is wrong */
export function readInputs(occasion: Occasion, called: (input: string) => string): Inputs {
  const problems: string[] = []
  const given = (input: string) => variable(variableOf(input))
  const refuse = (input: string, why: string) => problems.push(`${called(input)}: ${why}`)
  const choice = (input: string, words: readonly string[]) => {
    const word = given(input) || words[0]
    if (!words.includes(word ?? '')) refuse(input, `write one of ${words.join(', ')}`)
    return word
  }
  const [suite, node, baseline, target] = [given('suite'), given('node'), given('baseline'), given('target')]
  if (!existsSync(suite))
    refuse('suite', `there is no file "${suite}"; check the repository out, and give a path in it`)
  if (baseline && !existsSync(baseline)) refuse('baseline', `there is no file "${baseline}"; give a JSON report`)
  const nodes = given('nodes') || (node || baseline ? '0' : '1')
  if (!/^\d+$/.test(nodes) || Number(nodes) > MOST_NODES) refuse('nodes', `write a number from 0 to ${MOST_NODES}`)
  else if (node && given('nodes')) refuse('nodes', `leave it out, or ${called('node')}: a mesh is started or used`)
  const sets = choice('set-baseline', ['auto', 'true', 'false'])
  const comments = choice('comment', ['true', 'false']) === 'true'
  const lines = given('flags')
    .split('\n')
    .map((line) => line.trim())
    .filter(Boolean)
  if (lines.some((line) => !line.startsWith('-'))) refuse('flags', 'write one flag on each line, as --rate 50/s')
  if (problems.length > 0) throw new Refusal(problems.join('\n'))

  const name = given('name') || normalize(suite)
  // A mesh has one baseline of a suite, and a CI system one for each branch.
  const isBase = occasion === 'default-branch' || (occasion === 'branch' && !node)
  return {
    ...{ suite, name, node, baseline, comments },
    id: `${name.replace(/\W+/g, '-').slice(-60).replace(/^-|-$/g, '')}-${digest(name)}`,
    flags: [...(target ? [`--target=${target}`] : []), ...lines.flatMap(wordsOf)],
    nodes: Number(nodes),
    vajra: given('vajra'),
    setsBaseline: sets === 'auto' ? isBase && !baseline : sets === 'true',
  }
}

export function variableOf(input: string): string {
  return `LOAD_${input.toUpperCase().replaceAll('-', '_')}`
}

/** All behind the flag is its value, with or without quotes around it. */
function wordsOf(line: string): string[] {
  const [, flag, value] = /^([^\s=]+)\s+(.*)$/.exec(line) ?? []
  return flag === undefined || value === undefined ? [line] : [flag, value.replace(/^(["'])(.*)\1$/, '$2')]
}

export function messageOf(thrown: unknown): string {
  if (!(thrown instanceof Error)) return String(thrown)
  return thrown.cause instanceof Error ? `${thrown.message}: ${thrown.cause.message}` : thrown.message
}
