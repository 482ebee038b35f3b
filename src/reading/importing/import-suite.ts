/** From a file of another tool to the text of a suite, and what became of each of its parts. */

import { parse } from 'yaml'
import { type Problem, VajraError } from '../../base/errors.ts'
import { isMap, listOf } from '../../suite/notation/raw.ts'
import { parseSuite } from '../suites/parse.ts'
import {
  type Draft,
  type ForeignFile,
  type ImportContext,
  type Importer,
  type Written,
  YAML_OF_OTHERS,
} from './common/importer.ts'
import { type LeftOut, leftOutLines, Remarks } from './common/remarks.ts'
import { type Credentials, takeOutCredentials } from './finishing/credentials.ts'
import { takeOutOtherSecrets } from './finishing/other-secrets.ts'
import { suiteText } from './finishing/suite-text.ts'
import {
  dropOwnHeaders,
  mendNames,
  putInOrder,
  shareHeaders,
  shortenRequests,
  takeOutTarget,
} from './finishing/tidy.ts'
import { IMPORTERS, LEAVING_SECRETS, OF_DATA, WITH_OTHERS } from './importers.ts'
import { whyUnread } from './unread.ts'

/** Of what is left out, so many stand in the suite. */
const LISTED = 30

export interface Imported {
  readonly format: string
  readonly title: string
  readonly text: string
  readonly files: NonNullable<Draft['files']>
  /** Parts that mean what they meant, and those with a difference. */
  readonly whole: number
  readonly changed: number
  readonly leftOut: readonly LeftOut[]
  /** The comments of the suite. */
  readonly comments: readonly string[]
  /** Never to be written anywhere. */
  readonly credentials: Credentials
  /** Of the environment, that have to be set where it runs. */
  readonly variables: readonly string[]
  /** What keeps the suite from being valid, with places in its text. */
  readonly problems: readonly Problem[]
}

export interface ImportOptions extends Partial<Omit<ImportContext, 'remarks'>> {
  /** Name of its importer, where it is not to be recognised. */
  readonly format?: string | undefined
  /** The caller sets the variables of credentials itself. Their names begin so, apart from those that people have set. */
  readonly ownPrefix?: string
}

/** It is read as data when that is first asked for. */
export function foreignFile(name: string, text: string): ForeignFile {
  let read: { readonly data: unknown } | undefined
  return {
    name,
    text,
    get data() {
      read ??= { data: dataOf(text) }
      return read.data
    },
  }
}

function dataOf(text: string): unknown {
  for (const read of [JSON.parse, (yaml: string) => parse(yaml, YAML_OF_OTHERS)]) {
    try {
      const data: unknown = read(text)
      return isMap(data) || Array.isArray(data) ? data : undefined
    } catch {
      // Then it is of the next kind, or of neither.
    }
  }
  return undefined
}

export function importerOf(file: ForeignFile): Importer | undefined {
  return IMPORTERS.find((importer) => importer.recognises(file))
}

/** @throws VajraError SUITE_INVALID where nothing can be made of it, OPTION_INVALID for a format that is none */
export function importSuite(file: ForeignFile, { format, ownPrefix = '', ...given }: ImportOptions = {}): Imported {
  const importer = format === undefined ? importerOf(file) : IMPORTERS.find(({ name }) => name === format)
  if (importer === undefined) throw (format === undefined && whyUnread(file, false)) || unknown(file, format)
  checkFiles(importer, file, given.others ?? [])
  const remarks = new Remarks()
  const context: ImportContext = {
    others: [],
    beside: () => undefined,
    pathOf: (path) => path,
    staticFiles: 'leave',
    ...given,
    remarks,
  }
  const { suite, files = new Map(), secrets = [] } = importer.read(file, context)
  const fileName = file.name.split(/[\\/]/).at(-1)!
  mendNames(suite, fileName.replace(/\..*/s, ''))
  if (file.doubt !== undefined) remarks.comment(suite, file.doubt, 'name')
  const credentials: Credentials = new Map([...takeOutCredentials(suite, remarks, ownPrefix), ...secrets])
  // A file that is run as it is gives no suite that anybody would commit, and needs no variables on the nodes for these.
  if (ownPrefix === '' && LEAVING_SECRETS.includes(importer)) takeOutOtherSecrets(suite, remarks, credentials.keys())
  dropOwnHeaders(suite)
  takeOutTarget(suite)
  shareHeaders(suite, remarks)
  shortenRequests(suite, remarks)
  putInOrder(suite)
  const { whole, changed, looks, leftOuts: leftOut } = remarks
  const text = suiteText(suite, looks, heading(`${importer.title} ${fileName}`.trim(), leftOut))
  const parsed = parseSuite({ text: withAnyTarget(text), format: 'yaml' })
  const comments = [...new Set(looks.map((look) => look.text))]
  const problems = parsed.ok ? [] : parsed.problems
  return {
    format: importer.name,
    title: importer.title,
    text,
    files,
    whole,
    changed,
    leftOut,
    comments,
    credentials,
    variables: variablesOf(suite),
    problems,
  }
}

/** @throws VajraError for a file that would be passed over, or blamed for something else than its syntax */
function checkFiles(importer: Importer, file: ForeignFile, others: readonly ForeignFile[]): void {
  const [other] = others
  if (other !== undefined && !WITH_OTHERS.includes(importer)) {
    throw new VajraError('OPTION_INVALID', `${other.name} would not be read: this format has no further files`, {
      hint: 'import each file by itself',
    })
  }
  if (!OF_DATA.includes(importer)) return
  for (const one of [file, ...others]) {
    const why = one.data === undefined ? whyUnread(one, true) : undefined
    if (why !== undefined) throw why
  }
}

/** What `env` lists without a value, and what references name. */
function variablesOf(suite: Written): string[] {
  const listed = listOf(suite.env)
    .map(String)
    .filter((entry) => !entry.includes('='))
  const named = [...JSON.stringify(suite).matchAll(/(?<=[" (])env:(\w+)(?=[",)])|\{\{env\.(\w+)\}\}/g)].map(
    ([, one, other]) => one ?? other!,
  )
  const given = listOf(suite.env).map((entry) => /^(\w+)=/.exec(String(entry))?.[1])
  return [...new Set([...listed, ...named])].filter((name) => !given.includes(name))
}

/** A target of the environment is filled in where the suite is run. */
function withAnyTarget(text: string): string {
  return text.replace(/^target: .*\{\{\s*env\..*$/m, 'target: http://target.invalid/')
}

function heading(source: string, leftOut: readonly LeftOut[]): string[] {
  const lines = leftOutLines(leftOut)
  const listed = lines.slice(0, LISTED).map((line) => `- ${line}`)
  const more = lines.length > LISTED ? [`- and ${lines.length - LISTED} more, which vajra import --json lists`] : []
  return [`Imported from the ${source}.`, ...(leftOut.length === 0 ? [] : ['Not carried over:', ...listed, ...more])]
}

function unknown({ name }: ForeignFile, format: string | undefined): VajraError {
  const names = IMPORTERS.map((importer) => importer.name).join(', ')
  if (format !== undefined)
    return new VajraError('OPTION_INVALID', `there is no format ${JSON.stringify(format)}`, {
      hint: `there are ${names}`,
    })
  const hint = `name it with --from, to be told what is wrong with the file: ${names}`
  return new VajraError('SUITE_INVALID', `the format of ${name || 'the input'} is not recognised`, { hint })
}
