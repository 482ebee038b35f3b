/** When a rate has been tried for long enough, and what came of it: a sequential test, looked at after every second. */

import { KEEPING_UP, type LimitTrial, SENDING } from '../../documents/steering-document.ts'
import { FEWEST_SECONDS } from '../judging/excess.ts'
import type { Gauge } from '../judging/gauge.ts'
import type { Stretch } from '../judging/stretch.ts'

/**
 * On the way up a rate is left as soon as nothing speaks against it, and while closing in as soon as it is clear. Only a
 * proof lasts its whole time, unless it breaks. So a wrong "held" is cheap, and mended by the proof.
 */
export type TrialKind = 'climb' | 'probe' | 'proof'

/** Of one condition in a trial. */
export interface Share {
  readonly bad: number
  readonly all: number
  /** The part that may be bad; 0 where a count does not tell whether it is kept. */
  readonly allowed: number
  /** It has ended the trial. */
  readonly isBroken: boolean
}

export interface Trial extends LimitTrial {
  readonly kind: TrialKind
  /** Iterations a second that succeeded, where a rate broke and that was less than it: a guess of the limit. */
  readonly done: number | null
  /** A latency was close to its bound, on either side, and no queue grew: the limit is near. */
  readonly isNear: boolean
  readonly shares: readonly Share[]
}

const CLIMB_SECONDS = 2
const PROBE_SECONDS = 8
/** So many bad seconds in a row end a proof that is broken, however good it began. */
const BAD_IN_A_ROW = 5
/** A queue that grows by this part of the requests is not left to grow until a condition breaks. */
const STEEP = 0.1
/** Of a bound. */
const NEAR = 0.12

type Outcome = { readonly broken: Gauge | 'behind' | 'short' | null; readonly sure: boolean }

export interface Attempt {
  readonly rate: number
  readonly kind: TrialKind
}

/**
 * Null while it has to go on.
 *
 * @param texts of the conditions
 */
export function judge(
  stretch: Stretch,
  attempt: Attempt,
  proofSeconds: number,
  texts: readonly string[],
): Trial | null {
  const outcome = outcomeOf(stretch, attempt.kind, attempt.kind === 'proof' ? proofSeconds : PROBE_SECONDS)
  if (outcome === null) return null
  const { broken, sure } = outcome
  const { at, seconds, gauges, pace, worst } = stretch
  const generator = broken === null ? undefined : stretch.blame(broken)
  const names = { behind: KEEPING_UP, short: SENDING }
  return {
    at,
    seconds,
    ...attempt,
    broke: broken && (typeof broken === 'string' ? names[broken] : texts[gauges.indexOf(broken)]!),
    sure,
    observed: gauges.map(({ observed }) => observed),
    ...(generator && { generator }),
    room: stretch.hasRoom,
    done: broken !== null && pace.done > 0 && pace.done < 0.95 * attempt.rate - 1 ? pace.done : null,
    shares: gauges.map((gauge) => {
      const { bad, all, allowed, planned } = gauge
      return { bad, all, allowed: planned?.expression.aggregation === 'avg' ? 0 : allowed, isBroken: gauge === broken }
    }),
    isNear: worst.isTime && Math.abs((worst.ratio ?? 0) - 1) < NEAR && !stretch.isFallingBehind && !stretch.isShort,
  }
}

function outcomeOf(stretch: Stretch, kind: TrialKind, longest: number): Outcome | null {
  const { seconds, gauges } = stretch
  const broken = gauges.filter(({ isBroken }) => isBroken)
  const isOver = seconds >= longest
  const clearly = broken.find(({ isClear }) => isClear)
  if (clearly !== undefined) return { broken: clearly, sure: true }
  if (stretch.isFallingBehind && (isOver || stretch.growth > STEEP))
    return { broken: broken[0] ?? 'behind', sure: true }
  if (isOver && stretch.isSlowingDown) return { broken: broken[0] ?? 'behind', sure: true }
  if (stretch.isClearlyShort || (isOver && stretch.isShortAgain)) return { broken: broken[0] ?? 'short', sure: true }
  // At the low rates of the way up, two failures by chance are more than 1 %.
  const counted = broken.filter(({ excess }) => kind !== 'climb' || excess.isBeyondChance)
  const lasting = counted.find(({ excess }) => isOver || excess.inARow >= BAD_IN_A_ROW)
  if (lasting !== undefined) return { broken: lasting, sure: false }
  if (isOver && stretch.isLosing) return { broken: 'behind', sure: true }
  const isCalm = stretch.growth === 0 && !stretch.isShort
  const held = { broken: null, sure: isCalm && seconds >= FEWEST_SECONDS && gauges.every(isSurelyKept) }
  if (isOver) return held
  if (kind === 'proof' || broken.length > 0 || !isCalm) return null
  const isFine = gauges.every((gauge) => (kind === 'climb' ? gauge.all > 0 : isSurelyKept(gauge)))
  // Among the many requests that a slow target has in flight, a queue takes longer to show.
  const least = (kind === 'climb' ? CLIMB_SECONDS : FEWEST_SECONDS) + Math.floor(stretch.lagMs / 1000)
  return isFine && seconds >= least ? held : null
}

const isSurelyKept = ({ isClear, bad, all }: Gauge): boolean => isClear || (bad === 0 && all > 0)
