/** Statuses of remote calls (`google.rpc.Code`), which tasks have in place of those of HTTP where they say `hasCodes`. */

/** By their numbers. */
export const STATUS_CODES = [
  'OK',
  'CANCELLED',
  'UNKNOWN',
  'INVALID_ARGUMENT',
  'DEADLINE_EXCEEDED',
  'NOT_FOUND',
  'ALREADY_EXISTS',
  'PERMISSION_DENIED',
  'RESOURCE_EXHAUSTED',
  'FAILED_PRECONDITION',
  'ABORTED',
  'OUT_OF_RANGE',
  'UNIMPLEMENTED',
  'INTERNAL',
  'UNAVAILABLE',
  'DATA_LOSS',
  'UNAUTHENTICATED',
] as const

const plain = (name: string): string => name.replaceAll('_', '').toUpperCase()

/** The code that `5`, `NOT_FOUND` or `NotFound` means; undefined for what means none. */
export function statusCode(text: string): number | undefined {
  const code = STATUS_CODES.findIndex((name, number) => String(number) === text || plain(name) === plain(text))
  return code < 0 ? undefined : code
}
