/** Pre-flight of tasks that begin with a request of HTTP. A refusal only warns: the journey may log in first, or expect it. */

import type { TaskLanguage } from '../../language.ts'
import type { WebEndpoint } from '../language/web-request.ts'
import { preflightOf } from './preflight-of.ts'

/** @param warned codes of causes that mean an answer of HTTP, though not the one that is hoped for */
export function webPreflightOf<Parameters extends WebEndpoint>(
  explain: TaskLanguage['explain'],
  warned: RegExp,
): ReturnType<typeof preflightOf<Parameters>> {
  const plain = preflightOf<Parameters>(explain, ({ url }) => (url === '' ? null : url))
  return {
    plan: plain.plan,
    judge(seen, around) {
      const findings = plain.judge(seen, around)
      if (seen.answer?.ok !== false || !warned.test(seen.answer.code)) return findings
      return findings.map((finding) => (finding.check === 'answer' ? { ...finding, level: 'WARN' } : finding))
    },
  }
}
