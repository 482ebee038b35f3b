/**
 * Why databases refuse, under one name for both: that of PostgreSQL (its appendix A) where it has one. A cause is
 * `SQL_`, the SQLSTATE, and that name.
 */

import type { FailureWords } from '../../language.ts'

/** Codes are SQLSTATEs, their classes, and MySQL's numbers of errors, which tell more than its SQLSTATEs. */
type Condition = readonly [name: string, kind: string, codes: string, what: string, hint: string]

const TRY = '`vajra try` shows all that the server says'
const IN_SETUP = 'check the name, and the database in the URL; `setup` can create what is needed'
const FEWER = 'each load thread of each node has a pool: lower `pool`, or raise the limit of the server'

// biome-ignore format: a table
const CONDITIONS: readonly Condition[] = [
  ['invalid_password', 'auth', '28P01 #1045 #1698', 'refuses the user or the password', 'check `auth`, and what the server asks of this user: TLS, a certificate, a host'],
  ['login_refused', 'auth', '28 #1130 #1129 #3159 #4151 #3118', 'does not let this user in, from here and in this way', 'check who may connect (pg_hba.conf, or the hosts of the account), and whether that takes sslmode=require'],
  ['unknown_database', 'sql_database', '3D000 #1049 #1046 #1044', 'has no such database for this user', 'check the path of the URL'],
  ['too_many_connections', 'sql_connections', '53300 #1040 #1203 #1226', 'takes no more connections', FEWER],
  ['cannot_connect_now', 'sql_unavailable', '57P03', 'is starting or stopping', 'wait until it is ready'],
  ['connection_killed', 'closed', '57P01 57P02 57P05 25P03 #1053 #1927 #4031', 'has ended the connection', 'look into its log: it was stopped, or the session was killed'],
  ['deadlock_detected', 'sql_deadlock', '40P01 #1213', 'has ended a transaction that waited in a circle with others', 'have all transactions take rows in the same order; `retry` tries again, as applications do'],
  ['serialization_failure', 'sql_serialization', '40001 #1020', 'has ended a transaction that collided with another', 'that belongs to its `isolation`; `retry` tries again, as applications do'],
  ['lock_not_available', 'sql_lock', '55P03 #1205 #3572', 'has given up waiting for a lock', 'spread the load over more rows, or look at what holds the lock'],
  ['query_canceled', 'sql_canceled', '57014 #1317 #1969 #3024', 'has canceled the statement', 'look at its own limit on the time of statements'],
  ['unique_violation', 'sql_constraint', '23505 #1062 #1586', 'has a row with this key already', 'make keys differ, as with {{uuid}}, or use `commit: false`'],
  ['foreign_key_violation', 'sql_constraint', '23503 #1451 #1452', 'finds a reference to a row that is not there', 'take the values from rows that exist'],
  ['constraint_violation', 'sql_constraint', '23 #1364 #3819', 'refuses a row for a constraint', TRY],
  ['data_exception', 'sql_data', '22 #1366 #1265', 'cannot take a value for its type', `check \`parameters\`; ${TRY}`],
  ['syntax_error', 'sql_statement', '42601 #1064', 'cannot read the statement', 'mend it; parameters stand for values only, not for names'],
  ['undefined_table', 'sql_statement', '42P01 #1146', 'has no such table', IN_SETUP],
  ['undefined_column', 'sql_statement', '42703 #1054', 'has no such column', IN_SETUP],
  ['undefined_function', 'sql_statement', '42883 #1305', 'has no such function, or none for these types', 'check the name; a parameter is given a type as in $1::int'],
  ['insufficient_privilege', 'sql_privilege', '42501 #1142 #1143 #1227 #1370', 'does not allow this to the user', 'grant it, or log in as another'],
  ['prepared_statement', 'sql_statement', '26000 42P05 #1243 #1295 #1461', 'cannot keep the statement prepared, as behind PgBouncer', 'write `prepared: false`'],
  ['read_only', 'sql_read_only', '25006 #1290 #1792 #1836', 'takes no writes', 'aim at the primary'],
  ['invalid_statement', 'sql_statement', '42 0A', 'cannot run the statement as it is', TRY],
  ['insufficient_resources', 'sql_resources', '53 #1021 #1037 #1041 #1114', 'has run out of memory or disk', 'look into its log'],
]

const OTHER: Condition = ['error', 'sql_error', '', 'refuses', `look its code up; ${TRY}`]

function withCode(code: string): Condition | undefined {
  return CONDITIONS.find(([, , codes]) => ` ${codes} `.includes(` ${code} `))
}

/** @param number of MySQL */
export function conditionOf(state: string, number?: number): { readonly name: string; readonly kind: string } {
  const [name, kind] = withCode(`#${number}`) ?? withCode(state) ?? withCode(state.slice(0, 2)) ?? OTHER
  return { name, kind }
}

/** What is found on this side. */
// biome-ignore format: a table
const OWN: Readonly<Record<string, readonly [what: string, hint: string]>> = {
  SQL_PROTOCOL: ['answers with something that is not the protocol of this database', 'check the port, and the scheme: postgres:// or mysql://'],
  SQL_CLOSED: ['ends connections without a word', 'look into its log, and check that the port is that of this database'],
  SQL_NO_TLS: ['speaks no TLS', 'switch it on there, or write sslmode=disable and remove `tls`'],
  SQL_WANTS_PASSWORD: ['asks for a password', 'write `auth: { basic: { username: …, password: env:NAME } }`'],
  SQL_WANTS_KERBEROS: ['asks for Kerberos', 'write `auth: { kerberos: … }`'],
  SQL_WANTS_KEY: ['wants the password encrypted with a key of its own', 'write sslmode=require, or allowPublicKeyRetrieval=true on a network that you trust'],
  SQL_LOGIN_METHOD: ['asks for a way to log in that cannot be gone', 'give the user a password of SCRAM, mysql_native_password or caching_sha2_password; one in clear text takes TLS'],
  SQL_NOT_BOUND: ['does not bind the login to TLS', 'give the user a password of SCRAM, or remove channel_binding=require'],
  SQL_LEFT_OPEN: ['was left in a transaction, which has been rolled back', 'have the routine end what it begins, and leave autocommit on; or use `transaction`'],
  SQL_COPY_IN: ['waits for the rows of COPY FROM STDIN, which a step has not', 'use INSERT'],
}

export function explainSqlFailure(cause: string): FailureWords | undefined {
  if (!cause.startsWith('SQL_')) return undefined
  const [code = '', name] = cause.split(/:? /, 2)
  const [what, hint] = OWN[code] ?? [...CONDITIONS, OTHER].find(([one]) => one === name)?.slice(3) ?? []
  return what === undefined || hint === undefined ? undefined : { what, hint }
}
