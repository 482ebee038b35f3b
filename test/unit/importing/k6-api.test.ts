import assert from 'node:assert/strict'
import { API_MODULE } from '../../../src/reading/importing/k6/script/api-module.ts'

/** As k6 1.2 has sent them. */
describe('the module that imported code of k6 runs on', () => {
  it('sends forms, credentials in URLs and batches as k6 does', async () => {
    const api = await import(`data:text/javascript,${encodeURIComponent(API_MODULE)}`)
    const sent: Record<string, unknown>[] = []
    const request = (_method: string, url: string, options: object) => {
      sent.push({ url, ...options })
      return { status: 404, headers: {} }
    }
    const test = async () => {
      const answer = await api.post('http://ann:a%40b@shop.test/', { list: [1, 2], map: { b: [1], a: 2 }, none: null })
      assert.deepEqual([answer.error_code, answer.status_text], [1404, '404 Not Found'])
      await api.batch([{ method: 'GET', url: 'http://shop.test/', body: 'x' }])
    }
    await api.adapted(() => ({ default: test }))({ http: { request } })
    const [post, get] = sent
    assert.deepEqual(post?.form, { list: ['1', '2'], map: ['map[a:2 b:[1]]'], none: ['<nil>'] })
    assert.deepEqual([post?.url, post?.headers], ['http://shop.test/', { authorization: `Basic ${btoa('ann:a@b')}` }])
    assert.equal(get?.body, undefined)
  })
})
