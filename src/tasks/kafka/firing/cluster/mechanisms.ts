/** The mechanisms of SASL: what each says to a broker, and what it asks of the answers. */

import { createHash, createHmac, pbkdf2, randomBytes } from 'node:crypto'
import { promisify } from 'node:util'
import { Failure } from '../../../common/firing/protocol/failures.ts'
import type { KerberosClient } from '../../../sdk-kerberos.ts'
import { Refusal } from '../wire/refusal.ts'

/** Sends a message of the log-in, and gives the answer. */
export type Say = (message: Uint8Array | string) => Promise<Buffer>

export interface Mechanism {
  readonly name: string
  logIn(say: Say, host: string): Promise<unknown>
}

const unproven = (): Failure => new Failure('auth', 'KAFKA_BAD_PROOF')

/** RFC 4616. */
export function plain(username: string, password: string): Mechanism {
  return { name: 'PLAIN', logIn: (say) => say(`\0${username}\0${password}`) }
}

/** Kafka's own bounds are 4,096 and 16,384. */
const ROUNDS = { least: 4096, most: 100_000 }

/** RFC 5802. The password is not normalised, for Kafka does not do that either. */
export function scram(bits: 256 | 512, username: string, password: string): Mechanism {
  const digest = `sha${bits}`
  const hmac = (key: Buffer, text: string): Buffer => createHmac(digest, key).update(text).digest()
  return {
    name: `SCRAM-SHA-${bits}`,
    async logIn(say) {
      const nonce = randomBytes(18).toString('hex')
      const first = `n=${username.replaceAll('=', '=3D').replaceAll(',', '=2C')},r=${nonce}`
      const challenge = String(await say(`n,,${first}`))
      const [, both = '', salt = '', count] = /^r=([^,]+),s=([^,]+),i=(\d+)/.exec(challenge) ?? []
      const rounds = Number(count)
      if (!both.startsWith(nonce) || rounds < ROUNDS.least || rounds > ROUNDS.most) throw unproven()
      const salted = await promisify(pbkdf2)(password, Buffer.from(salt, 'base64'), rounds, bits / 8, digest)
      const last = `c=biws,r=${both}`
      const said = `${first},${challenge},${last}`
      const key = hmac(salted, 'Client Key')
      const signature = hmac(createHash(digest).update(key).digest(), said)
      const proof = Buffer.from(key.map((octet, index) => octet ^ signature[index]!))
      const [verifier] = String(await say(`${last},p=${proof.toString('base64')}`)).split(',')
      if (verifier !== `v=${hmac(hmac(salted, 'Server Key'), said).toString('base64')}`) throw unproven()
    },
  }
}

/** RFC 7628. @param authorization `Bearer …`, as it is now */
export function bearer(authorization: () => string): Mechanism {
  return {
    name: 'OAUTHBEARER',
    async logIn(say) {
      // A token that is refused gets no error code, but an answer that says why.
      const objection = await say(`n,,\x01auth=${authorization()}\x01\x01`)
      if (objection.length > 0) throw new Refusal('SASL_AUTHENTICATION_FAILED')
    },
  }
}

const NO_SECURITY_LAYER = 1
const MOST_STEPS = 8

/** RFC 4752. @param serviceOf the name of the service at a broker, as `kafka@host` */
export function gssapi(client: KerberosClient, serviceOf: (host: string) => string): Mechanism {
  return {
    name: 'GSSAPI',
    async logIn(say, host) {
      const context = client.begin(serviceOf(host))
      try {
        let answer: Buffer | undefined
        for (let steps = 0, isComplete = false; !isComplete; steps++) {
          if (steps === MOST_STEPS) throw unproven()
          const step = await context.step(answer)
          isComplete = step.isComplete
          // Also where it is empty: the broker answers the last one with the layers that it offers.
          answer = await say(step.token)
        }
        const offer = await context.unwrap(answer!)
        if (offer.length !== 4 || (offer[0]! & NO_SECURITY_LAYER) === 0) throw unproven()
        // Without a name to act for, the broker takes that of the ticket.
        await say(await context.wrap(Uint8Array.of(NO_SECURITY_LAYER, 0, 0, 0)))
      } finally {
        context.close()
      }
    },
  }
}
