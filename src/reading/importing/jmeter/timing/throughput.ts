/** Timers that keep samplers to a throughput, as the `pacing` of users. */

import type { Written } from '../../common/importer.ts'
import { type Element, said } from '../plan/elements.ts'
import type { Place } from '../plan/flow.ts'
import type { Reading } from '../plan/reading.ts'
import { isPacer, rowsOf } from './loads.ts'

/**
 * The least time of an iteration, in ms; 0 without such a timer.
 *
 * @param allUsers of all thread groups that run at once
 */
export function pacingOf({ met, users }: Place, allUsers: number, at: object, reading: Reading): number {
  const timers = new Set(met.flatMap(({ scope }) => scope.filter(isPacer)))
  const pacings = [...timers].map((timer) => {
    const requests = met.reduce((all, { scope, times }) => all + (scope.includes(timer) ? times : 0), 0)
    const [pacing, doubts] = reading.values.noting((told) => {
      if (requests > 1) told.push('the throughput is kept by pacing whole iterations, not each request')
      const [perSecond, among] = throughputOf(timer, users, allUsers, reading, told)
      return perSecond > 0 ? (requests * among * 1000) / perSecond : 0
    })
    reading.ledger.took(timer, at, doubts)
    return pacing
  })
  return Math.max(0, ...pacings)
}

/** Arrivals have no pacing: their rates are cut to what the timers let through. */
export function holdRates(load: Written, perSecond: number): void {
  for (const stage of (load.stages ?? []) as Written[]) {
    const [level, unit] = String(stage.rate).split('/')
    const most = Math.floor(perSecond * (unit === 'm' ? 60 : 1) * 1000) / 1000
    stage.rate = `${Math.min(Number(level), most)}/${unit}`
  }
}

function throughputOf(
  timer: Element,
  users: number,
  allUsers: number,
  reading: Reading,
  doubts: string[],
): readonly [perSecond: number, among: number] {
  const get = (key: string, otherwise: number) => reading.values.number(said(timer, key), otherwise, `the ${key}`)
  const sharing = reading.plan.children.includes(timer) ? allUsers : users
  if (timer.kind === 'PreciseThroughputTimer') {
    doubts.push('requests come evenly, not at random: for that write a `rate` with `arrivals: poisson`')
    return [get('throughput', 1) / (get('throughputPeriod', 1) || 1), sharing]
  }
  if (timer.kind === 'VariableThroughputTimer') {
    const rates = rowsOf(timer, 'load_profile', reading).flatMap((row) => row.slice(0, 2).filter((rate) => rate > 0))
    doubts.push('users keep to the lowest throughput of the schedule: for its shape write `stages` of rates')
    return [rates.length === 0 ? 1 : Math.min(...rates), sharing]
  }
  // A number up to JMeter 5.6, a name since.
  const mode = said(timer, 'calcMode').trim()
  const among = /^(|0|calcMode\.1)$/.test(mode) ? 1 : /^([24]|calcMode\.[35])$/.test(mode) ? users : allUsers
  return [get('throughput', 60) / 60, among]
}
