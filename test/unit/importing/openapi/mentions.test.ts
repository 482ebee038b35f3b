import assert from 'node:assert/strict'
import { imported } from '../support/imported.ts'

const json = (example: unknown) => ({ content: { 'application/json': { example } } })
const making = (operationId: string, body: object, answer: object = { id: 1 }) => ({
  post: { operationId, requestBody: json(body), responses: { 201: json(answer) } },
})
const LISTED = {
  '/products': { get: { operationId: 'list', responses: { 200: json([{ id: 7 }]) } } },
  '/products/{id}': { get: { operationId: 'read' } },
}
const MADE = { '/products': making('stock', {}), '/products/{id}': { delete: { operationId: 'unstock' } } }

function stepsOf(paths: object) {
  const groups: { steps: { name: string }[] }[] = imported('api.json', { openapi: '3.1.0', paths }).suite.scenarios[0]
    .steps
  const steps = groups.flatMap(({ steps }) => steps).map((step) => [step.name, step] as const)
  return JSON.parse(JSON.stringify(Object.fromEntries(steps)))
}

describe('a body of OpenAPI that names a thing of another resource', () => {
  it('has the id from its list, with its type, and waits for that', () => {
    const body = { productId: 1, lines: [{ product_id: 'a' }], shopId: 1 }
    const { order, ...others } = stepsOf({ '/orders': making('order', body), ...LISTED })
    assert.deepEqual(Object.keys(others.list.extract), ['productId'])
    assert.equal(order.when, '{{productId}} != null')
    assert.deepEqual(order.http.json, {
      productId: '{{json:productId}}',
      lines: [{ product_id: '{{productId}}' }],
      shopId: 1,
    })
  })

  it('has the id of what the journey has made, which is deleted last', () => {
    const orders = { '/orders': making('order', { productId: 1 }), '/orders/{id}': { delete: { operationId: 'drop' } } }
    const steps = stepsOf({ ...MADE, ...orders })
    assert.deepEqual(Object.keys(steps), ['stock', 'order', 'drop', 'unstock'])
    assert.deepEqual([steps.order.when, steps.drop.when], ['{{productMade}} == 201', '{{orderMade}} == 201'])
  })

  it('has its example where one scenario has no room for both resources', () => {
    const more = Array.from({ length: 98 }, (_, index) => [`/orders/a${index}`, { get: {} }])
    const { order } = stepsOf({ '/orders': making('order', { productId: 1 }), ...Object.fromEntries(more), ...LISTED })
    assert.deepEqual(order.http.json, { productId: 1 })
  })

  it('still waits for the thing that it adds to', () => {
    const { add } = stepsOf({
      ...MADE,
      '/carts': making('open', {}),
      '/carts/{id}/lines': making('add', { productId: 1 }),
    })
    assert.deepEqual([add.when, add.http.json], ['{{cartMade}} == 201', { productId: '{{json:productId}}' }])
  })

  it('has no id that exists where that names the new thing, which is then deleted', () => {
    const prices = { '/prices': making('price', { productId: 1 }, {}), '/prices/{productId}': { delete: {} } }
    assert.match(stepsOf({ ...LISTED, ...prices }).price.http.json.productId, /NewProductId/)
  })
})
