/** Pre-flight of a protocol: each endpoint is connected to and logged in at, once. */

import type { LocalFinding } from '../../../base/finding.ts'
import { formatMs } from '../../../suite/notation/format.ts'
import type { TaskLanguage } from '../../language.ts'
import type { TaskPreflight } from '../../preflight.ts'
import type { Endpoint } from '../language/endpoint-spec.ts'
import { explainFailure } from '../language/failure-words.ts'
import type { EndpointSeen, EndpointTarget } from './endpoint-seen.ts'
import { hardlySeen, judgeDns, judgeTcp } from './judge-connection.ts'

/** More of one task are not looked at: there is little time for all. */
const MOST_TARGETS = 16

/**
 * @param explain of the task's language
 * @param subjectOf plain data that tells steps apart which are each worth a look, beside the endpoint; null for a step that
 * is not looked at
 */
export function preflightOf<Parameters extends Endpoint>(
  explain: TaskLanguage['explain'],
  subjectOf: (parameters: Parameters) => unknown = () => '',
): TaskPreflight<EndpointTarget<Parameters>, EndpointSeen> {
  return {
    plan(fired) {
      const targets = new Map<string, EndpointTarget<Parameters>>()
      for (const { path, task } of fired) {
        const parameters = task.parameters as unknown as Parameters
        const subject = subjectOf(parameters)
        if (subject === null) continue
        const { origin, auth, tls, proxy, socket } = parameters
        const key = JSON.stringify([origin, auth?.sent, auth?.mtls, { ...tls, path: '' }, proxy?.url, socket, subject])
        if (!targets.has(key)) targets.set(key, { path, parameters })
      }
      return [...targets.values()].slice(0, MOST_TARGETS)
    },
    judge({ origin, first, path, dns, tcp, answer }) {
      const findings = [dns && judgeDns(first, dns), tcp && judgeTcp(first, tcp)]
      if (answer !== null) findings.push({ check: 'answer', ...judgeAnswer(origin, answer, explain) })
      return findings.flatMap((finding) => (finding === null ? [] : [{ ...finding, path }]))
    },
  }
}

function judgeAnswer(
  origin: string,
  answer: NonNullable<EndpointSeen['answer']>,
  explain: TaskLanguage['explain'],
): Pick<LocalFinding, 'level' | 'seen' | 'hint'> {
  if (answer.ok) return { level: 'PASS', seen: `${origin} ${answer.said}, in ${formatMs(answer.ms)}` }
  const { code, ms } = answer
  if (code === 'TIMEOUT') {
    const seen = `${origin} takes a connection, and has not answered after ${formatMs(ms)}`
    const hint = 'check that the port speaks this protocol, with or without TLS as the URL says, and is not stuck'
    return hardlySeen(`the answer of ${origin}`, answer) ?? { level: 'WARN', seen, hint }
  }
  const words = explain?.(code) ?? explainFailure(code)
  if (words !== undefined) return { level: 'FAIL', seen: `${origin} ${words.what} (${code})`, hint: words.hint }
  const hint = answer.hint ?? 'check the log of the target, and that the port speaks this protocol'
  return { level: 'FAIL', seen: `${origin}: ${code}`, hint }
}
