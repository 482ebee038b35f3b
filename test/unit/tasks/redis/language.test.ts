import assert from 'node:assert/strict'
import fc from 'fast-check'
import { effectOf, readWords } from '../../../../src/tasks/redis/language/words.ts'
import { problemsOf } from '../../../protocols/support/steps.ts'

describe('redis in suites', () => {
  const told = (more: object, around = {}) =>
    problemsOf([{ redis: { url: 'redis://host', ...more } }], around).join('\n')

  it('takes a command apart as redis-cli does, and leaves templates whole', () => {
    assert.deepEqual(readWords(` SET {a}:{{random(1, 9)}} "b c" '"' "" `), {
      ok: true,
      value: ['set', '{a}:{{random(1, 9)}}', 'b c', '"', ''],
    })
  })

  it('gives back any words that are put into quotes', () => {
    fc.assert(
      fc.property(fc.array(fc.string().filter((word) => !word.includes('{{'))), (words) => {
        const text = ['ECHO', ...words.map((word) => JSON.stringify(word))].join(' ')
        assert.deepEqual(readWords(text), { ok: true, value: ['echo', ...words] })
      }),
    )
  })

  it('reads the escapes of redis-cli', () => {
    assert.deepEqual(readWords(String.raw`SET "a\n\\" "{\"a\": 1}" "\xc3\xa4" "\{{a}}" 'it\'s\n' {"a":1}`), {
      ok: true,
      value: ['set', 'a\n\\', '{"a": 1}', 'ä', '\\{{a}}', "it's\\n", '{"a":1}'],
    })
  })

  it('refuses what would be sent as other arguments than were meant', () => {
    assert.equal(told({ command: '\nSET a "b\nc"\r\n' }), '')
    assert.match(told({ command: 'DEL a\r\nDEL b\r\n' }), /command: a command is one line; .*`pipeline`/)
    assert.match(told({ command: 'RPUSH a {"b": 1}' }), /JSON with spaces/)
    assert.match(told({ command: 'RPUSH a “b c”' }), /typographic quotes/)
    for (const word of ['C:\\data', '\\xff', '\\\\{{node}}']) {
      assert.match(told({ command: `SET a "${word}"` }), /a backslash in double quotes/)
    }
  })

  it('knows which commands need a connection of their own', () => {
    const effects = [
      ['get', 'block'],
      ['xread', 'BLOCK', '0'],
      ['client', 'SETNAME', 'a'],
      ['client', 'id'],
    ] as const
    assert.deepEqual(
      effects.map((words) => effectOf([words])),
      [null, 'blocks', 'changes', null],
    )
  })

  it('tells mistakes with their place and what to write', () => {
    assert.equal(told({ command: 'GET a' }), '')
    assert.match(told({}), /redis: nothing says what to do/)
    assert.match(told({ command: 'GET a', receive: 1 }), /`command` and `receive` are given together/)
    assert.match(told({ command: 'SET a "b' }), /redis.command: a quote is not closed/)
    assert.match(told({ pipeline: ['GET a', '{{node}} a'] }), /pipeline\[1\]: a command begins with its name/)
    assert.match(told({ command: 'SUBSCRIBE a' }), /write `subscribe: CHANNEL`/)
    assert.match(told({ command: 'AUTH sesame' }), /give `auth`/)
    assert.match(told({ transaction: ['MULTI'] }), /sends MULTI and EXEC itself/)
    assert.match(told({ command: 'GET {{nobody}}' }), /nobody/)
    assert.match(told({ url: 'redis://host/1', cluster: true, command: 'PING' }), /database 0 only/)
    assert.match(told({ cmd: 'GET a' }), /command/)
    const key = { auth: { apiKey: { header: 'x-key', value: 'env:KEY' } } }
    assert.match(told({ command: 'PING' }, key), /auth gives `apiKey`, and this task takes `basic`, `bearer` or `mtls`/)
  })
})
