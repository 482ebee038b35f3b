/** Kerberos, as tasks are offered it: through the system's GSSAPI library. */

/** As whom. With neither `keytab` nor `password`, the tickets are those of a credential cache. */
export interface KerberosLogin {
  /** `alice` or `alice@SHOP.EXAMPLE`; that of the keytab or cache unless given. */
  readonly principal?: string | undefined
  /** Path on the node. */
  readonly keytab?: string | undefined
  readonly password?: string | undefined
  /** Name of a credential cache, as `FILE:/tmp/krb5cc_1000`; the usual one unless given. */
  readonly cache?: string | undefined
}

/** Whatever fails rejects with an error whose `code` begins with `KRB_`, and whose message says what to do. */
export interface KerberosClient {
  /** Of those who have logged in, with the realm. */
  readonly principal: string
  /** A token for the header `authorization: Negotiate …`, in base64. Servers take each once. @param service `HTTP@host` */
  negotiate(service: string): Promise<string>
  /** Begins a conversation with a service, in the mechanism of Kerberos itself. @param service `postgres@host`, or a principal */
  begin(service: string): KerberosContext
}

export interface KerberosContext {
  /** @param answer of the server; left out at first @returns what to send, which may be empty, and whether that was all */
  step(answer?: Uint8Array): Promise<{ readonly token: Uint8Array; readonly isComplete: boolean }>
  /** Signs a message, once the context is complete. */
  wrap(message: Uint8Array): Promise<Uint8Array>
  unwrap(token: Uint8Array): Promise<Uint8Array>
  close(): void
}
