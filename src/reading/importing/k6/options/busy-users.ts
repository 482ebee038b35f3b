/** At a rate k6 begins an iteration only where a user is free, and a user is not while it sleeps. */

import { parseRate } from '../../../../suite/notation/units.ts'
import type { Written } from '../../common/importer.ts'
import type { Remarks } from '../../common/remarks.ts'

/**
 * Cuts rates to what the users of k6 could begin: `maxInFlight` does not count a pause after the last request.
 *
 * @param busyMs the least time for which an iteration held its user
 */
export function holdToUsers(load: Written, busyMs: number, remarks: Remarks): void {
  const most = Math.floor((Number(load.maxInFlight) * 1e6) / busyMs) / 1000
  const stages = (load.stages ?? []) as Written[]
  const rates = [[load, 'rate'], [load, 'startRate'], ...stages.map((stage) => [stage, 'rate'] as const)] as const
  const over = rates.filter(([holder, key]) => {
    const rate = parseRate(holder[key])
    return rate.ok && rate.value > most
  })
  for (const [holder, key] of over) holder[key] = `${most}/s`
  if (over.length > 0)
    remarks.comment(load, `less than the script asks for: with their pauses its users could begin ${most}/s at most`)
}
