/** Work for the end of this turn, when all has been fired that is due, or read that has come: so one write takes it all. */

export interface TurnWork {
  endOfTurn(): void
}

const due: TurnWork[] = []
let isAskedFor = false

/** TLS tells of one record at a time: while one is read, the turn lasts until the event loop has told of all. */
export const reading = { isRecord: false }

/** What is asked for meanwhile is done in the same go. */
export function atEndOfTurn(work: TurnWork): void {
  due.push(work)
  if (isAskedFor) return
  isAskedFor = true
  if (reading.isRecord) setImmediate(endTurn)
  else process.nextTick(endTurn)
}

function endTurn(): void {
  try {
    while (due.length > 0) due.shift()!.endOfTurn()
  } finally {
    isAskedFor = due.length > 0
    if (isAskedFor) setImmediate(endTurn)
  }
}
