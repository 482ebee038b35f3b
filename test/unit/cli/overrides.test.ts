import assert from 'node:assert/strict'
import { FakeNode } from '../api/fake-node.ts'
import { runCli, SUITE, temporaryFolder } from './test-process.ts'

const SHOP = `name: shop
target: "{{env.BASE_URL}}/v1/"
env: [REGION, STAGE=test]
scenarios:
  - name: browse
    load: { rate: 10/s, duration: 1s, arrivals: poisson, warmup: 1s }
    http: "products?region={{env.REGION}}&stage={{env.STAGE}}"
`

const TWO = `name: shop
target: http://127.0.0.1:1
scenarios:
  - { name: browse, load: { stages: [{ duration: 1s, rate: 9/s }, { duration: 2s, rate: 0/s }] }, http: /products }
  - { name: buy, load: { users: 5, duration: 3s, thinkTime: 1s }, pacing: 2s, http: /cart }
`

describe('flags that change a suite', () => {
  const { file } = temporaryFolder()

  /** What `vajra run` fires with. */
  async function fired(text: string, flags: readonly string[], environment: Record<string, string> = {}) {
    const node = new FakeNode()
    node.onSubmit = (runId) => node.end(runId, 'completed')
    const { code, stderr } = await runCli(['run', file('suite.yaml', text), '-q', ...flags], { node, environment })
    assert.equal(code, 0, stderr)
    const [source] = node.submitted
    const document = source!.format === 'json' ? JSON.parse(source!.text) : source!.text
    return { document, stderr }
  }

  async function refused(text: string, flags: readonly string[], expected: RegExp): Promise<void> {
    const { code, stderr, stdout } = await runCli(['validate', file('suite.yaml', text), ...flags])
    assert.deepEqual([code, stdout], [104, ''], stderr)
    assert.match(stderr, expected)
  }

  const counted = (load: string) =>
    `name: a\ntarget: http://127.0.0.1:1\nscenarios: [{ name: a, load: { ${load} }, http: / }]\n`

  it('let a duration take the place of one iteration, and of no other count', async () => {
    const once = counted('users: 1, iterations: 1')
    const loadOf = async (flags: string) => (await fired(once, flags.split(' '))).document.scenarios[0].load
    assert.deepEqual(await loadOf('--users 2 --duration 2s'), { users: 2, duration: '2s' })
    assert.deepEqual(await loadOf('--duration 2s'), { users: 1, duration: '2s' })
    const { document, stderr } = await fired(counted('users: 1, iterations: 1000'), ['--users=2', '--duration=2s'])
    assert.equal(document.scenarios[0].load.iterations, 1000)
    assert.match(stderr, /`iterations: 1000` still ends the load/)
  })

  const based = `name: a
target: "{{env.BASE}}"
env: [BASE=http://127.0.0.1:1/old]
scenarios: [{ name: a, load: { users: 1, iterations: 1 }, http: "{{env.BASE}}/cart" }]
`

  it('give the target to the variable that it and the URLs are made of', async () => {
    const { document } = await fired(based, ['--target', 'http://127.0.0.1:2/new/'])
    assert.equal(document.scenarios[0].http, 'http://127.0.0.1:2/new/cart')
    await refused(based, ['--target', 'http://127.0.0.1:2', '-e', 'BASE=http://127.0.0.1:3'], /give -e BASE=/)
  })

  it('warn of a secret that would be kept', async () => {
    const { stderr } = await fired(based, ['-e', 'PASSWORD=hunter22', '-e', 'AUTHOR=ann'])
    assert.deepEqual(stderr.match(/-e \w+ is kept/g), ['-e PASSWORD is kept'])
  })

  it('leave it as it was written where they say nothing', async () => {
    const text = SUITE.replace('http://127.0.0.1:1/', '"http://127.0.0.1:1/{{env.REGION}}"').concat('env: [REGION]\n')
    assert.equal((await fired(text, [])).document, text)
  })

  it('give values to its templates, in place of those that it has itself', async () => {
    const flags = ['-e', 'BASE_URL=http://127.0.0.1:1', '--env', 'REGION=eu=west', '-e', 'STAGE=live']
    const { document, stderr } = await fired(SHOP, flags)
    assert.deepEqual(document.env, ['REGION=eu=west', 'STAGE=live'])
    assert.equal(document.target, 'http://127.0.0.1:1/v1/')
    assert.equal(stderr, '')
    const unlisted = await fired(SHOP.replace(/^env.*\n/m, ''), flags)
    assert.deepEqual(unlisted.document.env, ['REGION=eu=west', 'STAGE=live'])
  })

  it('are not needed for a target that the environment has; it is the same for all templates then', async () => {
    const environment = { BASE_URL: 'http://127.0.0.1:2', STAGE: 'ignored' }
    const { document } = await fired(SHOP, [], environment)
    assert.deepEqual([document.target, document.env], ['http://127.0.0.1:2/v1/', ['REGION', 'STAGE=test']])
    const listed = await fired(SHOP.replace('REGION,', 'REGION, BASE_URL,'), [], environment)
    assert.deepEqual(listed.document.env, ['REGION', 'BASE_URL=http://127.0.0.1:2', 'STAGE=test'])
    // Another target in its place asks no node for what the first one was made of.
    const elsewhere = SHOP.replace('REGION,', 'REGION, BASE_URL,')
    const { env } = (await fired(elsewhere, ['--target', 'http://127.0.0.1:3'])).document
    assert.deepEqual(env, ['REGION', 'STAGE=test'])
    await refused(SHOP, [], /target: nothing says what \{\{env\.BASE_URL\}\} is\n {4}hint: give it with -e BASE_URL=/)
  })

  it('fill in other addresses as well, up to their path, and nothing that is sent', async () => {
    const text = `name: shop
env: [PAY=https://pay.example, REGION]
scenarios:
  - name: pay
    load: { rate: 1/s, duration: 1s }
    proxy: "http://{{env.PROXY}}:3128"
    steps:
      - http: POST {{env.PAY}}/{{env.REGION}}/orders
      - http: { method: POST, url: "https://{{ env.HOST }}.example/{{env.REGION}}", json: { url: "{{env.PAY}}" }, hosts: ["{{env.PAY}}"] }
      - http: { url: "http://localhost/{{env.PAY}}", socket: "/run/{{env.HOST}}/{{env.PROXY}}.sock", proxy: none }
`
    const environment = { PROXY: '127.0.0.1', HOST: 'shop', PAY: 'ignored', REGION: 'ignored' }
    const { document } = await fired(text, ['-e', 'HOST=api'], environment)
    const [{ proxy, steps }] = document.scenarios
    assert.deepEqual([document.env, proxy], [['PAY=https://pay.example', 'REGION'], 'http://127.0.0.1:3128'])
    const [first, second, third] = steps.map(({ http }: { http: unknown }) => http)
    assert.equal(first, 'POST https://pay.example/{{env.REGION}}/orders')
    const json = { url: '{{env.PAY}}' }
    assert.deepEqual(second, {
      method: 'POST',
      url: 'https://api.example/{{env.REGION}}',
      json,
      hosts: ['https://pay.example'],
    })
    assert.deepEqual(third, { url: 'http://localhost/{{env.PAY}}', socket: '/run/api/127.0.0.1.sock', proxy: 'none' })
    await refused(text, ['-e', 'HOST=api'], /scenarios\[0\]\.proxy \(line 6, .*nothing says what \{\{env\.PROXY\}\} is/)
  })

  it('leave it to each node what its links begin with, where there is a target', async () => {
    const text = TWO.replace('/cart', '"{{env.PREFIX}}/cart"').concat('env: [PREFIX]\n')
    assert.equal((await fired(text, [], { PREFIX: '/here' })).document, text)
    const given = await fired(text, ['-e', 'PREFIX=/v1'], { PREFIX: '/here' })
    assert.deepEqual([given.document.scenarios[1].http, given.document.env], ['/v1/cart', ['PREFIX=/v1']])
    await refused(
      text.replace(/^target.*\n/m, ''),
      [],
      /scenarios\[1\]\.http .*nothing says what \{\{env\.PREFIX\}\} is/,
    )
  })

  it('say where values are not used, and leave those out', async () => {
    const text = TWO.replace('http: /cart', 'http: "/{{env.REGION}}", auth: { bearer: "env:TOKEN" }')
    const { document, stderr } = await fired(text, ['-e', 'REGION=eu', '-e', 'REGIN=x', '-e', 'TOKEN=s3cr3t'])
    assert.deepEqual(document.env, ['REGION=eu'])
    assert.match(stderr, /-e REGIN is not used: did you mean REGION\?/)
    assert.match(stderr, /-e TOKEN is not used: env:TOKEN is a credential, which each node takes from its own/)
    assert.doesNotMatch(stderr, /s3cr3t/)
  })

  it('lead relative URLs elsewhere', async () => {
    const { document } = await fired(SHOP, ['--target', 'http://127.0.0.1:3/', '-e', 'REGION=eu'])
    assert.equal(document.target, 'http://127.0.0.1:3/')
    assert.equal((await fired(TWO.replace(/^target.*\n/m, ''), ['--target', 'http://a'])).document.target, 'http://a')
    const mixed = await fired(TWO.replace('/cart', 'http://127.0.0.1:1/cart'), ['--target', 'http://127.0.0.1:3'])
    assert.match(
      mixed.stderr,
      /--target leaves whole URLs as they are: the suite also goes to http:\/\/127\.0\.0\.1:1\n/,
    )
    await refused(TWO, ['--target', 'shop:80'], /flag --target: "shop:80" has no scheme/)
    await refused(SUITE, ['--target', 'http://127.0.0.1:3'], /flag --target: the suite has whole URLs only/)
  })

  it('change the load of the only scenario, and keep what goes with the new one', async () => {
    const given = ['-e', 'BASE_URL=http://127.0.0.1:1']
    const load = async (flags: readonly string[]) =>
      (await fired(SHOP, [...given, ...flags])).document.scenarios[0].load
    const rest = { arrivals: 'poisson', warmup: '1s' }
    assert.deepEqual(await load(['--rate', '800']), { rate: '800/s', duration: '1s', ...rest })
    assert.deepEqual(await load(['--duration', '3s']), { rate: '10/s', duration: '3s', ...rest })
    assert.deepEqual(await load(['--users', '7', '-d', '2s']), { users: 7, duration: '2s', warmup: '1s' })
  })

  it('name one scenario of several', async () => {
    const { document } = await fired(TWO, ['--rate', 'browse=5', '--rate', 'buy=60/m', '--duration', 'buy=1m'])
    const [browse, buy] = document.scenarios
    assert.deepEqual(browse.load, { rate: '5/s', duration: '3000ms' })
    assert.deepEqual([buy.load, buy.pacing], [{ rate: '60/m', duration: '1m' }, undefined])
    const listed = await fired(TWO, ['--users', 'browse=5,buy=6'])
    assert.deepEqual(
      listed.document.scenarios.map(({ load }: { load: { users: number } }) => load.users),
      [5, 6],
    )
  })

  it('are refused where they do not say what is meant', async () => {
    const cases: readonly (readonly [string, RegExp])[] = [
      ['--rate 5', /flag --rate: the suite has 2 scenarios: browse, buy\n {2}hint: .* --rate browse=800\/s\n/],
      ['--users 5', /hint: .* --users browse=50\n/],
      ['--rate brows=5', /no scenario "brows"\n {2}hint: did you mean browse\?/],
      ['--rate browse=5 --rate 6', /flag --rate: "6" is for no scenario\n {2}hint: write SCENARIO=RATE/],
      ['--rate browse=5 --rate browse=6', /scenario "browse" is given more than once/],
      ['--rate browse=5 --users browse=6', /--rate and --users are both given for scenario browse/],
      ['--rate browse=fast', /flag --rate: "fast" is not a rate/],
      ['--users browse=0', /flag --users: 0 is out of range/],
      ['--duration browse=5s', /flag --duration: the load of scenario browse has stages.*\n {2}hint: give --rate/],
      ['-e REGION', /flag --env: "REGION" has no value\n {2}hint: write NAME=VALUE/],
      ['-e a-b=s3cr3t', /flag --env: "a-b" is not the name of an environment variable/],
    ]
    for (const [flags, expected] of cases) await refused(TWO, flags.split(' '), expected)
    for (const command of [
      ['quick', 'http://127.0.0.1:1'],
      ['scale', 'last'],
    ]) {
      const { code, stderr } = await runCli([...command, '--rate', 'browse=5'])
      assert.equal(code, 104)
      assert.match(stderr, /flag --rate: names a scenario, "browse"/)
    }
  })

  it('leave a suite that cannot be read to whoever tells why, with its lines', async () => {
    await refused('name: a\n  b: c\n', ['--rate', '5'], /line 1, column 7/)
  })

  it('leave the mistakes of a suite where they are in its file', async () => {
    const text = SHOP.replace('    http:', '    htpp:')
    const flags = ['-e', 'BASE_URL=http://127.0.0.1:1']
    await refused(text, flags, /\.htpp \(line 7, column 5\)/)
    const { stdout } = await runCli(['validate', file('suite.yaml', text), ...flags, '--json'])
    assert.equal(JSON.parse(stdout).errors[0].line, 7)
  })

  it('keep all digits of its numbers', async () => {
    const text = TWO.replace('http: /cart', 'http: { method: POST, url: /, json: { id: 12345678901234567890 } }')
    for (const flags of [['--rate', 'browse=5'], ['--no-thresholds']]) {
      const node = new FakeNode()
      node.onSubmit = (runId) => node.end(runId, 'completed')
      assert.equal((await runCli(['run', file('suite.yaml', text), ...flags], { node })).code, 0)
      assert.match(node.submitted[0]!.text, /"id":12345678901234567890\}/)
    }
  })
})
