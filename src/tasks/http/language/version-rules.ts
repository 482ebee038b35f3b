/** The version of HTTP that a request asks for, against all else it says. */

import type { Remark } from '../../../base/errors.ts'
import { leadsSomewhere, nearestSetting } from '../../../suite/contents/connection-rules.ts'
import type { RawMap } from '../../../suite/notation/raw.ts'
import { formatPath } from '../../../suite/notation/show.ts'
import type { RulesAround } from '../../language.ts'
import { isLink } from './links.ts'

export function versionProblems(request: RawMap, { path, target, connections = [] }: RulesAround): Remark[] {
  const { driver, pipelining = 1, url } = request
  const version = String(request.version ?? 1.1)
  const problems: Remark[] = []
  const add = (key: string, message: string, hint: string, isWarning = false): void => {
    problems.push({ path: formatPath([...path, key]), message, hint, ...(isWarning && { isWarning }) })
  }
  if (driver === 'node' && version !== '2') {
    add('driver', 'the driver node speaks HTTP/2 only', 'write `version: 2`, or remove `driver`')
  }
  if (version === '1.1') {
    for (const key of ['streams', 'requestsPerConnection'].filter((one) => request[one] !== undefined)) {
      add(key, `\`${key}\` is for HTTP/2`, 'write `version: 2` beside it, or remove it')
    }
  }
  if (version !== '2' && version !== 'auto') return problems
  if (driver === 'undici') {
    add(
      'driver',
      'the driver undici speaks HTTP/1.1 only',
      'remove it; the general client for HTTP/2 is `driver: node`',
    )
  }
  if (pipelining !== 1)
    add('pipelining', 'HTTP/2 has streams in place of pipelining', `write \`streams: ${pipelining}\``)
  if (typeof url !== 'string' || isLink(url) || !/^http:/i.test(/^https?:/i.test(url) ? url : (target ?? ''))) {
    return problems
  }
  if (version === 'auto') {
    const hint = 'write `version: 2` for HTTP/2 without TLS, or https://'
    add('version', 'without TLS nothing is agreed on: `auto` is HTTP/1.1 with http://', hint, true)
  } else if (leadsSomewhere(nearestSetting('proxy', [{ raw: request, path }, ...connections])?.raw.proxy)) {
    add('version', 'HTTP/2 goes through a proxy only with TLS', 'write https://, or `proxy: none`')
  }
  return problems
}
