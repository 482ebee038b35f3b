/** Connections as drivers see them, whatever they are made of. */

/** A connection that is being opened or is open. */
export interface Link {
  /**
   * Takes octets, or a text with a character for each. They are sent as they are now: the array may be written to again
   * when this returns.
   *
   * @param isConstant the array never changes, so that it need not be copied
   */
  write(message: Uint8Array | string, isConstant?: boolean): void
  /** When the name was looked up, in milliseconds of `performance.now()`; undefined for an address. */
  readonly lookedUpAt?: number | undefined
  /** What TLS has agreed on (ALPN), once it is ready; undefined for nothing. */
  readonly protocol?: string | undefined
  /** Whether what was written last has gone to the kernel: a server may answer before it has read a long request. */
  readonly flushed: boolean
  /** Octets that were written and have not gone to the kernel. */
  readonly backlog?: number
  /** Resolves once all that was written has gone to the kernel, or never will. */
  drained?(): Promise<void>
  /** From now on somebody else is told what happens on it. */
  handTo(events: LinkEvents): void
  destroy(): void
  /**
   * Ends it once the other side has, which has said that it will, or soon after: whoever ends a connection first has its port
   * taken for a minute. Nobody is told anything any more. As {@link destroy} where it is left out.
   */
  leave?(): void
  /** Ends it at once, so that its port is free; as {@link destroy} where it is left out. */
  reset?(): void
  /** Resolves once nothing is left of it; after {@link destroy}. */
  closed(): Promise<void>
}

/** Told what happens on a link, never before the call that opened it has returned. */
export interface LinkEvents {
  /** TCP is connected; TLS is still to come, where it is spoken. */
  connected(link: Link): void
  /** Requests may be written. */
  ready(link: Link): void
  /** Octets from the start of the array have come. They are gone when this returns. */
  data(link: Link, octets: Uint8Array, count: number): void
  /** The other side has closed, or the link is gone. */
  ended(link: Link): void
  failed(link: Link, error: Error): void
}

/** Opens a link. Throws only where no attempt can be made. */
export type OpenLink = (events: LinkEvents) => Link

/** For links that nobody has any more. */
export const NOBODY: LinkEvents = Object.freeze({
  connected() {},
  ready() {},
  data() {},
  ended() {},
  failed() {},
})
