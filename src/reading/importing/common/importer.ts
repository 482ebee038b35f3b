/** What every importer has to be: a pure function from a file of another tool to a suite as plain data. */

import type { Remarks } from './remarks.ts'

/** As other tools read their files: of two keys of one name the last counts. */
export const YAML_OF_OTHERS = { merge: true, uniqueKeys: false, logLevel: 'error' } as const

export interface ForeignFile {
  /** As users have named it; empty for standard input. */
  readonly name: string
  readonly text: string
  /** The text as JSON or YAML; undefined where it is neither. */
  readonly data: unknown
  /** Of a file beside it that is not in UTF-8: `text` is then not what it holds, so it can be named and not copied. */
  readonly isBinary?: boolean
  /** Of such a file: its text, where it is in that encoding. */
  readonly textIn?: (encoding: string) => string | undefined
  /** What is to be said where its encoding is a guess. */
  readonly doubt?: string | undefined
}

export interface ImportContext {
  readonly remarks: Remarks
  /** Further files that were named, as environments. */
  readonly others: readonly ForeignFile[]
  /** A file that the first one names, relative to that; undefined where it cannot be read. */
  readonly beside: (path: string) => ForeignFile | undefined
  /** The path by which the suite names such a file. */
  readonly pathOf: (path: string) => string
  /** Which of the file's environments is taken. */
  readonly environment?: string | undefined
  /** What becomes of pictures, styles, scripts and fonts in a recording. */
  readonly staticFiles: 'leave' | 'group'
  /** Hosts in a recording that are of the application, beside the site of its pages. */
  readonly ownHosts?: readonly string[] | undefined
}

/** A map of a suite, as docs/suite.md has it. Keys that are undefined are left out. */
export type Written = Record<string, unknown>

export interface Draft {
  /**
   * URLs may be whole, names any text, and credentials literal: those are put right for all formats alike. Texts that are
   * no templates have to be escaped.
   */
  readonly suite: Written
  /** To be written beside the suite, by the names that it has for them. */
  readonly files?: ReadonlyMap<string, string | Uint8Array>
  /** What the file had where the suite has `{{env.NAME}}`, by that name: for a run without an import. */
  readonly secrets?: ReadonlyMap<string, string>
}

export interface Importer {
  /** For `--from`. */
  readonly name: string
  /** For people: `Artillery script`. */
  readonly title: string
  /** Quick, and false for suites of our own and for other formats. */
  recognises(file: ForeignFile): boolean
  /** @throws VajraError SUITE_INVALID where nothing can be made of it, with places and what to do */
  read(file: ForeignFile, context: ImportContext): Draft
}
