import assert from 'node:assert/strict'
import { VajraError } from '../../../../src/base/errors.ts'
import { foreignFile, importSuite } from '../../../../src/reading/importing/import-suite.ts'
import { imported } from '../support/imported.ts'

const HELD = '{{env.CHANGE_EXISTING}} == yes'
const json = (schema: object, more = {}) => ({ content: { 'application/json': { schema, ...more } } })
const object = (properties: object, more = {}) => ({ type: 'object', properties, ...more })
const thing = object({ id: { type: 'integer' }, ownerId: { type: 'integer' } })
const op = (operationId: string, more = {}) => ({ operationId, responses: { 200: {} }, ...more })
const maker = (id: string, answer = {}, more = {}) =>
  op(id, { responses: { 201: { ...json(thing), ...answer } }, ...more })
const spec = (paths: object, more = {}) => ({
  openapi: '3.1.0',
  servers: [{ url: 'https://shop.example' }],
  paths,
  ...more,
})

function read(file: object | string, options = {}) {
  const result = imported('api.json', file, options)
  const steps = result.suite.scenarios.flatMap(({ steps }: { steps: { steps: unknown }[] }) =>
    steps.flatMap((group) => group.steps),
  )
  return { ...result, steps: Object.fromEntries(steps.map((step: { name: string }) => [step.name, step])) }
}

