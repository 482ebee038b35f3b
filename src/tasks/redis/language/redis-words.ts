/** What the errors of Redis mean, and what to do. */

import type { FailureWords } from '../../language.ts'

const LOGIN = 'give `auth: { basic: { username: default, password: env:NAME } }`'
const MOVING = 'nothing is sent twice, so commands fail while slots move; without `cluster: true`, give it'

const WORDS: Readonly<Record<string, FailureWords>> = {
  NOAUTH: { what: 'wants a password', hint: LOGIN },
  WRONGPASS: { what: 'refuses the user or the password', hint: 'check `auth`, and that the user is enabled' },
  NOPERM: { what: 'does not let this user have the command or key', hint: 'look at `ACL GETUSER` and `ACL LOG`' },
  MOVED: { what: 'is part of a cluster, and has the key elsewhere', hint: MOVING },
  ASK: { what: 'is moving the slot of the key', hint: MOVING },
  CROSSSLOT: {
    what: 'has the keys of one command in different slots',
    hint: 'give them one hash tag: {cart}:1, {cart}:2',
  },
  CLUSTERDOWN: { what: 'is a cluster that lacks servers for some slots', hint: 'look at `CLUSTER INFO`' },
  READONLY: { what: 'is a replica, and takes no writes', hint: 'aim at the primary' },
  LOADING: { what: 'is still loading its data', hint: 'wait until it has' },
  OOM: { what: 'has no memory left', hint: 'raise `maxmemory`, or let keys expire' },
  WRONGTYPE: { what: 'has another type of value under the key', hint: 'use keys of their own for each type' },
  NOSCRIPT: { what: 'does not have the script', hint: 'load it in `setup`, or use EVAL' },
  CLUSTER: {
    what: 'is part of a cluster',
    hint: 'give `cluster: true`, so that each command goes to where its key is',
  },
  NO_CLUSTER: { what: 'is not part of a cluster', hint: 'remove `cluster: true`' },
  NOT_REDIS: {
    what: 'answers with something that is not the protocol of Redis',
    hint: 'check the port, and write rediss:// where it speaks TLS',
  },
  HANDSHAKE: {
    what: 'takes connections, and ends them without an answer',
    hint: 'check its log, and write rediss:// where it speaks TLS; it may want a certificate (`auth.mtls`)',
  },
  NOT_SUBSCRIBED: {
    what: 'was not subscribed to in this iteration',
    hint: 'put a step with `subscribe` before `receive`',
  },
  TOO_MANY_MESSAGES: {
    what: 'has sent more messages than steps have taken',
    hint: 'receive more at a time, or more often',
  },
}

export function explainRedis(cause: string): FailureWords | undefined {
  const [, code = ''] = /^REDIS_(\w+)/.exec(cause) ?? []
  return Object.hasOwn(WORDS, code) ? WORDS[code] : undefined
}
