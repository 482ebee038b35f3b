/** What a pre-flight says of itself to a target, and of a target's addresses to people. */

import { PROBE_AGENT, USER_AGENT } from '../../common/firing/connecting/user-agent.ts'

/** The value of a header, so that whoever reads the log of the target can tell. Unless the suite sets another. */
export function asProbe(value: string): string {
  return value === USER_AGENT ? PROBE_AGENT : value
}

/** A URL as it is shown; undefined for none. */
export function placeOf(url: string | undefined, base?: string): string | undefined {
  const parsed = url === undefined ? null : URL.parse(url, base)
  return parsed === null ? undefined : `${parsed.origin}${parsed.pathname}`.slice(0, 200)
}
