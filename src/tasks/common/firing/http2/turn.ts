/** Work for the end of this turn of the event loop, when all has been read that there is: so one write takes it all. */

export interface TurnWork {
  endOfTurn(): void
}

const due: TurnWork[] = []
/** Somebody will end the turn. */
let isSeenTo = false

/** What is asked for meanwhile is done in the same go. */
export function atEndOfTurn(work: TurnWork): void {
  due.push(work)
  if (beginTurn()) setImmediate(endTurn)
}

/**
 * For who knows when all has been read, and so saves the way through the event loop.
 *
 * @returns whether the caller has to call {@link endTurn}
 */
export function beginTurn(): boolean {
  if (isSeenTo) return false
  isSeenTo = true
  return true
}

export function endTurn(): void {
  try {
    while (due.length > 0) due.shift()!.endOfTurn()
  } finally {
    isSeenTo = due.length > 0
    if (isSeenTo) setImmediate(endTurn)
  }
}
