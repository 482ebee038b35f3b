import assert from 'node:assert/strict'
import fc from 'fast-check'
import { VajraError } from '../../../src/base/errors.ts'
import type { SearchSettings } from '../../../src/cli/suites/overrides/override-flags.ts'
import { writeSearch } from '../../../src/cli/suites/overrides/written-search.ts'
import { readCondition, readHeld } from '../../../src/metrics/steering/written/conditions.ts'
import { parseThreshold } from '../../../src/metrics/thresholds/threshold.ts'
import { parseSuite } from '../../../src/reading/suites/parse.ts'
import { steeringOf } from '../../../src/suite/contents/spec.ts'
import { summarizeSuite } from '../../../src/suite/load/planned/summary.ts'
import { suiteWith } from './played-run.ts'

const FIND = { find: { until: 'failed<1%' } }
const STEADY = { rate: '50/s', duration: '1m' }

function sourceOf(loads: readonly object[], others: object = {}) {
  const scenarios = loads.map((load, at) => ({ name: `s${at}`, load, http: 'http://shop.test/' }))
  return { text: JSON.stringify({ name: 'shop', scenarios, ...others }), format: 'json' as const }
}

function remarksOn(loads: readonly object[], others: object = {}): string {
  const parsed = parseSuite(sourceOf(loads, others))
  const remarks = parsed.ok ? parsed.warnings : parsed.problems
  return remarks
    .map(({ path, message, hint }) => `${parsed.ok ? 'warning ' : ''}${path}: ${message}; ${hint}`)
    .join('\n')
}

describe('find and hold as they are written', () => {
  it('have defaults that give way to what is given', () => {
    const suite = suiteWith({ find: { until: 'failed<1%', most: '5/s' } })
    const finding = { kind: 'find', from: 5, least: 1, most: 5, until: ['failed<1%'], forMs: 20_000, precision: 0.025 }
    assert.deepEqual([steeringOf(suite.scenarios[0]!.load), suite.durationMs], [finding, 600_000])
    const { planned, peakRate, steered } = summarizeSuite(suiteWith({ hold: { avg: 20, most: '70/s' } })).scenarios[0]!
    assert.deepEqual([planned, peakRate, steered], [null, 70, 'hold'])
  })

  it('have conditions that are thresholds in short', () => {
    for (const [text, metric, expression] of [
      ['p(95)<200ms', 'duration', 'p(95)<200ms'],
      ['p99.9 <= 1s', 'duration', 'p(99.9)<= 1s'],
      ['failed<1%', 'failed', 'rate<1%'],
      ['checks{check:a > b}>99%', 'checks{check:a > b}', 'rate>99%'],
      ['http_req_failed: rate<0.01', 'http_req_failed', 'rate<0.01'],
      ['measure:queue{step:pay}: avg<10', 'measure:queue{step:pay}', 'avg<10'],
    ] as const) {
      assert.deepEqual(readCondition(text), { text, metric, expression })
    }
  })

  it('are read or refused, whatever the text', () => {
    const pieces = [
      'p(95)',
      'failed',
      'checks',
      'avg',
      'duration',
      '{step:a}',
      ':',
      ' ',
      '<',
      '>',
      '=',
      '1%',
      '2s',
      '0',
      '{',
      '"',
    ]
    const text = fc.array(fc.constantFrom(...pieces), { maxLength: 6 }).map((all) => all.join(''))
    fc.assert(
      fc.property(text, text, (one, other) =>
        [readCondition(one), readHeld(one, other)].every(
          (read) => 'error' in read || !('error' in parseThreshold(read.metric, read.expression)),
        ),
      ),
      { numRuns: 2000 },
    )
  })

  for (const [what, loads, expected, others] of [
    [
      'a condition the wrong way round',
      [{ find: { until: ['p(95)>200ms'] } }],
      /find\.until\[0\]: .*what must hold; write < or <=/,
    ],
    ['a count', [{ find: { until: 'failed: count<5' } }], /depends on how long/],
    ['a metric without its figure', [{ find: { until: 'duration<1s' } }], /which figure of duration/],
    ['a metric that does not get worse', [{ find: { until: 'requests>5/s' } }], /does not tell how the target bears/],
    [
      'a step that is not there',
      [{ find: { until: 'failed{step:pay}<1%' } }],
      /until\[0\]: pay: no step has this name/,
    ],
    [
      'a first rate above the most',
      [{ find: { ...FIND.find, from: '9/s', most: '5/s' } }],
      /find\.from: 9\/s is above `most`/,
    ],
    ['another word', [{ find: { ...FIND.find, max: '9/s' } }], /did you mean `most`/],
    ['a rate beside it', [{ ...FIND, rate: '5/s' }], /`rate` and `find` are given together/],
    ['no time to search', [{ ...FIND, duration: '10s' }], /10s for the search, and 20s to prove/],
    ['two that are steered', [FIND, { hold: { avg: '1s' } }], /scenarios\[1\]\.load\.hold: .*steered already/],
    ['a scenario after a search', [FIND, STEADY], /make it the last/, { mode: 'sequential' }],
    ['shares that stay unfired', [FIND], /^onNodeLoss/, { onNodeLoss: 'continue' }],
    ['nothing to hold', [{ hold: { from: '5/s' } }], /0 figures to hold/],
    ['a comparison to hold', [{ hold: { 'p(95)': '<200ms' } }], /held, not compared/],
    ['no failures to hold', [{ hold: { failed: '0%' } }], /kept at any lower rate/],
    ['thresholds beside a search', [FIND], /^warning thresholds/, { thresholds: { failed: 'rate<1%' } }],
    ['a load that ends before it', [FIND, STEADY], /^warning scenarios\[1\]\.load: it may end/],
  ] as const) {
    it(`tell of ${what}`, () => assert.match(remarksOn(loads, others), expected))
  }
})

