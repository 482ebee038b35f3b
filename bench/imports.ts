/**
 * How much of other people's files is carried over. FOLDER has a folder for each format, each with a SOURCES.tsv whose first
 * column names its files. With `--play` each valid suite is also taken once, against a server of the benchmark's own.
 *
 *     npm run bench:imports -- FOLDER [FORMAT…] [--play] [--cli dist/bin/vajra.js] [--each] [--json] [--save]
 */

import { existsSync, readFileSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { EXIT, messageOf, VajraError } from '../src/base/errors.ts'
import { readForeign, surroundingsOf } from '../src/cli/suites/importing/foreign-files.ts'
import { type Imported, importSuite } from '../src/reading/importing/import-suite.ts'
import { IMPORTERS } from '../src/reading/importing/importers.ts'
import { type Outcome, PLAYED_HEAD, playedRow } from './imports/outcome.ts'
import { play } from './imports/play.ts'
import { benchmark, publish, say } from './support/benchmark.ts'
import { markdownTable } from './support/tables.ts'

const PAGE = {
  file: 'RESULTS-imports.md',
  title: 'What is carried over from public files, counted',
  command: 'npm run bench:imports -- FOLDER --play --save',
  told: 'how it is counted',
  anchor: '#what-importers-carry-over-npm-run-benchimports',
}

const SOURCES = join(import.meta.dirname, '../bin/vajra.ts')
/** Suites that are played side by side. */
const LANES = 2

const HEAD = [
  'format',
  'files',
  'read',
  'valid suite',
  'without a touch',
  'parts',
  'as they are',
  'with a difference',
  'left out',
]

function tried(path: string, format: string): Imported | string {
  try {
    const file = readForeign(path)
    const imported = importSuite(file, surroundingsOf(file, dirname(path)))
    return imported.format === format ? imported : `it is taken for ${imported.format}`
  } catch (thrown) {
    return `${thrown instanceof VajraError ? 'refused' : 'DEFECT'}: ${messageOf(thrown)}`
  }
}

/** @returns its row, and the files whose suites are valid */
function carriedOver(folder: string, format: string, isEachTold: boolean): { row: string[]; valid: string[] } {
  const names = readFileSync(join(folder, 'SOURCES.tsv'), 'utf8')
    .split('\n')
    .map((line) => line.split('\t')[0]!)
  const paths = names
    .filter((name) => name !== '')
    .map((name) => join(folder, name))
    .filter(existsSync)
  const read = paths.flatMap((path) => {
    const outcome = tried(path, format)
    const trouble =
      typeof outcome === 'string' ? outcome : outcome.problems.map((one) => `${one.path}: ${one.message}`)[0]
    if (trouble !== undefined) say(`${path}: ${trouble}`)
    if (typeof outcome === 'string') return []
    if (isEachTold) say(`${path}: ${outcome.whole}, ${outcome.changed}, ${outcome.leftOut.length}`)
    return [{ ...outcome, path }]
  })
  const valid = read.filter(({ problems }) => problems.length === 0)
  const untouched = valid.filter(({ changed, leftOut }) => changed + leftOut.length === 0)
  const sums = [
    (one: Imported) => one.whole,
    (one: Imported) => one.changed,
    (one: Imported) => one.leftOut.length,
  ].map((count) => read.reduce((sum, one) => sum + count(one), 0))
  const parts = sums.reduce((sum, count) => sum + count)
  const counts = [paths, read, valid, untouched].map(({ length }) => String(length))
  const shares = sums.map((sum) => `${Math.round((100 * sum) / Math.max(1, parts))} %`)
  return { row: [format, ...counts, String(parts), ...shares], valid: valid.map(({ path }) => path) }
}

async function playAll(paths: readonly string[], cli: string, isEachTold: boolean): Promise<Outcome[]> {
  const outcomes: Outcome[] = []
  const waiting = paths.values()
  const lane = async () => {
    for (const path of waiting) {
      const outcome = await play(path, cli)
      outcomes.push(outcome)
      const { verdict, sent, reasons } = outcome
      if (isEachTold || verdict === 'failed' || verdict === 'not played')
        say([`${path}: ${verdict}, ${sent} sent`, ...reasons].join('\n  '))
    }
  }
  await Promise.all(Array.from({ length: LANES }, lane))
  return outcomes
}

async function main(): Promise<number> {
  const off = { type: 'boolean', default: false } as const
  const options = { play: off, cli: { type: 'string', default: SOURCES }, each: off, json: off, save: off } as const
  const { values, positionals } = parseArgs({ allowPositionals: true, options })
  const [folder, ...only] = positionals
  if (folder === undefined) throw new Error('name the folder with the files')
  if (values.save && !values.play) throw new Error('the page has both tables: give --play with --save')
  const formats = IMPORTERS.map(({ name }) => name)
    .filter((name) => (only.length === 0 || only.includes(name)) && existsSync(join(folder, name, 'SOURCES.tsv')))
    .sort()
  const [rows, played]: [string[][], string[][]] = [[], []]
  for (const format of formats) {
    const { row, valid } = carriedOver(join(folder, format), format, values.each)
    rows.push(row)
    if (values.play) played.push(playedRow(format, await playAll(valid, resolve(values.cli), values.each)))
  }
  const tables = [markdownTable(HEAD, rows), ...(values.play ? [markdownTable(PLAYED_HEAD, played)] : [])]
  const data = { head: HEAD, rows, ...(values.play && { played: { head: PLAYED_HEAD, rows: played } }) }
  publish(PAGE, { text: tables.join('\n\nEach valid suite, taken once:\n\n'), data }, values)
  return EXIT.ok
}

await benchmark('imports', main)
