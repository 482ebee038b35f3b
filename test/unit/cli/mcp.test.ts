/** What `vajra mcp` reckons and refuses, and the page that tells assistants the language. */

import assert from 'node:assert/strict'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { type Allowance, allowanceOf } from '../../../src/cli/commands/mcp/allowance.ts'
import { demandOf, runProblems } from '../../../src/cli/commands/mcp/ceiling.ts'
import { readGiven } from '../../../src/cli/commands/mcp/given-suite.ts'
import { clipped } from '../../../src/cli/commands/mcp/texts.ts'
import { FLAGS } from '../../../src/cli/flags/flag-table.ts'
import { suiteShape, usableTasks } from '../../../src/reading/suites/shape.ts'
import { parseDuration, parseRate } from '../../../src/suite/notation/units.ts'

const ROOT = join(import.meta.dirname, '../../..')

const USUAL: Allowance = allowanceOf({
  'allow-target': ['127.0.0.1:8080'],
  'max-rate': undefined,
  'max-users': undefined,
  'max-duration': undefined,
  'allow-reference': [],
  'allow-files': undefined,
})

/** It is read, and never fired. */
function given(scenario: object, rest: object = {}) {
  const scenarios = [{ name: 'a', load: { rate: '2/s', duration: '10s' }, http: '/', ...scenario }]
  return readGiven(JSON.stringify({ name: 'shop', target: 'http://127.0.0.1:8080', scenarios, ...rest }), USUAL)
}

describe('the hints of the ceiling', () => {
  for (const [scenario, hint] of [
    [
      { http: { url: '/', redirects: 10 }, load: { rate: '9/s', duration: '1s' } },
      /^10 of the 11 requests .* redirects/,
    ],
    [{ load: { users: 1, iterations: 1 } }, /give its load a `duration`/],
    [{ load: { hold: { 'p(95)': '200ms' }, duration: '10s' } }, /a `most`/],
  ] as const) {
    it(`say ${hint.source}`, async () => {
      assert.match(runProblems((await given(scenario)).suite, USUAL)[0]!.hint!, hint)
    })
  }
})

describe('the ceiling of vajra mcp', () => {
  const steps = (...list: object[]) => ({ http: undefined, steps: list })
  const users = (load: object) => ({ load: { users: 3, duration: '10s', ...load } })
  const comeAndGo = [100, 100].map((ms, index) => ({ duration: `${ms}ms`, users: index === 0 ? 3 : 0 }))
  const cases: readonly (readonly [string, object, number])[] = [
    [
      'the peak of a spike',
      { load: { profile: { spike: { base: '1/s', peak: '90/s', at: '1s', length: '1s' } }, duration: '5s' } },
      90,
    ],
    [
      'a rare iteration as a whole',
      { load: { rate: '6/m', duration: '20s' }, ...steps({ http: '/', repeat: 99 }) },
      99,
    ],
    ['repeats within repeats', steps({ group: 'g', repeat: 3, steps: [{ http: '/', repeat: 4 }] }), 24],
    [
      'the longest part of a mix',
      {
        http: undefined,
        mix: [
          { weight: 9, http: '/a' },
          { weight: 1, http: '/b', repeat: 5 },
        ],
      },
      10,
    ],
    ['tries within a time', { until: { status: 200, every: '1s', atMost: '4s' } }, 10],
    [
      'redirects of retries of tries',
      { http: { url: '/', redirects: 1 }, retry: 2, until: { status: 200, times: 4 } },
      48,
    ],
    ['users by their pacing', { ...users({}), pacing: '250ms' }, 12],
    ['slow users, which begin together', users({ thinkTime: '5s' }), 3],
    [
      'users that only think between steps',
      { ...users({}), think: '1s', ...steps({ http: '/a' }, { http: '/b' }) },
      Infinity,
    ],
    ['users that make a number', users({ iterations: 7 }), 7],
    ['users that come and go', { load: { stages: comeAndGo, repeat: 20, thinkTime: '5s' } }, 30],
  ]
  for (const [what, scenario, rate] of cases) {
    it(`counts ${what}`, async () => assert.equal(demandOf((await given(scenario)).suite.scenarios[0]!).rate, rate))
  }

  it('adds up scenarios that run together', async () => {
    const scenarios = ['a', 'b'].map((name) => ({ name, load: { rate: '30/s', duration: '5s' }, http: '/' }))
    assert.match(runProblems((await given({}, { scenarios })).suite, USUAL)[0]!.message, /together up to 60/)
    assert.deepEqual(runProblems((await given({}, { scenarios, mode: 'sequential' })).suite, USUAL), [])
    const short = scenarios.map((one) => ({ ...one, load: { rate: '30/s', duration: '500ms' } }))
    const { suite } = await given({}, { scenarios: short, mode: 'sequential' })
    assert.match(runProblems(suite, USUAL)[0]!.message, /together up to 60/)
  })

  it('bounds what comes before and after the load', async () => {
    const rest = { gracefulStop: '5m', setup: [{ http: '/', repeat: 51 }], setupTimeout: '5m' }
    const { suite } = await given({ http: { url: '/', warmConnections: 51 } }, rest)
    const paths = runProblems(suite, USUAL).map(({ path }) => path)
    assert.deepEqual(paths, ['setup', 'setupTimeout', 'scenarios', 'gracefulStop'])
  })

  it('is the one that the help tells', () => {
    assert.deepEqual(parseRate(FLAGS['max-rate'].shownDefault), { ok: true, value: USUAL.rate })
    assert.deepEqual(parseDuration(FLAGS['max-duration'].shownDefault), { ok: true, value: USUAL.durationMs })
    assert.equal(FLAGS['max-users'].shownDefault, String(USUAL.users))
  })
})

