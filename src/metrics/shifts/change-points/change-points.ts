/**
 * The changes of one series. Each candidate is judged between its neighbours; the weakest that fails is given up, which leaves
 * its neighbours more to be judged by, until all that are left hold. docs/internals/measuring.md has the method.
 */

import { bestSplit, candidatesIn } from './candidates.ts'
import { evidenceFor, isTowering } from './evidence.ts'
import { ln } from './logarithm.ts'
import { type ChangePoint, isRise, runningSums, type Series, type Stretch } from './series.ts'
import { courseOf, isOneSlope, SUDDEN, shapeOf } from './shape.ts'

/** Points on either side that a change is judged by, where there are as many; and so many times those of its shorter side. */
const REACH = 60
const TIMES_THE_SHORTER = 4

/** What a gradual change needs beyond a sudden one, as -2 ln p: both of its ends were chosen to fit. */
const FOR_GRADUAL = 8

/** A level is brief that lasts less than so many times the shortest. */
const BRIEF = 2

interface Judged extends ChangePoint {
  /** Where a jump fits best. */
  readonly at: number
  /** What it was judged by. */
  readonly room: Stretch
  /** Its evidence less what is needed. */
  readonly margin: number
  readonly holds: boolean
}

/** @param chance of finding one in a series that has none, were its noise autoregressive and normal */
export function changePointsIn(series: Series, chance: number): ChangePoint[] {
  const candidates = candidatesIn(series)
  if (candidates.length === 0) return []
  // Bonferroni: every point might have been the place.
  const needed = 2 * ln(series.values.length / chance)
  const sums = runningSums(series.values)
  const all = candidates.map((at) => unproven(at, 0))
  const judge = (index: number) => {
    const one = all[index]
    if (one === undefined) return
    const room = roomOf(series, all[index - 1], one, all[index + 1])
    if (room[0] !== one.room[0] || room[1] !== one.room[1]) all[index] = judged(series, sums, room, needed)
  }
  const nextToGo = () => (all.every(({ holds }) => holds) ? stairOf(all, series) : weakestOf(all))
  for (let known = -1; known !== all.length; ) {
    known = all.length
    for (const index of all.keys()) judge(index)
    for (let weakest = nextToGo(); weakest >= 0; weakest = nextToGo()) {
      all.splice(weakest, 1)
      // Its neighbours may move, which changes what they and theirs are judged by.
      for (const offset of [-1, 0, -1, -2, 1]) judge(weakest + offset)
    }
  }
  return joined(all, series.shortest)
}

function unproven(at: number, margin: number): Judged {
  return { at, from: at, to: at, before: 0, after: 0, room: [at, at], margin, holds: false }
}

/** The weaker of the first two that are one slope; -1 where there are none. */
function stairOf(all: readonly Judged[], { values }: Series): number {
  const index = all.findIndex((one, place) => {
    const next = all[place + 1]
    if (next === undefined || isRise(one) !== isRise(next)) return false
    const [first] = one.room
    const within = ({ from, to }: Judged): Stretch => [from - first, to - first]
    return one.room[1] > next.room[0] && isOneSlope(values.subarray(first, next.room[1]), within(one), within(next))
  })
  return index < 0 || all[index]!.margin <= all[index + 1]!.margin ? index : index + 1
}

/** Of those that fail. */
function weakestOf(all: readonly Judged[]): number {
  return all.reduce(
    (worst, one, index) => (!one.holds && one.margin < (all[worst]?.margin ?? Infinity) ? index : worst),
    -1,
  )
}

function roomOf({ values, shortest }: Series, former: Judged | undefined, { at }: Judged, next?: Judged): Stretch {
  const first = former === undefined ? 0 : Math.max(former.at, former.holds ? Math.min(former.to, at - shortest) : 0)
  const end = values.length
  const last = next === undefined ? end : Math.min(next.at, next.holds ? Math.max(next.from, at + shortest) : end)
  const reach = Math.max(REACH, TIMES_THE_SHORTER * Math.min(at - first, last - at))
  return [Math.max(first, at - reach), Math.min(last, at + reach)]
}

function judged(series: Series, sums: Float64Array, room: Stretch, needed: number): Judged {
  const [first, last] = room
  const { shortest } = series
  const { at, difference } = bestSplit(sums, room, shortest)
  // Most end here, which saves their tests. The smallest go first.
  if (Math.abs(difference) < series.least) return unproven(at, Math.abs(difference) - needed - FOR_GRADUAL - 1)
  const values = series.values.subarray(first, last)
  const { passage, drifts } = shapeOf(values, at - first)
  const [from, to] = [first + passage[0], first + passage[1]]
  const isGradual = to > from
  // The ends of a slope may be all that there is of its levels.
  const least = Math.max(shortest, Math.floor((to - from) / 10))
  const most = drifts ? 2 * shortest : Math.max(least, REACH)
  const old: Stretch = [Math.max(first, from - most), Math.max(from, first + least)]
  const young: Stretch = [Math.min(to, last - least), Math.min(last, to + most)]
  const [before, after] = [series.level(old), series.level(young)]
  const course = courseOf(passage, values.length)
  const tested = evidenceFor(values, course, at - first) - needed - (isGradual ? FOR_GRADUAL : 0)
  const margin = Math.min(
    tested < 0 && isTowering(values, course, isGradual, series.large) ? 0 : tested,
    (series.counted?.([first, at], [at, last]) ?? Infinity) - needed,
  )
  const isVague = isGradual || Math.min(at - first, last - at) < BRIEF * shortest
  return { at, from, to, before, after, room, margin, holds: margin >= 0 && series.differ(before, after, isVague) }
}

/** A curve is found as several slopes that follow each other, its steep beginning as a jump, and is one change. */
function joined(all: readonly ChangePoint[], shortest: number): ChangePoint[] {
  const changes: ChangePoint[] = []
  for (const { from, to, before, after } of all) {
    const last = changes.at(-1)
    const goesOn =
      last !== undefined &&
      to > from &&
      from - last.to <= (last.to > last.from ? shortest : SUDDEN) &&
      after > before === isRise(last)
    if (goesOn) changes[changes.length - 1] = { ...last, to, after }
    else changes.push({ from: Math.max(from, last?.to ?? 0), to: Math.max(to, last?.to ?? 0), before, after })
  }
  return changes
}