describe('the suite of vajra limit', () => {
  const search = (loads: readonly object[], settings: Partial<SearchSettings>, others: object = {}) => {
    const { source, notices } = writeSearch(sourceOf(loads, others), { until: [], ...settings } as SearchSettings, true)
    return { document: JSON.parse(source.text), notices }
  }

  it('begins with the rate of the suite, and searches until its thresholds break', () => {
    const thresholds = { duration: [{ threshold: 'p(95)<1s', abortOnFail: true }], requests: 'count>5' }
    const { document, notices } = search([{ ...STEADY, warmup: '5s' }], { most: '900' }, { thresholds })
    const find = { until: ['duration: p(95)<1s'], most: '900/s', from: '50/s' }
    assert.deepEqual([document.scenarios[0].load, document.thresholds], [{ find, warmup: '5s' }, undefined])
    assert.match(notices[1]!, /not looked at: requests: count>5/)
    assert.equal(search([STEADY], { most: '20', until: ['avg<1s'] }).document.scenarios[0].load.find.from, '20/s')
  })

  it('lets a constant load beside it last as long', () => {
    const { document } = search([STEADY, STEADY], { until: ['avg<1s'], scenario: 's0', within: '5m' })
    assert.deepEqual(document.scenarios[1].load, { rate: '50/s', duration: '300000ms' })
  })

  it('keeps the bounds of a value that was to be held', () => {
    const { document } = search([{ hold: { avg: '1s', from: '5/s', most: '9/s' } }], { until: ['avg<1s'] })
    assert.deepEqual(document.scenarios[0].load, { find: { from: '5/s', most: '9/s', until: ['avg<1s'] } })
  })

  it('tells what is wrong as of the flag', () => {
    const refused = (loads: readonly object[], settings: Partial<SearchSettings>, expected: RegExp) =>
      assert.throws(
        () => search(loads, settings),
        (thrown) => thrown instanceof VajraError && expected.test(thrown.message),
      )
    refused([STEADY], {}, /^flag --until: nothing says/)
    refused([STEADY], { until: ['fast'] }, /^flag --until: "fast" is not a condition/)
    refused([STEADY], { until: ['avg<1s'], precision: '0%' }, /^flag --precision/)
    refused([STEADY, STEADY], { until: ['avg<1s'] }, /^flag --scenario: the limit of which/)
  })
})
