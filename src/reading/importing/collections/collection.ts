/** What clients such as Postman and Insomnia have in common: requests in folders, with variables and scripts. */

import { VajraError } from '../../../base/errors.ts'
import { isMap, type RawMap } from '../../../suite/notation/raw.ts'

/** A part of a text, as its client reads it. */
export type Piece =
  | string
  | { readonly kind: 'variable'; readonly name: string }
  /** What a suite makes up itself: `uuid`. */
  | { readonly kind: 'made'; readonly expression: string; readonly differs?: string }
  /** Out of the answer to the request with this id. */
  | { readonly kind: 'answer'; readonly request: string; readonly from: string; readonly name: string }
  /** What nothing here can give. */
  | { readonly kind: 'unknown'; readonly name: string; readonly why: string }

export interface Variable {
  readonly value: string
  readonly secret?: boolean
}
export type Variables = ReadonlyMap<string, Variable>

export interface Field {
  readonly name: string
  readonly value: string
  /** The value is the path of a file. */
  readonly isFile?: boolean
  readonly type?: string
  /** Under which a file is sent, where that is not its own. */
  readonly filename?: string
}

export type Body =
  | { readonly kind: 'text'; readonly text: string; readonly type: string }
  | { readonly kind: 'form' | 'multipart'; readonly fields: readonly Field[] }
  /** Its variables are JSON, as they were typed. */
  | { readonly kind: 'graphql'; readonly query: string; readonly operation: string; readonly variables: string }
  | { readonly kind: 'file'; readonly path: string }

export type Auth =
  | { readonly kind: 'basic'; readonly username: string; readonly password: string }
  | { readonly kind: 'header' | 'query'; readonly name: string; readonly value: string; readonly differs?: string }
  | {
      readonly kind: 'client'
      readonly secret: string
      /** As `oauth2` of a suite calls them. */
      readonly options: Readonly<Record<string, string>>
      readonly differs?: string | undefined
    }
  | { readonly kind: 'other'; readonly name: string }

export interface Script {
  readonly when: 'before' | 'after'
  readonly code: string
  readonly place: string
}

/** With all that it inherits. */
export interface Request {
  readonly id: string
  readonly name: string
  readonly place: string
  readonly method: string
  readonly url: string
  /** Behind what the URL has, and encoded where they are not yet. */
  readonly query: readonly Field[]
  /** A `+` in the query of the URL is no blank. */
  readonly encodesPlus?: boolean
  readonly headers: readonly Field[]
  readonly body: Body | undefined
  /** The client adds no content type to those of the headers. */
  readonly isUntyped: boolean
  readonly auth: Auth | undefined
  /** Whether it sends the cookies of the jar, and puts those of its answer there. */
  readonly cookies: { readonly sends: boolean; readonly keeps: boolean }
  readonly redirects: number
  readonly insecure: boolean
  /** The first that has a name wins. */
  readonly variables: readonly Variables[]
  readonly scripts: readonly Script[]
  /** What will not be as it was. */
  readonly differences: readonly string[]
}

export interface Folder {
  readonly name: string
  readonly items: readonly (Folder | Request)[]
}

export interface Collection extends Folder {
  readonly pieces: (text: string) => readonly Piece[]
}

/** What both clients follow unless they are told otherwise. */
export const REDIRECTS = 10

export const AS_BEARER = 'the token of OAuth 2.0 is sent as `authorization: Bearer …`'
export const NOT_FETCHED = 'the token of OAuth 2.0 is not fetched or renewed: only client credentials are'

const DEEPEST = 32

/** @throws VajraError where folders lie deeper than anybody keeps them */
export function checkDepth(path: readonly string[]): void {
  if (path.length <= DEEPEST) return
  throw refusal(`folders lie more than ${DEEPEST} deep in ${path[0]}`, 'move their requests up, and export again')
}

export function refusal(message: string, hint: string): VajraError {
  return new VajraError('SUITE_INVALID', message, { hint })
}

export function mapsOf(raw: unknown): readonly RawMap[] {
  return Array.isArray(raw) ? raw.filter(isMap) : []
}

export function enabled(raw: unknown): readonly RawMap[] {
  return mapsOf(raw).filter((entry) => entry.disabled !== true && entry.enabled !== false)
}

/** An entry of a table whose keys come from a file, and may be `constructor`. */
export function entryOf<T>(table: Readonly<Record<string, T>>, key: string): T | undefined {
  return Object.hasOwn(table, key) ? table[key] : undefined
}

/** Cuts a text at what a pattern, which has one group around all of it, finds. */
export function cut(text: string, pattern: RegExp, read: (found: string) => Piece | readonly Piece[]): Piece[] {
  return text.split(pattern).flatMap((part, index) => (index % 2 === 0 ? part : read(part)))
}
