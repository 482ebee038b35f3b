/** What has waited through a standstill is not sent when things move again: it would come on top of what is asked for. */

/** No connection and no answer for so long is a standstill, in milliseconds. What overtaxed servers drop comes sooner. */
export const STANDSTILL_MS = 3000
/** What has waited for so long through one is not sent after it, in milliseconds. */
export const LATE_MS = 1000
/** Cause of failures that come of it. */
export const HELD_BACK = 'HELD_BACK'
