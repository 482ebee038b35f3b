/** Where a suite may fire more than its plan did, and cannot be kept from it: each is told by a comment. */

import { listOf } from '../../../suite/notation/raw.ts'
import type { Written } from '../common/importer.ts'
import { requestsOf } from '../finishing/parts.ts'
import { descendants, type Element, isHttp, isSampler, said } from './plan/elements.ts'
import { endingOf } from './plan/endings.ts'
import type { Place } from './plan/flow.ts'
import type { Reading } from './plan/reading.ts'

const more = (why: string): string => `may fire more than JMeter: ${why}`

/** What took time, ended threads or spared requests, where it is left out. */
function heldBack(element: Element): boolean {
  if (element.kind === 'TestAction') return false
  if (isSampler(element)) return !isHttp(element) && !element.kind.startsWith('Debug')
  return /^(CacheManager|IncludeController|SyncTimer)$/.test(element.kind)
}

/** `ActionProcessor.target` is 2 for all threads. */
const stopsAll = (element: Element): boolean =>
  endingOf(element) === 'thread' && said(element, 'ActionProcessor.target') === '2'

const sendsAgain = ({ method, redirects }: Written): boolean =>
  redirects !== undefined && !/^(GET|HEAD)$/.test(String(method))

export function tellExcessOfPlan(suite: Written, { plan, context, thresholds }: Reading): void {
  const tell = (why: string) => context.remarks.comment(suite, more(why), 'scenarios')
  const all = descendants(plan)
  const kinds = new Set(all.filter(heldBack).map(({ kind }) => kind))
  if (kinds.size > 0) tell(`what took time or spared requests is left out (${[...kinds].join(', ')})`)
  if (listOf(suite.scenarios).length > 1 && all.some(stopsAll))
    tell('an action that stopped all threads does not stop the other scenarios')
  if (requestsOf(suite).some(sendsAgain)) tell('a 307 or 308 after a POST is followed')
  if (Object.keys(thresholds).length > 0)
    context.remarks.comment(thresholds, more('the run stops a second or two after the failure'))
}

/** Of a load of users. */
export function tellExcessOfLoad(load: Written, { met }: Place, { context }: Reading): void {
  const tell = (why: string) => context.remarks.comment(load, more(why))
  const isTimed = load.duration !== undefined || load.stages !== undefined
  if (isTimed && met.reduce((all, { times }) => all + times, 0) > 1)
    tell('at the end users finish their iterations, within `gracefulStop`')
  if (load.thinkTime !== undefined) tell("a user's first request has no pause before it")
}
