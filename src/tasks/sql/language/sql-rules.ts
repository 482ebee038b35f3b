/** What the shape of `sql` cannot say. Takes raw input, and skips what the shape has refused. */

import type { Remark } from '../../../base/errors.ts'
import { nearestAuth } from '../../../suite/contents/auth-rules.ts'
import { isMap, type RawMap } from '../../../suite/notation/raw.ts'
import { formatPath } from '../../../suite/notation/show.ts'
import { endpointProblems } from '../../common/language/endpoint.ts'
import { readAddress } from '../../common/language/endpoint-url.ts'
import type { RulesAround } from '../../language.ts'
import { dialectOf, foreignUrlRemark, SECURE_ENDPOINT, settingRemarks, settingsOf, tlsModeOf } from './database-url.ts'
import { sqlSchema } from './sql-schema.ts'
import { placedStatements, statementProblems } from './statement-rules.ts'

type Say = (key: string, message: string, hint: string) => void

export function sqlProblems(raw: unknown, around: RulesAround): Remark[] {
  if (!isMap(raw)) return []
  const { path } = around
  const url = typeof raw.url === 'string' ? raw.url : ''
  const foreign = foreignUrlRemark(url)
  // What goes with TLS is told below, in the words of databases.
  const problems = endpointProblems(foreign ? { ...raw, url: undefined } : raw, around, SECURE_ENDPOINT)
  const say: Say = (key, message, hint) => {
    problems.push({ path: formatPath(raw[key] === undefined ? path : [...path, key]), message, hint })
  }
  if (foreign !== undefined) say('url', foreign.message, foreign.hint)
  const dialect = dialectOf(url)
  if (dialect !== undefined && foreign === undefined && readAddress(url, undefined, SECURE_ENDPOINT).ok) {
    problems.push(...settingRemarks(url, dialect).map((one) => ({ path: formatPath([...path, 'url']), ...one })))
    const auth = nearestAuth({ raw: raw.auth, path: [...path, 'auth'] }, ...around.auth)?.raw
    checkLogin(raw, url, isMap(auth) ? auth : {}, say)
  }
  checkWork(raw, say)
  return [...problems, ...placedStatements(raw, path).flatMap((one) => statementProblems(one, dialect))]
}

/** A key that the shape has refused may be the one that is missing. */
const hasStrayKey = (raw: RawMap): boolean => Object.keys(raw).some((key) => !Object.hasOwn(sqlSchema.shape, key))

function checkLogin(raw: RawMap, url: string, auth: RawMap, say: Say): void {
  const settings = settingsOf(url)
  const users = [raw.user, settings.get('user'), auth.basic].filter((one) => one !== undefined)
  if (users.length > 1) {
    say('user', 'the user is named twice', 'with a password it is `auth.basic`; without one `user`, and `auth: none`')
  }
  if (users.length === 0 && auth.kerberos === undefined && !hasStrayKey(raw)) {
    const hint = 'write `auth: { basic: { username: …, password: env:NAME } }`, or `user: NAME` without a password'
    say('user', 'no user is named', hint)
  }
  if (auth.kerberos !== undefined && dialectOf(url) === 'mysql') {
    say('auth', 'Kerberos is for PostgreSQL only', 'give this step `auth: { basic: … }`')
  }
  const mode = tlsModeOf(url)
  const wantsTls = raw.tls !== undefined || auth.mtls !== undefined
  if (mode === 'off' && wantsTls) {
    const what = raw.tls === undefined ? '`auth.mtls`' : '`tls`'
    say('url', `the URL switches TLS off, and ${what} needs it`, `write sslmode=require, or remove ${what}`)
  }
  if (settings.get('channelbinding') === 'require' && (mode === 'off' || (mode === undefined && !wantsTls))) {
    say('url', 'channel_binding=require needs TLS', 'add sslmode=require')
  }
}

function checkWork(raw: RawMap, say: Say): void {
  if (raw.transaction !== undefined) {
    if (raw.query !== undefined) {
      say('query', 'a step has `query` or `transaction`, not both', 'make it a statement of `transaction`')
    } else if (raw.parameters !== undefined) {
      say('parameters', 'each statement of a transaction has its own', 'write `- { query: …, parameters: […] }`')
    }
    return
  }
  if (hasStrayKey(raw)) return
  if (raw.query === undefined) {
    say('query', 'there is no statement', 'write `query: SELECT 1`, or several as `transaction: […]`')
  }
  for (const key of ['isolation', 'commit'].filter((one) => raw[one] !== undefined)) {
    say(key, `\`${key}\` is of a transaction`, 'write the statement as `transaction: [{ query: … }]`')
  }
}
