/** What was seen of the way to a server: plain data that crosses threads. */

/** What went wrong: a code of the operating system, OpenSSL or Node.js; `TIMEOUT` when time was over. */
export type FailureCode = string

export interface Reached {
  readonly ok: true
  readonly ms: number
}

export interface Failed {
  readonly ok: false
  /** How long it took to fail, or was waited. */
  readonly ms: number
  readonly code: FailureCode
}

/** What a server's certificate says of itself. */
export interface CertificateSeen {
  readonly subject: string
  readonly names: string
  readonly issuer: string
  /** Milliseconds since 1970. */
  readonly validTo: number
}

export type DnsSeen = (Reached & { readonly addresses: readonly string[] }) | Failed
export type TlsSeen =
  | (Reached & {
      readonly protocol: string
      readonly certificate: CertificateSeen | null
      /** What is wrong with the certificate, where any will do. */
      readonly overlooked?: FailureCode
    })
  | (Failed & { readonly certificate: CertificateSeen | null })
