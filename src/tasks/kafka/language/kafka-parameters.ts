/** The parameters of the `kafka` task, as it is fired. */

import type { Endpoint } from '../../common/language/endpoint-spec.ts'

export const COMPRESSIONS = ['none', 'gzip', 'snappy', 'lz4', 'zstd'] as const
export type Compression = (typeof COMPRESSIONS)[number]

export const PASSWORD_MECHANISMS = ['plain', 'scram-sha-256', 'scram-sha-512'] as const
export type PasswordMechanism = (typeof PASSWORD_MECHANISMS)[number]

/** As brokers have it. */
export const TOPIC_NAME = /^(?!\.\.?$)[\w.-]{1,249}$/

export interface BrokerAddress {
  /** Without the brackets of IPv6. */
  readonly host: string
  readonly port: number
}

interface Common extends Endpoint {
  /** Asked where that of the URL does not answer. */
  readonly brokers: readonly BrokerAddress[]
  readonly mechanism: PasswordMechanism
  readonly clientId: string
  readonly topic: string
}

export interface ProduceParameters extends Common {
  readonly action: 'produce'
  readonly key?: string
  /** Null for a tombstone. */
  readonly value?: string | null
  readonly json?: unknown
  readonly headers: Readonly<Record<string, string>>
  readonly partition?: number | string
  /** -1 for all replicas that are in sync. */
  readonly acks: -1 | 0 | 1
  readonly compression: Compression
  readonly gatherMs: number
}

export interface ConsumeParameters extends Common {
  readonly action: 'consume'
  readonly group?: string
  /** Tells the scenario from the others of its suite, for the name of a group that is not given. */
  readonly scenario: string
  readonly from: 'latest' | 'earliest'
  /** Where it is given, the answer is a list. */
  readonly count?: number
  readonly waitMs: number
  readonly allowEmpty: boolean
}

export type KafkaParameters = ProduceParameters | ConsumeParameters

export const authorityOf = ({ host, port }: BrokerAddress): string =>
  `${host.includes(':') ? `[${host}]` : host}:${port}`

export const originOf = (address: BrokerAddress, secure: boolean): string =>
  `${secure ? 'kafkas' : 'kafka'}://${authorityOf(address)}`
