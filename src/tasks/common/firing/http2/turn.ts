/** Work for the end of this turn of the event loop, when all has been read that there is: so one write takes it all. */

export interface TurnWork {
  endOfTurn(): void
}

const due: TurnWork[] = []

/** What is asked for meanwhile is done in the same go. */
export function atEndOfTurn(work: TurnWork): void {
  if (due.push(work) === 1) setImmediate(endTurn)
}

function endTurn(): void {
  let done = 0
  try {
    while (done < due.length) due[done++]!.endOfTurn()
  } finally {
    due.splice(0, done)
    if (due.length > 0) setImmediate(endTurn)
  }
}
