/**
 * One comparison: a server, what we fire at it, and who else does the same. Each file in `cases` exports one or more as
 * `cases`; `cases/http1.ts` is an example.
 */

import { globSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { CountingTarget } from '../peers/measure.ts'
import type { Task, Tool } from '../peers/tool.ts'
import type { Certificate } from '../support/certificate.ts'

/** What a server is started with. */
export interface Place {
  /** Empty, and only this server's. */
  readonly folder: string
  /** What to put before its command, so that it runs on the CPU of targets. */
  readonly inside: readonly string[]
  /** For 127.0.0.1, trusted by all who fire; null where there is no openssl. */
  readonly certificate: Certificate | null
}

/** It counts the operations itself: what a tool says of its own work is not asked for. */
export interface Server extends CountingTarget {
  /** At once: for a process that is about to exit. */
  kill(): void
}

export interface Peer {
  /** `closed` fires for `task.seconds` at `task.url`; `parse` throws where its output shows that the run was no good. */
  readonly tool: Tool
  /** The most that ours may take for an operation, as a multiple of what this one takes; null for no aim. */
  readonly aim: number | null
}

export interface Case {
  /** For `--only`. */
  readonly name: string
  /** For the table, such as `HTTP/2 GET, 64 streams`. */
  readonly title: string
  /** A sentence or two below the table: the server, the operation, how each tool is set. */
  readonly method: string
  /** Programs that the server needs on the PATH. */
  readonly needs: readonly string[]
  start(place: Place): Promise<Server>
  /** Our scenario without `name`; its `load` is as many users as the task has connections unless it has one. */
  scenario(task: Task): Readonly<Record<string, unknown>>
  readonly peers: readonly Peer[]
}

/** In the order of their files' names. */
export async function findCases(): Promise<readonly Case[]> {
  const files = globSync(join(import.meta.dirname, 'cases/*.ts')).sort()
  const modules = await Promise.all(files.map((file) => import(pathToFileURL(file).href)))
  return modules.flatMap(({ cases = [] }: { readonly cases?: readonly Case[] }) => cases)
}