describe('what a suite of an assistant reaches for', () => {
  const request = (more: object) => ({ http: { method: 'POST', url: '/', ...more } })
  const cases: readonly (readonly [object, object, RegExp])[] = [
    [request({ headers: { authorization: 'Bearer file:/run/token' } }), {}, /^file:\/run\/token may not/],
    [request({ json: { a: ['{{hmac(env:KEY, now)}}'] } }), {}, /^env:KEY may not/],
    [{ http: '/{{raw:v}}' }, { variables: { v: '{{base64(env:KEY)}}' } }, /^env:KEY may not/],
    [{ auth: { bearer: 'vault:secret/data/shop#token' } }, {}, /^vault:secret\/data\/shop#token may not/],
    [{}, { auth: { basic: { username: 'ada', password: 'aws:shop#password' } } }, /^aws:shop#password may not/],
    [{}, { auth: { kerberos: {} } }, /^kerberos/],
    [request({ multipart: { photo: { file: 'photo.jpg' } } }), {}, /^no files/],
    [request({ socket: '/run/shop.sock' }), {}, /may not fire at unix:/],
    [request({ redirects: 1, hosts: ['http://127.0.0.1:8081'] }), {}, /may not fire at .*:8081/],
    [{ http: undefined, redis: { url: 'redis://127.0.0.1:8080', command: 'PING' } }, {}, /^only http/],
  ]
  for (const [scenario, rest, expected] of cases) {
    it(`is refused: ${JSON.stringify({ ...scenario, ...rest })}`, async () => {
      const { refusals } = await given(scenario, rest)
      assert.match(refusals.map(({ message }) => message).join('\n'), expected)
    })
  }

  it('has no more tokens than the ceiling bears', async () => {
    const client = { tokenUrl: 'http://127.0.0.1:8080/token', clientId: 'a', clientSecret: 'env:KEY' }
    const refused = async (scopes: string) => {
      const mix = [...scopes].map((scope, at) => ({
        name: `m${at}`,
        weight: 1,
        http: '/',
        auth: { oauth2: { ...client, scope } },
      }))
      return (await given({ http: undefined, mix })).refusals.some(({ message }) => /^6 tokens/.test(message))
    }
    assert.deepEqual([await refused('abcdef'), await refused('abcdee')], [true, false])
  })

  it('is told where a reference is not looked up, and where it is of another tool', async () => {
    const { refusals } = await given(request({ json: { password: 'env:PASSWORD' } }))
    assert.match(refusals[0]?.hint ?? '', /not looked up; write \{\{env\.PASSWORD\}\}.*--allow-reference/)
    const foreign = 'config: { target: "http://127.0.0.1:8080" }\nscenarios: [{ flow: [{ get: { url: / } }] }]'
    await assert.rejects(readGiven(foreign, USUAL), { hint: /artillery.*vajra import/ })
    await assert.rejects(given({ load: 5 }), { hint: /the tool language/ })
  })

  it('has no address filled in from the environment', async () => {
    await assert.rejects(given({}, { env: ['PATH'], target: '{{env.PATH}}' }), { code: 'SUITE_INVALID' })
  })
})

describe('a long answer to an assistant', () => {
  it('comes in parts that say where the next begins', () => {
    const text = `${'a'.repeat(12_000)}bc`
    assert.equal(clipped(text, String), `${'a'.repeat(12_000)}\n[2 more characters; 12000]`)
    assert.equal(clipped(text, String, 12_000), 'bc')
  })

  it('is not cut within a character', () => {
    assert.equal(clipped(`${'a'.repeat(11_999)}😀`, String), `${'a'.repeat(11_999)}\n[2 more characters; 11999]`)
  })
})

describe('llms.txt', () => {
  const page = readFileSync(join(ROOT, 'llms.txt'), 'utf8')

  it('has examples that are valid, and that the usual ceiling lets run', async () => {
    const examples = [...page.matchAll(/```yaml\n(.*?)```/gs)]
    assert.ok(examples.length >= 3)
    for (const [, text] of examples) {
      const { suite, warnings, refusals } = await readGiven(text!, USUAL)
      assert.deepEqual([...warnings, ...refusals, ...runProblems(suite, USUAL)], [])
    }
  })

  it('names every key of a suite, and every task', () => {
    const tasks = usableTasks([])
    const [, keys = ''] = /Keys of a suite.*?\n\n(.*?)\n\n/s.exec(page) ?? []
    for (const key of Object.keys(suiteShape(tasks).shape)) assert.ok(keys.includes(`\`${key}\``), key)
    for (const task of tasks.keys()) assert.ok(page.includes(`\`${task}\``), task)
  })

  it('leads to pages that are there', () => {
    for (const [, path] of page.matchAll(/\]\((docs\/[^)]+)\)/g)) assert.ok(existsSync(join(ROOT, path!)), path)
  })
})
