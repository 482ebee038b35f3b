/** What the program calls itself in requests. */

import { createRequire } from 'node:module'

const { version } = createRequire(import.meta.url)('vajra-mesh/package.json') as { version: string }

/** Sent unless the suite sets another. */
export const USER_AGENT = `vajra-mesh/${version}`
/** So that whoever reads the log of the target can tell. */
export const PROBE_AGENT = `${USER_AGENT} (pre-flight)`
