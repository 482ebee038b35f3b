import assert from 'node:assert/strict'
import { imported } from './support/imported.ts'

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
    assert.deepEqual([one.when, owner.when], ['{{aId}}', '{{aId}}'])
  })
})
