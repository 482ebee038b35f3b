import assert from 'node:assert/strict'
import { cpSync } from 'node:fs'
import { join } from 'node:path'
import { definitionText, ROOT, Workshop } from './support/workshop.ts'

const load = { users: 1, iterations: 3 }

describe("tasks of users' own", () => {
  let workshop: Workshop
  beforeEach(() => {
    workshop = new Workshop()
  })
  afterEach(() => workshop.remove())

  it('the five examples pass their tests on the published SDK, and are in the schema for editors', () => {
    cpSync(join(ROOT, 'examples/tasks'), workshop.folder, { recursive: true })
    workshop.link(ROOT, 'node_modules/vajra-mesh')
    workshop.link(join(ROOT, 'node_modules/undici'), 'node_modules/undici')
    const tested = workshop.run('node --test */task.test.ts')
    assert.match(tested.stdout, /pass 5\n.*fail 0/, tested.stdout)
    const { stdout, stderr } = workshop.run('vajra tasks --tasks . --schema')
    assert.equal(stderr, '')
    for (const title of ['Line over TCP', 'DNS query', 'PBKDF2', 'SMTP hello', 'JSON-RPC call'])
      assert.ok(stdout.includes(title), title)
  })

  it('have templates, answers, secrets and metrics, and fail with their name and line', () => {
    const echo = `create: (_, { secrets }) => { let n = 0; return { execute({ parameters, measure }) {
      if (secrets.password) throw new Error('refused ' + secrets.password)
      measure('own', 5, 'ms')
      return { ok: true, data: { status: 250, headers: { N: ++n % 2 }, data: parameters } } } } }`
    const steps = [
      { hash: { text: 'passwd', rounds: '{{random(1,1)}}' }, extract: { sum: 'regex:^(.{8})' } },
      {
        echo: { say: '{{sum}}', size: 7 },
        until: { headers: { n: '0' }, every: '10ms' },
        expect: { status: 250, json: { '$.say': '55ac046e' } },
        measure: { size: 'json:$.size' },
      },
    ]
    workshop.link(join(ROOT, 'examples/tasks/hash'), 'node_modules/hash')
    workshop.write({
      'echo.ts': `export default ${definitionText('echo', echo)}`,
      's.json': {
        name: 's',
        scenarios: [
          { name: 'good', load, steps },
          { name: 'bad', load, echo: { password: 'env:PASSWORD' } },
        ],
        thresholds: { 'measure:own': ['max<6ms', 'min>4ms'], 'measure:size': ['min>6'] },
      },
    })
    const { status, stdout, stderr } = workshop.run('vajra run s.json --tasks echo.ts --json', { PASSWORD: 'sesame' })
    assert.equal(status, 0, stderr + stdout)
    const { totals } = JSON.parse(stdout)
    assert.equal(totals.succeeded, 9)
    assert.deepEqual(totals.causes, { 'exception echo: echo.ts:5: refused ***': 3 })
    assert.doesNotMatch(stdout + stderr, /sesame/)
  })

  it('take the place of a protocol that comes with the program under their name', () => {
    const own = 'create: ({ get }, { secrets }) => ({ execute: () => ({ ok: true, data: get + secrets.password }) })'
    const redis = { url: 'redis://nowhere.invalid', password: 'env:PASSWORD', get: '{{env.KEY}}' }
    workshop.write({
      '.config/vajra/tasks/redis.mjs': `export default ${definitionText('redis', own)}`,
      's.json': { name: 's', scenarios: [{ name: 'a', load, redis, expect: { body: 'keysesame' } }] },
    })
    const ran = workshop.run('vajra run s.json -e KEY=key --preflight --json', { PASSWORD: 'sesame' })
    assert.equal(ran.status, 0, ran.stderr + ran.stdout)
    assert.equal(JSON.parse(ran.stdout).totals.succeeded, 3)
    const listed = JSON.parse(workshop.run('vajra tasks --json').stdout)
    assert.equal(JSON.stringify(listed).match(/"name":"redis"/g)?.length, 1)
  })

  it('share what they connect to, keep values for an iteration, and say what has gone out', () => {
    const talk = `create(_, { share }) { const pool = share('pool', () => ({ opened: 0, released: 0 })); return {
      async execute(run) {
        if (run.parameters.say === 'unsent') { run.waiting(); return { ok: false, kind: 'no_line', error: 'none' } }
        if (run.parameters.say === 'refuse') return { ok: false, kind: 'busy', error: 'no', answer: { status: 421 } }
        if (run.kept('line') === undefined) {
          run.waiting(); run.connected({ connecting: 7 }); run.sending()
          run.keep('line', ++pool.opened, () => pool.released++)
        }
        return { ok: true, data: { data: run.kept('line') - pool.released } } } } }`
    const steps = [
      { name: 'open', talk: {} },
      { name: 'again', talk: {}, expect: { body: '1' } },
      { name: 'expected', talk: { say: 'refuse' }, expect: { status: 421 } },
      { name: 'refused', talk: { say: 'refuse' }, continueOnError: true },
      { name: 'unsent', talk: { say: 'unsent' } },
    ]
    workshop.write({
      'talk.mjs': `export default ${definitionText('talk', talk)}`,
      's.json': { name: 's', scenarios: [{ name: 'a', load, steps }] },
    })
    const { stdout, stderr } = workshop.run('vajra run s.json --tasks talk.mjs --json')
    assert.ok(stdout.startsWith('{'), stderr)
    const { succeeded, errors, unsent, statuses, timings } = JSON.parse(stdout).totals
    assert.deepEqual([succeeded, errors, unsent, statuses], [9, { busy: 3, no_line: 3 }, 3, { 421: 6 }])
    assert.deepEqual(Math.round(timings.connect.max), 7)
  })

  it('keep a run from starting with their probes', () => {
    workshop.write({
      't/a.mjs': `export default ${definitionText('a', "probe(_, { secrets }) { throw new Error('no ' + secrets.key) }")}`,
      's.json': { name: 's', scenarios: [{ name: 'a', load, a: { key: 'env:KEY' } }] },
    })
    const { status, stdout, stderr } = workshop.run('vajra run s.json --tasks t --preflight', { KEY: 'sesame' })
    assert.equal(status, 104)
    assert.match(stdout + stderr, /a: a\.mjs:4: no \*\*\*/)
  })
})
