import assert from 'node:assert/strict'
import type { Link } from '../../../../src/tasks/common/firing/connecting/link.ts'
import { IterationLinks } from '../../../../src/tasks/http/firing/wire/iteration-links.ts'

/** Notes how it is ended. */
class NotedLink implements Link {
  readonly flushed = true
  ended = ''
  write(): void {}
  handTo(): void {}
  destroy(): void {
    this.ended = 'politely'
  }
  reset(): void {
    this.ended = 'reset'
  }
  async closed(): Promise<void> {}
}

describe('links of iterations', () => {
  it('go to the next request of the same iteration, while the server keeps them', () => {
    const links = new IterationLinks()
    const [first, second] = [new NotedLink(), new NotedLink()]
    links.keep(1, { link: first, staleAt: 100, answers: 1 })
    links.keep(2, { link: second, staleAt: 100, answers: 1 })
    assert.equal(links.take(3, 0), null)
    assert.equal(links.take(1, 99)?.link, first)
    assert.equal(links.take(1, 99), null)
    assert.equal(links.take(2, 100), null)
    assert.deepEqual([first.ended, second.ended], ['', 'politely'])
  })

  it('are forgotten once the server has ended them', () => {
    const links = new IterationLinks()
    const link = new NotedLink()
    links.keep(1, { link, staleAt: 100, answers: 1 })
    links.ended(link)
    assert.equal(links.take(1, 0), null)
  })

  it('leave no more ports taken than there are', () => {
    const links = new IterationLinks(2)
    const endAt = (now: number): string => {
      const link = new NotedLink()
      links.keep(1, { link, staleAt: Infinity, answers: 1 })
      links.end(1, now)
      return link.ended
    }
    assert.deepEqual([0, 1, 2, 59_999, 60_000].map(endAt), ['politely', 'politely', 'reset', 'reset', 'politely'])
  })
})