describe('importing OpenAPI', () => {
  it('prefers a server for tests, fills in its variables, and takes another by a word', () => {
    const servers = [
      { url: 'https://shop.example', description: 'Live' },
      { url: 'https://{stage}.shop.example/{v}/', variables: { stage: { default: 'staging' }, v: { default: 'v2' } } },
    ]
    const file = spec({ '/a': { get: op('a') } }, { servers })
    const { suite, steps } = read(file)
    assert.deepEqual([suite.target, steps.a.http], ['https://staging.shop.example', '/v2/a'])
    assert.equal(read(file, { environment: 'live' }).suite.target, 'https://shop.example')
    assert.throws(() => read(file, { environment: 'moon' }), { code: 'OPTION_INVALID' })
  })

  it('writes parameters in their styles', () => {
    const given = (where: string, name: string, example: unknown, more = {}) => ({
      in: where,
      name,
      required: true,
      example,
      ...more,
    })
    const parameters = [
      given('path', 'a', [1, 2], { style: 'label', explode: true }),
      given('path', 'b', { x: 'é' }, { style: 'matrix' }),
      given('query', 'c', [1, 2]),
      given('query', 'd', [1, 2], { style: 'pipeDelimited' }),
      given('query', 'e', { x: '{{y}}' }, { style: 'deepObject' }),
      given('header', 'X-F', { x: 1 }, { explode: true }),
      { in: 'query', name: 'optional', schema: { type: 'string' } },
    ]
    assert.deepEqual(read(spec({ '/{a}/{b}': { get: op('a', { parameters }) } })).steps.a.http, {
      url: '/.1.2/;b=x,%C3%A9?c=1&c=2&d=1%7C2&e%5Bx%5D=%7B%7By%7D%7D',
      headers: { 'x-f': 'x=1' },
    })
  })

  it('makes, uses and then deletes a thing, if it was made', () => {
    const requestBody = json(thing, { example: { id: 10, password: 'hunter2' } })
    const { steps, text } = read(
      spec({
        '/things/{thingId}': { delete: op('drop'), put: op('put', { requestBody }) },
        '/things': { post: maker('make', {}, { requestBody }) },
      }),
    )
    assert.deepEqual(Object.keys(steps), ['make', 'put', 'drop'])
    assert.deepEqual(steps.make.http.json, { password: '{{env.API_PASSWORD}}' })
    assert.deepEqual(steps.make.extract, { thingId: 'json:$.id', thingMade: 'status' })
    assert.equal(steps.put.http.json.id, '{{json:thingId}}')
    assert.deepEqual([steps.drop.when, steps.drop.http], ['{{thingMade}} == 201', 'DELETE /things/{{thingId}}'])
    assert.doesNotMatch(text, /hunter2|HELD BACK|LEAVES BEHIND/)
  })

  it('finds an id in a wrapper, and in the location', () => {
    const { steps } = read(
      spec({
        '/tasks': { post: maker('task', json(object({ data: object({ gid: {} }) }))) },
        '/tasks/{task_gid}': { get: op('a') },
        '/jobs': { post: maker('job', { content: {}, headers: { Location: {} } }) },
        '/jobs/{id}': { get: op('b') },
      }),
    )
    assert.deepEqual([steps.task.extract.taskGid, steps.job.extract.jobId.from], ['json:$.data.gid', 'header:location'])
    assert.deepEqual([steps.a.http, steps.b.http], ['/tasks/{{taskGid}}', '/jobs/{{jobId}}'])
  })

  it('guesses an id only where the answer may be a map', () => {
    const made = (answer: object) =>
      read(spec({ '/things': { post: maker('make', answer) }, '/things/{id}': { delete: op('drop') } })).steps
    assert.equal(made({ content: {} }).make.extract.thingId, 'json:$.id')
    for (const answer of [json({ type: 'array', items: thing }), json({}, { example: [] }), json({ type: 'string' })]) {
      const { make, drop } = made(answer)
      assert.deepEqual([make.extract, drop.when], [undefined, HELD])
    }
  })

  it('holds back what would change other things, and gives it no id from a list', () => {
    const links = { owner: { operationId: 'dropUser', parameters: { id: '$response.body#/ownerId' } } }
    const { steps, suite, text } = read(
      spec({
        '/things': { post: maker('make', { links }), delete: op('dropAll') },
        '/users/{id}': { delete: op('dropUser') },
        '/shops': { get: op('shops', { responses: { 200: json({ type: 'array', items: thing }) } }) },
        '/shops/{id}': { get: op('shop'), delete: op('dropShop') },
        '/shops/{id}/keys': { post: maker('key') },
        '/cache/flush': { get: op('cache') },
        '/batch': { post: maker('many') },
        '/payments': { post: op('pay') },
      }),
    )
    assert.deepEqual(
      Object.keys(steps).filter((name) => steps[name].when !== HELD),
      ['make', 'shops', 'shop'],
    )
    assert.deepEqual([steps.shop.http, steps.dropShop.http], ['/shops/{{shopId}}', 'DELETE /shops/string'])
    assert.deepEqual(suite.env, ['CHANGE_EXISTING=no'])
    assert.match(text, /LEAVES BEHIND/)
  })

  it('follows links, and tells those that it cannot', () => {
    const links = {
      next: {
        operationRef: '#/paths/~1b~1{x}/get',
        parameters: { 'path.x': '$response.body#/a~1b/0', q: 'v-{$response.header.ETag}', r: '$request.query.r' },
      },
      lost: { operationId: 'nobody' },
    }
    const query = (name: string) => ({ in: 'query', name, schema: { default: 7 } })
    const { steps, leftOut, whole } = read(
      spec({
        '/b/{x}': { get: op('b', { parameters: [query('q'), query('r')] }) },
        '/a': { get: op('a', { parameters: [query('r')], responses: { 200: { links }, '2XX': {}, 404: {} } }) },
      }),
    )
    assert.deepEqual(steps.a, {
      name: 'a',
      http: '/a?r=7',
      extract: { a0: 'json:$["a/b"][0]', aEtag: 'header:etag' },
      expect: { status: [200, '2xx'] },
    })
    assert.equal(steps.b.http, '/b/{{a0}}?q=v-{{aEtag}}&r=7')
    assert.deepEqual([whole, leftOut.map(({ place }) => place)], [3, ['GET /a, link lost']])
  })

  it('tells of a link that does not fit its answer, and takes the first of a list for none of its own', () => {
    const links = { drop: { operationId: 'drop', parameters: { id: '$response.body#/id' } } }
    const linked = (schema: object) =>
      read(
        spec({ '/things': { post: maker('make', { ...json(schema), links }) }, '/old/{id}': { delete: op('drop') } }),
      )
    const { steps, comments } = linked({ type: 'array', items: thing })
    assert.deepEqual([steps.make.extract, steps.drop.when], [{ thingId: 'json:$[0].id' }, HELD])
    assert.match(comments.join(), /a list: it is that of the first/)
    assert.match(linked(object({ name: {} })).comments.join(), /takes id from POST \/things, whose answer is not told/)
  })

  it('follows references into files and in circles, and none to a host', () => {
    const files: Record<string, object> = {
      'parts/node.json': object({
        name: { $ref: '../name.json' },
        parent: { $ref: '#' },
        far: { $ref: 'https://far.example/a' },
      }),
      'name.json': { type: 'string', example: 'Ada' },
    }
    const beside = (path: string) => files[path] && foreignFile(path, JSON.stringify(files[path]))
    const { steps, leftOut } = read(
      spec({ '/a': { post: maker('a', {}, { requestBody: json({ $ref: './parts/node.json' }) }) } }),
      { beside },
    )
    assert.deepEqual(steps.a.http.json, { name: 'Ada', far: 'string' })
    assert.match(leftOut[0]!.text, /not fetched/)
  })

  it('bounds what schemas multiply, the same each time', () => {
    const names = [...'abcdefghijklmnop']
    const level = (n: number) =>
      object(Object.fromEntries(names.map((name) => [name, { $ref: `#/s/${n + 1}` }])), { required: names })
    const s = [...Array.from({ length: 30 }, (_, n) => level(n)), { type: 'string', minLength: 1e9 }]
    const file = spec({ '/a': { post: maker('a', {}, { requestBody: json({ $ref: '#/s/0' }) }) } }, { s })
    const { files, text } = read(file)
    assert.match(text, /cut short/)
    assert.ok(files.get('a-1.json')!.length < 10_000)
    assert.deepEqual(read(file).files, files)
  })

  it('reads the forms, files and schemes of Swagger 2', () => {
    const field = (name: string, more: object) => ({ in: 'formData', name, required: true, ...more })
    const { suite, steps, files } = read({
      swagger: '2.0',
      host: 'shop.example',
      basePath: '/v1',
      security: [{ shop: ['read'] }],
      securityDefinitions: {
        shop: { type: 'oauth2', flow: 'application', tokenUrl: '/token' },
        key: { type: 'apiKey', in: 'query', name: 'k' },
      },
      paths: {
        '/a': {
          post: op('a', { parameters: [field('tags', { type: 'array', default: ['x', 'y'] })] }),
          get: op('c', { security: [] }),
        },
        '/b': {
          post: op('b', { parameters: [field('photo', { type: 'file' })] }),
          get: op('d', { security: [{ key: [] }] }),
        },
      },
    })
    assert.deepEqual(steps.a.http, { method: 'POST', url: '/v1/a', form: { tags: 'x,y' } })
    assert.deepEqual([steps.b.http.multipart, [...files.keys()]], [{ photo: { file: 'upload.txt' } }, ['upload.txt']])
    assert.deepEqual(suite.auth.oauth2, {
      tokenUrl: 'https://shop.example/token',
      clientId: 'env:SHOP_CLIENT_ID',
      clientSecret: 'env:SHOP_CLIENT_SECRET',
      scope: 'read',
    })
    assert.deepEqual([steps.c.auth, steps.d.auth], ['none', { apiKey: { query: 'k', value: 'env:KEY' } }])
  })

  it('cuts what has no room, keeps what deletes with what makes, and tells the rest', () => {
    const paths = Array.from({ length: 55 }, (_, n) => [
      [`/all/t${n}`, { post: maker(`make${n}`) }],
      [`/all/t${n}/{id}`, { delete: op(`drop${n}`) }],
    ])
    const { steps, leftOut, suite } = read(
      spec({ ...Object.fromEntries(paths.flat()), '/health': { get: op('health') } }),
    )
    assert.deepEqual([Object.keys(steps).length, leftOut.length, suite.scenarios.length], [101, 10, 2])
    for (let n = 0; n < 55; n++) assert.equal(`make${n}` in steps, `drop${n}` in steps)
  })

  it('throws nothing but its own errors at damaged files', () => {
    const first = Number(process.env.SEED ?? 1)
    let seed = first
    const below = (bound: number) => {
      seed = (seed * 48_271) % 2_147_483_647
      return seed % bound
    }
    const links = {
      l: { operationId: 'b', parameters: { id: '$response.body#/id' }, requestBody: { n: '$request.body#/n' } },
    }
    const body = (type: string) => ({
      content: { [type]: { schema: { allOf: [thing, object({ n: { type: 'array', items: { $ref: '#/s' } } })] } } },
    })
    const whole = spec(
      {
        '/a': {
          post: maker('a', { links }, { requestBody: body('application/json') }),
          put: op('x', { requestBody: body('text/xml') }),
        },
        '/a/{id}': {
          put: op('b', {
            requestBody: body('multipart/form-data'),
            parameters: [{ in: 'query', name: 'q', required: true, schema: thing }],
          }),
        },
      },
      {
        s: { type: 'string', format: 'date' },
        security: [{ k: [] }],
        components: { securitySchemes: { k: { type: 'http', scheme: 'basic' } } },
      },
    )
    const junk: unknown[] = [
      null,
      7,
      '',
      '{{',
      '__proto__',
      '\ud800%',
      [],
      [null],
      {},
      { $ref: '#' },
      { $ref: '#/paths' },
      { toString: 1 },
      true,
    ]
    for (let round = 0; round < Number(process.env.ROUNDS ?? 25); round++) {
      const text = JSON.stringify(whole, (key, value) =>
        key !== '' && below(40) === 0 ? structuredClone(junk[below(junk.length)]) : value,
      )
      try {
        importSuite(foreignFile('api.json', text), { format: 'openapi' })
      } catch (thrown) {
        assert.ok(thrown instanceof VajraError, `SEED=${first}: ${(thrown as Error).stack}\n${text}`)
      }
    }
  })
})
