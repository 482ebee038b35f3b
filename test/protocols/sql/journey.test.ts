/** The example that mixes HTTP, a WebSocket and PostgreSQL, on a mesh of three. */

import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { createServer, type IncomingMessage } from 'node:http'
import type { AddressInfo } from 'node:net'
import { json } from 'node:stream/consumers'
import pg from 'pg'
import { WebSocketServer } from 'ws'
import { playExample } from '../support/mesh.ts'
import { needs } from '../support/servers.ts'
import { PASSWORD, POSTGRES_PROGRAMS, postgres } from './databases.ts'

/** Gives tokens, and takes orders from sockets that show one. */
async function startShop(pool: pg.Pool) {
  const buyers = new Map<string, string>()
  const buyerOf = ({ headers }: IncomingMessage) => buyers.get(headers.authorization ?? '')
  const server = createServer(async (request, response) => {
    // Pre-flight asks too.
    if (request.method !== 'POST') return response.end()
    const [token, { user }] = [randomUUID(), (await json(request)) as { user: string }]
    buyers.set(`Bearer ${token}`, user)
    return response.setHeader('content-type', 'application/json').end(JSON.stringify({ token }))
  })
  const verifyClient = ({ req }: { req: IncomingMessage }) => buyerOf(req) !== undefined
  new WebSocketServer({ server, path: '/live', verifyClient }).on('connection', (socket, request) => {
    socket.on('error', () => {})
    socket.on('message', async (message) => {
      const values = [buyerOf(request), JSON.parse(String(message)).product]
      const { rows } = await pool.query('INSERT INTO orders (buyer, product) VALUES ($1, $2) RETURNING id', values)
      socket.send(JSON.stringify({ type: 'placed', id: rows[0].id }))
    })
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return { server, buyers, url: `http://127.0.0.1:${(server.address() as AddressInfo).port}` }
}

describe('a journey of three protocols', function () {
  this.timeout(180_000)

  it('finds in PostgreSQL each order that was placed over a WebSocket with the token of its login', async function () {
    needs(this, ...POSTGRES_PROGRAMS)
    const { url, port, ask } = await postgres()
    await ask(`CREATE TABLE orders (id serial PRIMARY KEY, buyer text, product int); GRANT SELECT ON orders TO shop;
      SELECT pg_stat_statements_reset()`)
    const pool = new pg.Pool({ host: '127.0.0.1', port, user: 'postgres', database: 'shop', ssl: false })
    const shop = await startShop(pool)
    try {
      const { totals, scenarios } = await playExample(
        'journey',
        { SERVER: shop.url, DB: url },
        { DB_PASSWORD: PASSWORD },
      )
      const sent = scenarios[0]!.steps!.map((step) => step.totals.sent)
      const orders = Number(await ask('SELECT count(DISTINCT buyer) FROM orders'))
      const lookUps = Number(await ask("SELECT calls FROM pg_stat_statements WHERE query LIKE 'SELECT buyer%'"))
      assert.ok(orders > 0)
      assert.deepEqual([...sent, shop.buyers.size, lookUps], Array(6).fill(orders))
      assert.equal(totals.failed, 0)
    } finally {
      shop.server.close().closeAllConnections()
      await pool.end()
    }
  })
})
