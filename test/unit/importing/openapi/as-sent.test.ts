import assert from 'node:assert/strict'
import { foreignFile } from '../../../../src/reading/importing/import-suite.ts'
import { imported } from '../support/imported.ts'

function of(item: object, schemas: object = {}) {
  const file = {
    openapi: '3.2.0',
    servers: [{ url: 'http://shop.test' }],
    paths: { '/a': item },
    components: { schemas },
  }
  const result = imported('api.json', file)
  return { ...result, http: result.suite.scenarios[0].steps[0].steps[0].http }
}

const posting = (media: object, type = 'application/json') => ({
  post: { requestBody: { content: { [type]: media } } },
})

describe('an operation of OpenAPI, as it is to be sent', () => {
  it('says which of several schemas it sends, with all that is required', () => {
    const $ref = '#/components/schemas/Cat'
    const Cat = { required: ['name'], properties: { kind: { type: 'string' } } }
    const sent = (mapping: object) =>
      of(posting({ schema: { oneOf: [{ $ref }], discriminator: { propertyName: 'kind', mapping } } }), { Cat }).http
        .json
    assert.deepEqual(sent({ cat: $ref }), { kind: 'cat', name: 'string' })
    assert.equal(sent({}).kind, 'Cat')
  })

  it('reads what version 3.2 has added, or tells it', () => {
    const content = { 'application/x-www-form-urlencoded': { examples: { one: { dataValue: { a: 1, b: 'c d' } } } } }
    const parameters = [{ name: 'all', in: 'querystring', required: true, content }]
    const { http, leftOut } = of({ get: { parameters }, additionalOperations: { COPY: {} } })
    assert.deepEqual([http, leftOut.map(({ place }) => place)], ['/a?a=1&b=c%20d', ['COPY /a']])
  })

  it('writes no secret of an example', () => {
    const example = 'hunter2345678901234'
    const parameters = [
      { name: 'Ocp-Apim-Subscription-Key', in: 'header', required: true, example },
      { name: 'key', in: 'query', example },
    ]
    assert.doesNotMatch(of({ get: { parameters } }).text, /hunter/)
    assert.doesNotMatch(of(posting({ example: { joinToken: example } })).text, /hunter/)
    const { http } = of(posting({ example: '<password>hunter2</password>' }, 'text/xml'))
    assert.equal(http.body, '<password>{{env.API_PASSWORD}}</password>')
  })

  it('heeds the type and the steps of a number, and tells where digits are lost', () => {
    const properties = { a: { type: 'string', example: 12 }, b: { type: 'integer', minimum: 1, multipleOf: 5 } }
    assert.deepEqual(of(posting({ schema: { properties } })).http.json, { a: '12', b: 5 })
    assert.match(of(posting({ example: { id: 2 ** 60 } })).comments.join(), /rounded/)
  })

  it('is not sent after one that it needs and that an empty list has left out', () => {
    const answer = (more: object) => ({ responses: { 200: more } })
    const links = { owner: { operationId: 'owner', parameters: { name: '$response.body#/owner' } } }
    const paths = {
      '/a': { get: answer({ content: { 'application/json': { example: [{ id: 1 }] } } }) },
      '/a/{id}': { get: answer({ links }) },
      '/owners/{name}': { get: { operationId: 'owner' } },
    }
    const [, one, owner] = imported('api.json', { openapi: '3.1.0', paths }).suite.scenarios[0].steps[0].steps
    assert.deepEqual([one.when, owner.when], ['{{aId}} != null', '{{aId}} != null'])
  })

  it('sends a text that YAML reads as a number as it is written, also from a file beside it', () => {
    const file = `openapi: 3.1.0
paths:
  /a/{zip}:
    post:
      parameters:
        - { name: zip, in: path, example: 01234, schema: { type: string } }
        - { name: v, in: query, required: true, schema: { $ref: version.yaml } }
      requestBody:
        content:
          application/json:
            schema:
              properties:
                price: { type: number, example: 1.10 }
                either: { type: [string, number], example: 1.10 }
                long: { type: string, default: 1234567890123456789 }
                codes: { type: array, items: { type: string }, example: [007, 1e3, true] }
                examples: { type: number, minimum: 2.0 }`
    const beside = (path: string) => foreignFile(path, '{ type: string, enum: [1.0, 1.10] }')
    const { http } = imported('api.yaml', file, { beside }).suite.scenarios[0].steps[0].steps[0]
    const json = { price: 1.1, either: 1.1, long: '1234567890123456789', codes: ['007', '1e3', 'true'], examples: 2 }
    assert.deepEqual([http.url, http.json], ['/a/01234?v=1.0', json])
  })

  it('makes items differ that have to, within their schema, or tells that it cannot', () => {
    const listOf = (items: object) => of(posting({ schema: { items, uniqueItems: true, minItems: 3 } }))
    const cases = [
      [{ type: 'string', maxLength: 3 }, ['str', 'st2', 'st3']],
      [{ enum: ['a', 'b', 'c'], default: 'b' }, ['b', 'a', 'c']],
      [{ type: 'integer', example: 5, multipleOf: 5, maximum: 10 }, [5, 10, 0]],
      [{ format: 'date', example: '2024-02-28' }, ['2024-02-28', '2024-02-29', '2024-03-01']],
      [{ properties: { a: { const: 1 }, b: { type: 'integer' } } }, [1, 2, 3].map((b) => ({ a: 1, b }))],
    ] as const
    for (const [items, sent] of cases) assert.deepEqual(listOf(items).http.json, sent)
    assert.match(listOf({ type: 'boolean' }).comments.join(), /alike/)
  })
})
