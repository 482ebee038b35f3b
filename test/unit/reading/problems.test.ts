import assert from 'node:assert/strict'
import { LIMITS } from '../../../src/base/limits.ts'
import { parseSuite } from '../../../src/reading/suites/parse.ts'
import { GOOD, problems, problemsOfScenario } from '../suite/parsing.ts'

const ofLoad = (load: string) => problemsOfScenario(`{ name: a, load: ${load}, http: / }`)

describe('problems of a suite', () => {
  it('come all at once, each with its path, in the order of the suite', () => {
    const found = problems(`
naem: shop
mode: sequental
target: ftp://h
scenarios:
  - name: browse
    load: { rate: 500, durations: 30s }
    http: { methd: GET, url: http://h }
  - name: browse
    load: { users: 0, rate: 1/s }
thresholds:
  duraton: ["p(95)<5"]
  "duration{scenario:brose}": ["p(95)<x"]
`)
    assert.deepEqual(
      found.map(({ path, message }) => `${path}: ${message}`),
      [
        'naem: naem: unknown, did you mean `name`?',
        'name: missing',
        'mode: "sequental" is not parallel or sequential',
        'target: "ftp://h" is not an http or https URL',
        'scenarios[0].load.rate: 500 has no unit of time',
        'scenarios[0].load.durations: durations: unknown, did you mean `duration`?',
        'scenarios[0].http.methd: methd: unknown, did you mean `method`?',
        'scenarios[1].load.users: 0 is out of range',
        'scenarios[1].load: `rate` and `users` are given together',
        'scenarios[1]: there is nothing to fire: no `http`, `events`, `grpc`, `kafka`, `redis`, `sql`, `websocket`, `steps` or `mix`',
        'scenarios[1].name: "browse" is already the name of scenarios[0]',
        'thresholds.duraton: duraton: unknown metric, did you mean `duration`?',
        'thresholds["duration{scenario:brose}"]: brose: no scenario has this name, did you mean `browse`?',
        'thresholds["duration{scenario:brose}"][0]: "x" is not a value',
      ],
    )
    assert.equal(found.find(({ path }) => path === 'scenarios[0].load.rate')?.hint, 'did you mean 500/s?')
    assert.equal(found.find(({ path }) => path === 'mode')?.hint, 'did you mean `sequential`?')
    // What has only been misspelt is not to be removed.
    assert.match(found.find(({ path }) => path === 'scenarios[0].http.methd')?.hint ?? '', /^known here are method, /)
  })

  it('are told of documents that are no suite at all', () => {
    for (const [text, message] of [
      ['', /empty/],
      ['# nothing', /empty/],
      ['null', /empty/],
      ['[]', /expected a map, got a list/],
      ['shop', /expected a map, got "shop"/],
      ['{}', /missing/],
    ] as const) {
      assert.match(problems(text)[0]!.message, message)
    }
  })

  it('have line and column: of a key, of where an alias is from, of the map that lacks something', () => {
    const yaml = `name: shop
x-load: &load { rate: fast, duration: 1s }
scenarios:
  - name: a
    load: *load
    http:
      url: http://h
      headers: { "x y": 1 }
  - load: { <<: *load, rate: 1/s, users: x }
    http: http://h`
    const places = (text: string, format: 'yaml' | 'json') => {
      const result = parseSuite({ text, format })
      return result.ok ? [] : result.problems.map(({ path, line, column }) => `${path} ${line}:${column}`)
    }
    assert.deepEqual(places(yaml, 'yaml'), [
      'scenarios[0].load.rate 2:17',
      'scenarios[0].http.headers["x y"] 8:18',
      'scenarios[0].http.headers["x y"] 8:18',
      'scenarios[1].name 9:5',
      'scenarios[1].load.users 9:35',
      'scenarios[1].load 9:5',
    ])
    assert.deepEqual(places('{"name": "a",\n "scenarios": [],\n "x": 1}', 'json'), ['x 3:2', 'scenarios 2:2'])
  })

  it('leave keys alone that begin with x-, but where any key may be', () => {
    const text = `name: s
x-a: { http: nothing }
variables: { x-b: c }
scenarios:
  - { name: a, x-c: 1, load: { rate: 1/s, duration: 1s, x-d: 1 }, http: { url: "http://h/{{x-b}}", x-e: 1, headers: { x-f: g } } }`
    const { suite, document } = parseSuite({ text, format: 'yaml' }) as Extract<
      ReturnType<typeof parseSuite>,
      { ok: true }
    >
    assert.deepEqual(Object.keys(document as object), ['name', 'variables', 'scenarios'])
    assert.deepEqual(suite.variables, { 'x-b': 'c' })
    assert.match(JSON.stringify(suite.scenarios), /"x-f":"g"/)
    assert.match(problems(text.replace('x-d', 'y-d'))[0]!.message, /y-d: unknown/)
  })

  it('name the cause, and not what follows from it', () => {
    const messages = (scenario: string) =>
      problemsOfScenario(`{ name: a, load: { rate: 1/s, duration: 1s }, ${scenario} }`)
    assert.deepEqual(messages('steps: [{ http: { url: /a, extract: { id: "json:$.id" } } }, { http: "/{{id}}" }]'), [
      'steps[0].http.extract: extract: belongs one level out, beside `http` and not in it',
    ])
    assert.match(
      messages('steps: [{ http: /a, extract: { id: "json:$.[" } }, { http: "/{{id}}" }]').join('\n'),
      /^steps\[0\]\.extract\.id: .* is not a JSONPath.*$/,
    )
    assert.ok(messages('http: { path: /x }').includes('http.path: path: unknown, did you mean `url`?'))
    assert.deepEqual(messages('http: /a, expect: { status: { below: 300 } }'), ['expect.status: a map is not a status'])
    assert.deepEqual(
      problems(`name: s\nvariables: { a: x, b: "{{a}}/y" }\nscenarios: [${GOOD}]`).map(({ message }) => message),
      ['{{a}}: a variable cannot be made of other variables, nor of data'],
    )
  })

  it('say where a key belongs, each with a hint of its own', () => {
    const told = (scenario: string) =>
      problems(`name: s\ntarget: http://h\nscenarios: [{ name: a, ${scenario} }]`).map(({ message, hint }) =>
        `${message}; ${hint}`.replace(/known here.*/, 'known here'),
      )
    const load = 'load: { rate: 1/s, duration: 1s }'
    assert.deepEqual(told(`${load}, http: { url: /a, expect: { status: 200 }, retry: 3, colour: red }`), [
      'expect: belongs one level out, beside `http` and not in it; write { http: …, expect: … }',
      'retry: belongs one level out, beside `http` and not in it; write { http: …, retry: … }',
      'colour: unknown; remove it; known here',
    ])
    assert.deepEqual(told(`${load}, http: /a, headers: { a: b }, thinkTime: 1s`), [
      'headers: belongs into `http`; write { http: { …, headers: … } }',
      'thinkTime: belongs into `load`; write { load: { …, thinkTime: … } }',
    ])
    assert.deepEqual(told(`${load}, steps: [{ http: /a, method: POST }]`), [
      'method: belongs into `http`; write { http: { …, method: … } }',
    ])
    assert.deepEqual(told(`load: { users: 1, duration: 1s, pacing: 1s, think: 1s }, http: /a`), [
      'pacing: belongs one level out, beside `load` and not in it; write { load: …, pacing: … }',
      'think: unknown, did you mean `thinkTime`?; known here',
    ])
    assert.deepEqual(told(`load: { rate:5/s, rate: 5/s, duration: 1s }, http: /a`), [
      '"rate:5/s": there is no space after the colon; write rate: …',
    ])
    assert.deepEqual(told(`${load}, http: /a, expect: { duration: 500 }`), [
      '500 is not a condition of a duration; write a comparison with a duration, for example "<500ms"',
    ])
  })

  it('know the words of other tools, and never say to remove them', () => {
    const load = 'load: { rate: 1/s, duration: 1s }'
    const step = (keys: string) => `scenarios: [{ name: a, ${load}, steps: [{ ${keys} }] }]`
    const ofLoad = (keys: string) => `scenarios: [{ name: a, load: { ${keys} }, http: http://h/ }]`
    for (const [text, message] of [
      [`baseUrl: http://h\nscenarios: [${GOOD}]`, 'baseUrl: unknown, did you mean `target`?'],
      [`base_url: http://h\nscenarios: [${GOOD}]`, 'base_url: unknown, did you mean `target`?'],
      [`url: http://h\nscenarios: [${GOOD.replace('http://h/', '/')}]`, 'url: unknown, did you mean `target`?'],
      [`host: http://h\nscenarios: [${GOOD}]`, 'host: unknown, did you mean `target`?'],
      [`load: {}\nscenarios: [${GOOD}]`, 'load: belongs into `scenarios`'],
      [ofLoad('vus: 5, duration: 1s'), 'vus: unknown, did you mean `users`?'],
      [ofLoad('virtualUsers: 5, time: 1s'), 'virtualUsers: unknown, did you mean `users`?'],
      [ofLoad('arrivalRate: 5, duration: 1s'), 'arrivalRate: unknown, did you mean `rate`?'],
      [ofLoad('stages: [{ duration: 1s, target: 5 }]'), 'target: unknown, did you mean `rate: 50/s` or `users: 50`?'],
      [step('http: http://h/, sleep: 1s'), 'sleep: unknown, did you mean `think`?'],
      [step('http: http://h/, checks: {}'), 'checks: unknown, did you mean `expect`?'],
      [step('url: http://h/'), 'url: unknown, did you mean `http`?'],
      [step('get: http://h/'), 'get: unknown, did you mean `http: /products`?'],
      [step('post: { url: http://h/ }'), 'post: unknown, did you mean `http: POST /orders`?'],
      [step('http: http://h/, method: POST'), 'method: belongs into `http`'],
      [
        step('http: { url: http://h/, check: {} }'),
        'check: belongs one level out, as `expect`, beside `http` and not in it',
      ],
      [step('http: http://h/, expect: { statusCode: 200 }'), 'statusCode: unknown, did you mean `status`?'],
      [step('http: { method: POST, url: http://h/, body: { product: 1 } }'), 'a map is no text'],
    ] as const) {
      const found = problems(`name: s\n${text}`)
      assert.equal(found[0]!.message, message)
      for (const { hint } of found) assert.doesNotMatch(hint ?? '', /remove it/, text)
      // What follows from the word is not told as well.
      assert.equal(found.length, text.includes('time: 1s') ? 2 : 1, text)
    }
    for (const pause of ['think: 1s', 'sleep: 1s', 'pause: 1s']) {
      const found = problems(`name: s\nscenarios: [{ name: a, ${load}, steps: [{ http: http://h/ }, { ${pause} }] }]`)
      assert.equal(
        found.at(-1)!.hint,
        'write `think` in the step before it, for example `{ http: /products, think: 1s }`',
      )
    }
    const [known, unknown] = problems(`name: s\nhost: http://h\nnonsense: 1\nscenarios: [${GOOD}]`)
    assert.doesNotMatch(known!.hint!, /remove it/)
    assert.match(unknown!.hint!, /^remove it; known here are/)
    const [map] = problems(`name: s\n${step('http: { method: POST, url: http://h/, body: { product: 1 } }')}`)
    assert.match(map!.hint!, /`json` in place of `body`/)
  })

  it('name what is missing and give an example', () => {
    assert.deepEqual(problems('{}'), [
      { path: 'name', message: 'missing', hint: 'for example "shop"' },
      {
        path: 'scenarios',
        message: 'missing',
        hint: 'for example [{"name":"browse","load":{"rate":"500/s","duration":"30s"},"http":"/products"}]',
      },
    ])
  })

  it('are told of names that selectors could not hold', () => {
    for (const name of ['""', '"a{b"', '" a"', '"a\\nb"', '"a  b"', '"a,b"', '"\\ud83d"', 'x'.repeat(65)]) {
      assert.equal(problems(`name: ${name}\nscenarios: [${GOOD}]`)[0]!.path, 'name', name)
    }
    for (const name of ['a', 'a b', 'Größe 2', 'v1.2_x-y/z:w', '商店', '🙂', 'x'.repeat(64)]) {
      const { ok } = parseSuite({ text: `name: "${name}"\nscenarios: [${GOOD}]`, format: 'yaml' })
      assert.ok(ok, name)
    }
  })

  it('are listed up to a limit, and beyond it counted', () => {
    const keys = Array.from({ length: 3000 }, (_, i) => `"k${i}": 1`).join(',')
    const found = problems(`{"name":"s","scenarios":[${GOOD.replaceAll(/(\w+):/g, '$1:')}],${keys}}`)
    assert.equal(found.length, LIMITS.problems + 1)
    assert.match(found.at(-1)!.message, /2800 more problems/)
  })

  it('stay small when keys and values are huge', () => {
    const huge = 'x'.repeat(100_000)
    for (const text of [
      `"${huge}": 1`,
      `name: "${huge}"`,
      `mode: "${huge}"`,
      `thresholds: { "${huge}": ["${huge}"] }`,
      `target: "${huge}"`,
      `scenarios: [{ name: a, load: { rate: "${huge}", duration: 1s }, http: "http://${huge}" }]`,
      `gracefulStop: ${'9'.repeat(50_000)}s`,
    ]) {
      assert.ok(JSON.stringify(problems(text)).length < 5000, text.slice(0, 20))
    }
  })

  describe('loads', () => {
    it('need exactly one of rate, stages, profile and users', () => {
      assert.deepEqual(ofLoad('{}'), ['load: none of `rate`, `stages`, `profile` and `users` is given'])
      assert.deepEqual(ofLoad('{ rate: 1/s, users: 1, duration: 1s }'), ['load: `rate` and `users` are given together'])
      assert.deepEqual(ofLoad('{ rate: 1/s, users: 1, stages: [{ duration: 1s, rate: 1/s }] }'), [
        'load: `rate`, `stages` and `users` are given together',
      ])
    })

    it('need a duration beside rate and users', () => {
      assert.deepEqual(ofLoad('{ rate: 1/s }'), ['load.duration: missing beside `rate`'])
      assert.deepEqual(ofLoad('{ users: 1 }'), ['load.duration: missing beside `users`'])
    })

    it('take only the keys that go with their kind', () => {
      assert.deepEqual(ofLoad('{ rate: 1/s, duration: 1s, thinkTime: 1s, startRate: 1/s }'), [
        'load.startRate: startRate does not go with `rate`: only `stages` start from a rate',
        'load.thinkTime: thinkTime does not go with `rate`: only `users` think',
      ])
      assert.deepEqual(ofLoad('{ users: 1, duration: 1s, arrivals: even, maxInFlight: 1 }'), [
        'load.arrivals: arrivals does not go with `users`: users arrive when their answers have come',
        'load.maxInFlight: maxInFlight does not go with `users`: each user has at most one request in flight',
      ])
      assert.deepEqual(ofLoad('{ stages: [{ duration: 1s, rate: 1/s }], duration: 1s }'), [
        'load.duration: duration does not go with `stages`: each stage has a duration of its own',
      ])
    })

    it('refuse profiles that fire nothing or take no time', () => {
      assert.match(ofLoad('{ rate: 0/s, duration: 1s }')[0]!, /^load.rate: 0\/s is not allowed: it must be above 0/)
      assert.match(ofLoad('{ rate: 1/s, duration: 0 }')[0]!, /^load.duration: 0 is not allowed/)
      assert.match(ofLoad('{ stages: [{ duration: 0, rate: 1/s }] }')[0]!, /^load.stages: the stages last no time/)
      assert.match(ofLoad('{ stages: [{ duration: 1s, rate: 0 }] }')[0]!, /never rises above 0/)
      assert.match(ofLoad('{ stages: [{ duration: 1s, rate: 0 }, { duration: 0, rate: 5/s }] }')[0]!, /never rises/)
      assert.match(ofLoad('{ stages: [] }')[0]!, /^load.stages: has 0 entries/)
    })

    it('stay within the limits', () => {
      assert.match(ofLoad('{ rate: 2000000/s, duration: 1s }')[0]!, /load.rate: 2000000\/s is too large/)
      assert.match(ofLoad('{ rate: 1/s, duration: 25h }')[0]!, /load.duration: 25h is too large/)
      assert.match(ofLoad('{ rate: 1/s, duration: 23h, warmup: 2h }')[0]!, /last 25h together/)
      assert.match(ofLoad('{ users: 2000000, duration: 1s }')[0]!, /load.users: 2000000 is out of range/)
      assert.match(ofLoad('{ rate: 1/s, duration: 1s, maxInFlight: 0 }')[0]!, /load.maxInFlight: 0 is out of range/)
      const long = problems(
        `name: s\nmode: sequential\nscenarios: [${GOOD.replace('1s', '13h')}, ${GOOD.replace('a,', 'b,').replace('1s', '13h')}]`,
      )
      assert.deepEqual([long.length, long[0]!.path], [1, 'scenarios'])
    })

    it('pause only where there is something after', () => {
      const delayed = (mode: string, delay: string) =>
        problems(
          `name: s\n${mode}scenarios: [${GOOD.replace('name: a', `name: a, delayAfter: ${delay}`)}, ${GOOD.replace('a,', 'b,')}]`,
        )
      const [parallel] = delayed('', '1s')
      assert.deepEqual(parallel, {
        path: 'scenarios[0].delayAfter',
        message: 'delayAfter is given, but the scenarios run at once',
        hint: 'remove it, or set `mode: sequential`',
      })
      assert.match(delayed('mode: sequential\n', '5')[0]!.message, /5 has no unit/)
      assert.match(delayed('mode: sequential\n', '24h')[0]!.message, /the scenarios last 24h2s one after the other/)
    })

    it('take maxInFlight in one place', () => {
      const both = problemsOfScenario(
        '{ name: a, maxInFlight: 1, load: { rate: 1/s, duration: 1s, maxInFlight: 2 }, http: / }',
      )
      assert.deepEqual(both, ['maxInFlight: maxInFlight is given for the scenario and for its load'])
      const users = problemsOfScenario('{ name: a, maxInFlight: 1, load: { users: 1, duration: 1s }, http: / }')
      assert.match(users[0]!, /does not go with `users`/)
    })
  })
})
