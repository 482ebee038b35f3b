/**
 * Addresses of names, for the connections of a thread. Node.js looks a name up for each connection, and has two threads
 * for that in the whole process (`dns.lookup`, "Implementation considerations"): with a name server that takes 20 ms,
 * no more than a hundred connections a second, and what waits for its turn looks like a slow target.
 *
 * So a name is looked up once, and again every few seconds for as long as there are connections; meanwhile they go to
 * the addresses that are known, to each in its turn. One that gives no answer comes last for a while: each connection
 * would wait for it first.
 */

import type { LookupAddress, LookupOptions } from 'node:dns'
import type { LookupFunction } from 'node:net'

/** Addresses are asked for again after this long, and not used after that, in milliseconds. */
const FRESH_MS = 5000
const LONGEST_MS = 30_000

type Done = (error: NodeJS.ErrnoException | null, addresses: readonly LookupAddress[]) => void
type Ask = (name: string, options: LookupOptions & { readonly all: true }, done: Done) => void

interface Known {
  /** Null before the first answer. */
  addresses: readonly LookupAddress[] | null
  answeredAt: number
  isAsked: boolean
  /** Who waits for the first answer, or one in the place of what is too old. */
  waiting: Done[]
  turn: number
}

const askSystem: Ask = (name, options, done) => process.getBuiltinModule('node:dns').lookup(name, options, done)

export interface Names {
  /** For `net` and `tls`. */
  readonly lookUp: LookupFunction
  /** An address has not answered to a connection in time. */
  readonly avoid: (address: string) => void
}

/** Looks names up, with a memory of its own. */
export function namesOf(ask: Ask = askSystem, clock: () => number = () => performance.now()): Names {
  const names = new Map<string, Known>()
  /** When addresses were last found not to answer. */
  const silent = new Map<string, number>()

  const answering = ({ address }: LookupAddress): boolean => clock() - (silent.get(address) ?? -Infinity) >= LONGEST_MS

  const inTurn = (known: Known): readonly LookupAddress[] => {
    const all = turnedByFamily(known)
    if (silent.size === 0) return all
    return [...all.filter(answering), ...all.filter((one) => !answering(one))]
  }

  const refresh = (name: string, known: Known, options: LookupOptions): void => {
    if (known.isAsked) return
    known.isAsked = true
    ask(name, { ...options, all: true }, (error, addresses) => {
      known.isAsked = false
      if (error === null) {
        known.addresses = addresses
        known.answeredAt = clock()
      }
      for (const done of known.waiting.splice(0)) done(error, error === null ? inTurn(known) : [])
    })
  }

  const lookUp: LookupFunction = (name, options, done) => {
    const known = names.get(name) ?? { addresses: null, answeredAt: 0, isAsked: false, waiting: [], turn: 0 }
    names.set(name, known)
    const give: Done = (error, addresses) => {
      if (error !== null || options.all === true) done(error, [...addresses])
      else done(null, addresses[0]!.address, addresses[0]!.family)
    }
    const age = clock() - known.answeredAt
    if (known.addresses === null || age >= LONGEST_MS) known.waiting.push(give)
    else process.nextTick(give, null, inTurn(known))
    if (known.addresses === null || age >= FRESH_MS) refresh(name, known, options)
  }
  return { lookUp, avoid: (address) => silent.set(address, clock()) }
}

/** Another address first each time. Those of the family that the system prefers stay before the others. */
function turnedByFamily(known: Known): readonly LookupAddress[] {
  const { addresses, turn } = known
  if (addresses === null || addresses.length < 2) return addresses ?? []
  known.turn++
  const preferred = addresses[0]!.family
  return [
    ...turned(
      addresses.filter(({ family }) => family === preferred),
      turn,
    ),
    ...turned(
      addresses.filter(({ family }) => family !== preferred),
      turn,
    ),
  ]
}

function turned<T>(list: readonly T[], turn: number): readonly T[] {
  const from = turn % Math.max(1, list.length)
  return [...list.slice(from), ...list.slice(0, from)]
}

/** For all connections of this thread. */
export const names = namesOf()
