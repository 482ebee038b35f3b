/** The answers of a HAR file, by method, path and query. */

import { entriesOf } from '../../src/reading/importing/har/entries.ts'
import { mapOf } from '../../src/suite/notation/raw.ts'
import { inTurn, MADE_UP, type ReadRecording } from './recording.ts'

export const harRecording: ReadRecording = ({ log }) => {
  const entries = entriesOf(mapOf(log)).filter(({ isCached }) => !isCached)
  const next = inTurn<(typeof entries)[number]>()
  return {
    answerTo(method, url) {
      const entry = next(entries.filter((one) => one.method === method && one.url !== null && isAlike(one.url, url)))
      if (entry === undefined) return 'unknown'
      if (entry.status === 0) return 'untold'
      // A suite has no cache, so it asks for the whole.
      const status = entry.status === 304 ? 200 : entry.status
      return { status, headers: entry.answerHeaders, body: entry.answer() }
    },
  }
}

function isAlike(recorded: URL, asked: URL): boolean {
  if (recorded.pathname !== asked.pathname || recorded.searchParams.size !== asked.searchParams.size) return false
  return [...asked.searchParams].every(([name, value]) =>
    recorded.searchParams.has(name, value === MADE_UP ? undefined : value),
  )
}
