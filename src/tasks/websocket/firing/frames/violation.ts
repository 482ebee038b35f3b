import { Failure } from '../../../common/firing/protocol/failures.ts'

/** Octets of a message, before and after it is inflated. */
export const MESSAGE_BYTES = 16 * 1024 * 1024

/** What a server has sent that ends the connection. */
export class Violation extends Failure {
  /** With which it is closed. */
  readonly closeCode: number

  constructor(cause: string, closeCode = 1002, kind = 'protocol') {
    super(kind, cause)
    this.closeCode = closeCode
  }
}

export const tooLarge = (): Violation => new Violation('WS_TOO_LARGE', 1009, 'body_too_large')
