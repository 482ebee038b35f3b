/** The fields that a header block can name by a number (RFC 7541, section 2.3, and Appendix A). */

/** By index; the first is 1. */
export const STATIC_NAMES: readonly string[] = (
  ' :authority :method :method :path :path :scheme :scheme :status :status :status :status :status :status :status ' +
  'accept-charset accept-encoding accept-language accept-ranges accept access-control-allow-origin age allow authorization ' +
  'cache-control content-disposition content-encoding content-language content-length content-location content-range ' +
  'content-type cookie date etag expect expires from host if-match if-modified-since if-none-match if-range ' +
  'if-unmodified-since last-modified link location max-forwards proxy-authenticate proxy-authorization range referer ' +
  'refresh retry-after server set-cookie strict-transport-security transfer-encoding user-agent vary via www-authenticate'
).split(' ')

/** Those after them are empty. */
export const STATIC_VALUES: readonly string[] =
  '||GET|POST|/|/index.html|http|https|200|204|206|304|400|404|500||gzip, deflate'.split('|')

/** Index of the newest field of the dynamic table. */
export const FIRST_DYNAMIC = STATIC_NAMES.length
/** What a field counts beside its name and value, in tables and in lists. */
export const FIELD_OVERHEAD = 32
/** The size that a table has unless another is agreed on, which never is. */
export const TABLE_BYTES = 4096

const PLACES = TABLE_BYTES / FIELD_OVERHEAD

export class FieldTable {
  readonly #names: string[] = []
  readonly #values: string[] = []
  /** Place of the next field, in a ring. */
  #next = 0
  #count = 0
  #most = TABLE_BYTES
  /** Octets that its fields count. */
  size = 0
  /** Goes up with each change. */
  version = 0

  has(index: number): boolean {
    return index > 0 && index < FIRST_DYNAMIC + this.#count
  }

  nameAt(index: number): string {
    return index < FIRST_DYNAMIC ? STATIC_NAMES[index]! : this.#names[this.#place(index - FIRST_DYNAMIC)]!
  }

  valueAt(index: number): string {
    return index < FIRST_DYNAMIC ? (STATIC_VALUES[index] ?? '') : this.#values[this.#place(index - FIRST_DYNAMIC)]!
  }

  #place(age: number): number {
    return (this.#next - 1 - age) & (PLACES - 1)
  }

  add(name: string, value: string): void {
    const size = name.length + value.length + FIELD_OVERHEAD
    this.#shrink(this.#most - size)
    if (size > this.#most) return
    this.#names[this.#next] = name
    this.#values[this.#next] = value
    this.#next = (this.#next + 1) & (PLACES - 1)
    this.#count++
    this.size += size
  }

  /** @param most up to {@link TABLE_BYTES} */
  resize(most: number): void {
    this.#most = most
    this.#shrink(most)
  }

  #shrink(to: number): void {
    this.version++
    while (this.#count > 0 && this.size > to) {
      const place = this.#place(--this.#count)
      this.size -= this.#names[place]!.length + this.#values[place]!.length + FIELD_OVERHEAD
    }
  }
}
