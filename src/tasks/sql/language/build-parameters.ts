/** From a step of `sql` that has been found good to what is fired. */

import { formatPath } from '../../../suite/notation/show.ts'
import { buildEndpoint } from '../../common/language/endpoint.ts'
import type { BuildAround } from '../../language.ts'
import { dialectOf, SECURE_ENDPOINT, SQL_ENDPOINT, tlsModeOf } from './database-url.ts'
import { DEFAULT_MAX_ROWS, DEFAULT_POOL_SIZE, type SqlParameters, type Statement } from './sql-parameters.ts'
import type { WrittenSql } from './sql-schema.ts'
import { type PlacedStatement, placedStatements, unwrapped } from './statement-rules.ts'

export function buildSqlParameters(written: WrittenSql, around: BuildAround): SqlParameters {
  const { url, user, transaction, isolation, commit = true } = written
  const { prepared = true, pool = DEFAULT_POOL_SIZE, maxRows = DEFAULT_MAX_ROWS } = written
  // A socket around the step is that of a web server.
  const follows = written.socket === undefined ? [] : (['socket'] as const)
  const plain = buildEndpoint(written, around, { ...SQL_ENDPOINT, follows })
  const mode = tlsModeOf(url) ?? (written.tls !== undefined || plain.auth?.mtls ? 'full' : 'off')
  const endpoint = mode === 'off' ? plain : buildEndpoint(written, around, { ...SECURE_ENDPOINT, follows })
  return {
    ...endpoint,
    ...(mode === 'any' && { tls: { path: formatPath([...around.path, 'url']), ...endpoint.tls, insecure: true } }),
    dialect: dialectOf(url)!,
    checksName: mode !== 'authority',
    ...(user !== undefined && { user }),
    statements: placedStatements(written, []).map(buildStatement),
    ...(transaction && { transaction: { commit, ...(isolation && { isolation }) } }),
    ...{ prepared, pool, maxRows },
  }
}

function buildStatement({ query, parameters = [] }: PlacedStatement): Statement {
  const all = (parameters as readonly unknown[]).map((one) => unwrapped(one)!)
  return { text: query as string, values: all.map(({ value }) => value), forms: all.map(({ form }) => form) }
}
