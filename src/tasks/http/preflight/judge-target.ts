/** What is to be said of what was seen of a target. */

import type { LocalFinding } from '../../../base/finding.ts'
import { explainFailure } from '../../common/language/failure-words.ts'
import type { Failed, Reached } from '../../common/preflight/connection-seen.ts'
import { judgeDns, judgeTcp, judgeTls } from '../../common/preflight/judge-connection.ts'
import type { RunAround } from '../../preflight.ts'
import { judgeAnswers } from './judge-answers.ts'
import { judgeWay } from './judge-way.ts'
import type { TargetSeen } from './observed.ts'

/** Findings about one target: each stage that was reached, up to the first that failed. */
export function judgeTarget(seen: TargetSeen, around: RunAround): LocalFinding[] {
  const { origin, way, path, dns, tcp, tls } = seen
  const first = way.proxy ?? origin
  const findings: Omit<LocalFinding, 'path'>[] = []
  if (dns !== null) findings.push(judgeDns(first, dns))
  if (tcp !== null) findings.push(!way.proxy || isOfProxy(tcp) ? judgeTcp(origin, tcp) : judgeProxy(first, tcp))
  if (tls !== null) findings.push(judgeTls(origin, tls, around))
  findings.push(...judgeWay(seen, around))
  return [...findings.map((finding) => ({ ...finding, path })), ...judgeAnswers(seen)]
}

type Finding = Omit<LocalFinding, 'path'>

/** Whether the proxy was there, and did not connect to the target. */
function isOfProxy(tcp: Reached | Failed): boolean {
  return !tcp.ok && tcp.code.startsWith('PROXY_')
}

function judgeProxy(url: string, tcp: Reached | Failed): Finding {
  const finding = judgeTcp(`the proxy ${url}`, tcp)
  const hint = tcp.ok ? undefined : explainFailure(`PROXY_${tcp.code}`)?.hint
  return hint === undefined ? finding : { ...finding, hint }
}
