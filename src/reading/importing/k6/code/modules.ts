/** What the module that is written beside a script gives in place of k6's. */

export const GIVEN: ReadonlyMap<string, readonly string[]> = new Map([
  ['k6', 'check group sleep fail'.split(' ')],
  [
    'k6/http',
    'get head post put patch del options request asyncRequest batch url file expectedStatuses setResponseCallback'.split(
      ' ',
    ),
  ],
  ['k6/metrics', 'Counter Gauge Rate Trend'.split(' ')],
  ['k6/data', ['SharedArray']],
  ['k6/encoding', ['b64encode', 'b64decode']],
  ['papaparse', ['parse']],
  ['utils', 'randomIntBetween randomItem randomString uuidv4'.split(' ')],
])

/** The export that has all of a module. */
export const WHOLE: Readonly<Record<string, string>> = {
  k6: 'k6',
  'k6/http': 'http',
  'k6/metrics': 'metrics',
  'k6/data': 'data',
  'k6/encoding': 'encoding',
  papaparse: 'papaparse',
  utils: 'utils',
}

/** Calls that k6 returns from when they are over. */
export const WAITS = /^(k6 (sleep|group)|k6\/http (get|head|post|put|patch|del|options|request|batch))$/

export function moduleOf(from: string): string | undefined {
  if (/^https:\/\/jslib\.k6\.io\/k6-utils\//.test(from)) return 'utils'
  if (/^https:\/\/jslib\.k6\.io\/papaparse\//.test(from)) return 'papaparse'
  return from.startsWith('k6') && GIVEN.has(from) ? from : undefined
}
