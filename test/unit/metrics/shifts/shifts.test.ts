import assert from 'node:assert/strict'
import { NOISES, reportOf } from '../../../../bench/changes/made-up.ts'
import { wander } from '../../../../bench/changes/noise.ts'
import { seededRandom } from '../../../../src/base/random.ts'
import { Grid } from '../../../../src/metrics/shifts/cells.ts'
import { exp2, log2 } from '../../../../src/metrics/shifts/change-points/logarithm.ts'
import { counts, encoded, window } from '../fixtures.ts'
import { ofPay, run, shiftsOf, told } from './runs.ts'

const between = (from: number, to: number, value: number, otherwise = 1) =>
  ofPay((second) => (second >= from && second < to ? value : otherwise), otherwise)

describe('what stands out', () => {
  it('is no field where nothing does', () => {
    const { 'wide wander': _, ...usual } = NOISES
    for (const [name, noise] of Object.entries(usual)) assert.ok(!('standsOut' in reportOf(run({ noise }))), name)
  })

  it('names the step, the second, and the steps that stayed', () => {
    const [shift, ...others] = shiftsOf(run({ factor: between(40, 90, 3) }))
    assert.deepEqual(
      [shift!.kind, shift!.at, shift!.reachedAt, shift!.until, others],
      ['slower', 40_000, undefined, undefined, []],
    )
    assert.match(shift!.message, /^"pay" is 3\.0 × slower \(\d\d\.\dms → 1[12]\dms\); "cart" and "mail" are not$/)
  })

  it('finds half as much again, also after a cold start and among spikes', () => {
    for (const noise of [NOISES['cold start'], NOISES.spikes, NOISES['heavy tails']]) {
      assert.deepEqual(told(run({ noise, factor: between(40, 90, 1.5) })), ['slower pay 40'])
    }
  })

  it('finds the jump of one step in noise that all share, and none in a step that alone stays', () => {
    const steps = ['cart', 'pay', 'mail', 'home', 'list', 'item']
    const busy = wander(seededRandom(2), 90, 0.2, 0.8)
    const factor = (step: string, second: number) => busy[second]! * (step === 'pay' && second >= 40 ? 1.5 : 1)
    assert.deepEqual(told(run({ steps: ['pay'], factor })), [])
    assert.deepEqual(told(run({ steps, factor })), ['slower pay 40'])
    const others = run({ steps, factor: (step, second) => (step !== 'pay' && second >= 40 ? 2 : 1) })
    assert.deepEqual(told(others), ['slower cart,home,item,list,mail 40'])
  })

  it('tells several changes, an episode as one, and steps of one time together', () => {
    assert.deepEqual(told(run({ factor: ofPay((second) => (second < 30 ? 4 : second < 60 ? 2 : 8)) })), [
      'faster pay 30',
      'slower pay 60',
    ])
    assert.deepEqual(told(run({ factor: between(40, 50, 2) })), ['slower pay 40-50'])
    assert.deepEqual(told(run({ factor: (step, second) => (step !== 'mail' && second >= 40 ? 2 : 1) })), [
      'slower cart,pay 40',
    ])
  })

  it('loses no episode among others that are near', () => {
    for (const seed of [3, 4, 7]) {
      const factor = ofPay((second) => (second % 30 >= 20 && second % 30 < 28 && second < 60 ? 3 : 1))
      assert.deepEqual(told(run({ seed, factor })), ['slower pay 20-28', 'slower pay 50-58'])
    }
    assert.deepEqual(
      told(run({ failing: ofPay((second) => (second % 20 >= 15 ? 1 : 0), 0) })),
      ['15-20', '35-40', '55-60', '75-80'].map((times) => `more-failures pay ${times}`),
    )
  })

  it('tells a large climb that is no straight line, as that of a queue', () => {
    const factor = ofPay((second) => 1 + 2 * Math.max(0, second - 45))
    assert.match(told(run({ seed: 7, factor })).join(), /^slower pay 4\d~\d+$/)
  })

  it('ends an episode that came or went in stages', () => {
    const stages = (first: number, second: number, usual: number) =>
      ofPay((at) => (at < 30 || at >= 60 ? usual : at < 45 ? first : second), usual)
    assert.deepEqual(told(run({ factor: stages(2.5, 6, 1) })), ['slower pay 30-60', 'slower pay 45-60'])
    assert.deepEqual(told(run({ failing: stages(1, 0.4, 0) })), ['more-failures pay 30-60', 'fewer-failures pay 45-60'])
    assert.deepEqual(told(run({ factor: stages(3, 0.3, 1) })), ['slower pay 30', 'faster pay 45', 'slower pay 60'])
  })

  it('does not say of a step that it stayed, and that it changed in that time', () => {
    const factor = (step: string, second: number) => (second >= { pay: 30, cart: 65, mail: 90 }[step]! ? 3 : 1)
    const steady = shiftsOf(run({ factor })).map(({ steady }) => steady.map(({ step }) => step))
    assert.deepEqual(steady, [['mail'], ['mail']])
  })

  it('passes over a spike, warming up, a small change, and one of less than a millisecond', () => {
    for (const factor of [
      between(40, 43, 50),
      between(0, 10, 4),
      between(40, 90, 1.15),
      between(40, 90, 0.02, 0.005),
    ]) {
      assert.deepEqual(told(run({ factor })), [])
    }
  })

  it('gives a gradual change no second', () => {
    const courses = [
      (at: number) => 1 + at / 30,
      (at: number) => 1 + Math.min(1, Math.max(0, at - 30) / 30),
      (at: number) => 1 + Math.max(0, at - 45) ** 2 / 50,
    ]
    for (const course of courses) assert.match(told(run({ factor: ofPay(course) })).join(), /^slower pay \d+~\d+$/)
    assert.deepEqual(told(run({ factor: ofPay((at) => (1 + at / 200) * (at < 50 ? 1 : 2)) })), ['slower pay 50'])
  })

  it('says between which requests a step changed that is seldom taken, and not that an unknown one stayed', () => {
    const made = run({ factor: between(45, 90, 4) })
    const isKept = (step: number, second: number) => step === 0 || (step === 1 ? second % 6 === 0 : second < 40)
    const batches = made.batches.map((one) => ({
      ...one,
      windows: one.windows.filter(({ step }) => isKept(step, one.sequence)),
    }))
    assert.deepEqual(told({ ...made, batches }), ['slower pay 43~48'])
    assert.deepEqual(shiftsOf({ ...made, batches })[0]!.steady, [{ scenario: 'shop', step: 'cart' }])
  })

  it('tells a standstill, whose answers all come at its end', () => {
    const made = run({ steps: ['pay'] })
    const latency = encoded(...Array.from({ length: 200 }, (_, index) => 40_000 + index * 50_000))
    const backlog = window({ latency, counts: counts({ succeeded: 200 }) })
    const batches = made.batches.map((one) =>
      one.sequence < 40 || one.sequence > 50 ? one : { ...one, windows: one.sequence === 50 ? [backlog] : [] },
    )
    assert.deepEqual(told({ ...made, batches }), ['slower pay 40-51'])
  })

  it('tells when failures begin and end, and does not take their speed for that of the step', () => {
    const made = run({ failing: between(40, 55, 0.5, 0) })
    assert.deepEqual(told(made), ['more-failures pay 40-55'])
    assert.match(
      shiftsOf(made)[0]!.message,
      /^"pay" fails more often \(0% → \d\d%, mostly http_5xx\); "cart" and "mail" do not$/,
    )
    assert.deepEqual(told(run({ failing: between(0, 30, 0.5, 0) })), ['fewer-failures pay 30'])
    assert.deepEqual(told(run({ failing: between(40, 43, 1, 0) })), ['more-failures pay 40-43'])
    for (const failing of [between(40, 42, 1, 0), () => 0.03]) assert.deepEqual(told(run({ failing })), [])
  })

  it('keeps the eight largest, in the order of their times', () => {
    const factor = ofPay((second) => (second % 30 < 20 ? 1 : 3 * 1.3 ** Math.floor(second / 30)))
    const { shifts, omitted } = reportOf(run({ steps: ['pay'], seconds: 320, factor })).standsOut!
    assert.deepEqual([shifts.map(({ at }) => at / 1000), omitted], [[80, 110, 140, 170, 200, 230, 260, 290], 2])
  })

  it('is of the span in the report of one', () => {
    const made = run({ factor: between(40, 90, 3) })
    const within = (from: number, to: number) => told({ ...made, header: { ...made.header, span: { from, to } } })
    assert.deepEqual([within(25_000, 60_000), within(45_000, 90_000)], [['slower pay 40'], []])
  })

  it('tells the calls of code apart', () => {
    const made = run({ factor: between(40, 90, 3) })
    const [shop] = made.suite.scenarios
    const suite = {
      ...made.suite,
      scenarios: [{ ...shop!, steps: [{ ...shop!.steps[0]!, name: 'code', calls: true as const }] }],
    }
    const batches = made.batches.map((one) => ({
      ...one,
      windows: one.windows.map((each) => ({ ...each, step: 0, name: shop!.steps[each.step]!.name })),
    }))
    assert.deepEqual(told({ ...made, suite, batches }), ['slower pay 40'])
  })

  it('takes seconds together in long runs', () => {
    const { resolutionMs, shifts } = reportOf(
      run({ steps: ['pay'], seconds: 3700, rate: 1, factor: between(2000, 3700, 3) }),
    ).standsOut!
    assert.deepEqual([resolutionMs, shifts.map(({ at }) => at)], [2000, [2_000_000]])
    for (const steps of [1, 500, 10_000])
      assert.ok(new Grid(0, 86_400_000, steps).length <= Math.min(3600, 1e6 / steps))
  })

  it('has logarithms of its own, as good as those of Math', () => {
    for (const value of [1e-9, 0.3, 1, 1.999, 2, 12_345.6, 3.6e9]) {
      assert.ok(Math.abs(log2(value) - Math.log2(value)) < 1e-12)
      assert.ok(Math.abs(exp2(log2(value)) / value - 1) < 1e-12)
    }
    assert.deepEqual([log2(0), log2(Infinity)], [-Infinity, Infinity])
  })
})
