import assert from 'node:assert/strict'
import { API_MODULE } from '../../../src/reading/importing/k6/script/api-module.ts'
import { DATA_MODULE } from '../../../src/reading/importing/k6/script/data-module.ts'

/** As k6 1.2 has sent them. */
describe('the module that imported code of k6 runs on', () => {
  it('reads CSV and base64', async () => {
    const { parse, b64encode, b64decode } = await import(`data:text/javascript,${encodeURIComponent(DATA_MODULE)}`)
    assert.deepEqual(parse('a;b\r\n1;"x;""y"\r\n', { header: true }).data, [{ a: '1', b: 'x;"y' }, { a: '' }])
    assert.deepEqual(parse('1,true,\n', { dynamicTyping: true, skipEmptyLines: true }).data, [[1, true, null]])
    assert.throws(() => parse('', { comments: '#' }), /comments/)
    const encoded = ['std', 'rawstd', 'url', 'rawurl'].map((kind) => b64encode('???a', kind))
    assert.deepEqual(encoded, ['Pz8/YQ==', 'Pz8/YQ', 'Pz8_YQ==', 'Pz8_YQ'])
    assert.equal(b64decode('Pz8_YQ', 'rawurl', 's'), '???a')
  })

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
