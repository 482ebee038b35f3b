/**
 * What became of each part of a file. A part is one thing that its author has said: a request, a check, an extraction, a
 * pause, a phase of the load, a source of data, a threshold, a piece of code. Each is counted once.
 */

export interface Look {
  /** A map or list of the suite; with `key`, that entry of it. */
  readonly at: object
  readonly key?: string | number
  readonly text: string
}

export interface LeftOut {
  /** In the file: a line, a path, or the name of the part. */
  readonly place: string
  /** What it is, and what to do where there is a way. No value of the file: it may be a secret. */
  readonly text: string
}

export class Remarks {
  /** Parts that mean in the suite what they meant. */
  whole = 0
  /** Parts that are in it with a difference, or by a guess. */
  changed = 0
  readonly looks: Look[] = []
  readonly leftOuts: LeftOut[] = []

  carried(parts = 1): void {
    this.whole += parts
  }

  /** A part that is carried over, and needs a look: it gets a comment. */
  look(at: object, text: string, key?: string | number): void {
    this.changed++
    this.comment(at, text, key)
  }

  /** A comment on what is no part of the file, or is counted already. */
  comment(at: object, text: string, key?: string | number): void {
    this.looks.push({ at, text, ...(key !== undefined && { key }) })
  }

  leftOut(place: string, text: string): void {
    this.leftOuts.push({ place, text })
  }
}

/** For formats that say nothing of a load: one that harms nobody. */
export function firstLoad(remarks: Remarks): Record<string, unknown> {
  const load = { users: 1, iterations: 1 }
  remarks.comment(
    load,
    'the file has no load: this takes the steps once. For a test write { rate: 10/s, duration: 1m }',
  )
  return load
}

/** A line for each thing that is said, with the first place that it is said of. */
export function leftOutLines(all: readonly LeftOut[]): string[] {
  return [...Map.groupBy(all, ({ text }) => text)].map(([text, same]) => {
    return `${same[0]!.place}${same.length > 1 ? ` and ${same.length - 1} more` : ''}: ${text}`
  })
}

/** Of a file of data in another encoding. */
export const copiedAsUtf8 = (path: string, encoding = 'UTF-16 or else as Windows-1252'): string =>
  `${path} is not in UTF-8: this is a copy of it, read as ${encoding}`
