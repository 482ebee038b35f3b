/** What the statements of one execution give, as JSON. It is written as text, so that numbers keep all their digits. */

import { LIMITS } from '../../../../base/limits.ts'

/** Of all rows. The rest of an answer is for what stands around them: 128 bytes for each of 1,000 statements. */
const ROOM = LIMITS.answerBytes - 128 * 1024

export class Results {
  /** Whether anybody looks. */
  readonly isWanted: boolean
  /** Rows that all statements have returned. */
  total = 0
  /** Of the statement that runs. */
  affectedRows = 0
  insertId: bigint | undefined
  readonly #maxRows: number
  readonly #ended: string[] = []
  #rows: string[] = []
  #count = 0
  #room = ROOM

  constructor(isWanted: boolean, maxRows: number) {
    this.isWanted = isWanted
    this.#maxRows = maxRows
  }

  /** Whether the next row is worth decoding. None is after one that was left out. @param bytes that it has at least */
  wants(bytes: number): boolean {
    return this.isWanted && this.#rows.length === this.#count && this.#count < this.#maxRows && bytes <= this.#room
  }

  /** @param json left out for a row that is only counted */
  add(json?: string): void {
    this.#count++
    this.total++
    if (json === undefined) return
    const bytes = Buffer.byteLength(json) + 1
    if (bytes > this.#room) return
    this.#room -= bytes
    this.#rows.push(json)
  }

  endStatement(): void {
    if (!this.isWanted) return
    const id = this.insertId === undefined ? '' : `,"insertId":${this.insertId}`
    const cut = this.#rows.length < this.#count ? ',"truncated":true' : ''
    const counts = `"rowCount":${this.#count},"affectedRows":${this.affectedRows}`
    this.#ended.push(`{"rows":[${this.#rows.join()}],${counts}${id}${cut}}`)
    this.#rows = []
    this.#count = 0
    this.affectedRows = 0
    this.insertId = undefined
  }

  json(isTransaction: boolean): string | undefined {
    if (!this.isWanted) return undefined
    return isTransaction ? `{"results":[${this.#ended.join()}]}` : this.#ended[0]
  }
}
