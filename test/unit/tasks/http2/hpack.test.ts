/** The examples are those of RFC 7541 (Peon and Ruellan, IETF, 2015), Appendix C. */

import assert from 'node:assert/strict'
import { BlockDecoder, BlockError } from '../../../../src/tasks/common/firing/hpack/block-decoder.ts'
import { encodeFields } from '../../../../src/tasks/common/firing/hpack/encode-fields.ts'

const octets = (hex: string): Buffer => Buffer.from(hex.replaceAll(' ', ''), 'hex')

function reader() {
  const decoder = new BlockDecoder((fields) => fields)
  return { table: decoder.table, read: (hex: string) => decoder.decode(octets(hex), 0, octets(hex).length) }
}

const AUTHORITY = [':authority', 'www.example.com']
const REQUESTS = [
  [57, [':method', 'GET', ':scheme', 'http', ':path', '/', ...AUTHORITY]],
  [110, [':method', 'GET', ':scheme', 'http', ':path', '/', ...AUTHORITY, 'cache-control', 'no-cache']],
  [164, [':method', 'GET', ':scheme', 'https', ':path', '/index.html', ...AUTHORITY, 'custom-key', 'custom-value']],
] as const

const usual = (second: number): string[] => [
  ...['cache-control', 'private', 'date', `Mon, 21 Oct 2013 20:13:${second} GMT`],
  ...['location', 'https://www.example.com'],
]
const COOKIE = ['set-cookie', 'foo=ASDJKHQKBZXOQWEOPIUAXQWEOIU; max-age=3600; version=1']
const RESPONSES = [
  [222, [':status', '302', ...usual(21)]],
  [222, [':status', '307', ...usual(21)]],
  [215, [':status', '200', ...usual(22), 'content-encoding', 'gzip', ...COOKIE]],
] as const

const SERIES = {
  'C.3': [
    '8286 8441 0f77 7777 2e65 7861 6d70 6c65 2e63 6f6d',
    '8286 84be 5808 6e6f 2d63 6163 6865',
    '8287 85bf 400a 6375 7374 6f6d 2d6b 6579 0c63 7573 746f 6d2d 7661 6c75 65',
  ],
  'C.4': [
    '8286 8441 8cf1 e3c2 e5f2 3a6b a0ab 90f4 ff',
    '8286 84be 5886 a8eb 1064 9cbf',
    '8287 85bf 4088 25a8 49e9 5ba9 7d7f 8925 a849 e95b b8e8 b4bf',
  ],
  'C.5': [
    '4803 3330 3258 0770 7269 7661 7465 611d 4d6f 6e2c 2032 3120 4f63 7420 3230 3133 2032 303a 3133 3a32 3120 474d 546e' +
      '1768 7474 7073 3a2f 2f77 7777 2e65 7861 6d70 6c65 2e63 6f6d',
    '4803 3330 37c1 c0bf',
    '88c1 611d 4d6f 6e2c 2032 3120 4f63 7420 3230 3133 2032 303a 3133 3a32 3220 474d 54c0 5a04 677a 6970 7738 666f 6f3d' +
      '4153 444a 4b48 514b 425a 584f 5157 454f 5049 5541 5851 5745 4f49 553b 206d 6178 2d61 6765 3d33 3630 303b 2076' +
      '6572 7369 6f6e 3d31',
  ],
  'C.6': [
    '4882 6402 5885 aec3 771a 4b61 96d0 7abe 9410 54d4 44a8 2005 9504 0b81 66e0 82a6 2d1b ff6e 919d 29ad 1718 63c7 8f0b' +
      '97c8 e9ae 82ae 43d3',
    '4883 640e ffc1 c0bf',
    '88c1 6196 d07a be94 1054 d444 a820 0595 040b 8166 e084 a62d 1bff c05a 839b d9ab 77ad 94e7 821d d7f2 e6c7 b335 dfdf' +
      'cd5b 3960 d5af 2708 7f36 72c1 ab27 0fb5 291f 9587 3160 65c0 03ed 4ee5 b106 3d50 07',
  ],
}

describe('HPACK', () => {
  it('reads each form of a field (C.2)', () => {
    const { read, table } = reader()
    assert.deepEqual(read('040c 2f73 616d 706c 652f 7061 7468'), [':path', '/sample/path'])
    assert.deepEqual(read('1008 7061 7373 776f 7264 0673 6563 7265 74'), ['password', 'secret'])
    assert.deepEqual([read('82'), table.size], [[':method', 'GET'], 0])
    const added = read('400a 6375 7374 6f6d 2d6b 6579 0d63 7573 746f 6d2d 6865 6164 6572')
    assert.deepEqual([added, table.size], [['custom-key', 'custom-header'], 55])
  })

  for (const [name, blocks] of Object.entries(SERIES)) {
    it(`reads the blocks of ${name}, and keeps their table`, () => {
      const { read, table } = reader()
      const expected = name < 'C.5' ? REQUESTS : RESPONSES
      if (expected === RESPONSES) table.resize(256)
      for (const [at, [size, fields]] of expected.entries())
        assert.deepEqual([read(blocks[at]!), table.size], [fields, size])
    })
  }

  it('writes the Huffman code of C.4.1, and marks credentials as never to be indexed', () => {
    const hex = (fields: readonly string[]): string => Buffer.from(encodeFields(fields)).toString('hex')
    assert.equal(hex(REQUESTS[0][1]), '828684018cf1e3c2e5f23a6ba0ab90f4ff')
    assert.equal(hex(['authorization', '~']), '1f08017e')
  })

  it('reads the same block anew once the table has changed, and adds what a known one adds', () => {
    const { read } = reader()
    const [a, b] = ['4001 6101 31', '4001 6201 32']
    const seen = [a, 'be', b, 'be', a, 'be', 'bf', 'c0'].map((hex) => read(hex).join(''))
    assert.deepEqual(seen, ['a1', 'a1', 'b2', 'b2', 'a1', 'a1', 'b2', 'a1'])
  })

  const BAD = {
    'index 0': '80',
    'an index beyond the table': 'be',
    'a table larger than allowed': '3fe2 1f',
    'a size after a field': '8220',
    'a number without end': 'ffff ffff ffff ff01',
    'a text beyond the block': '0005 61',
    'padding of zeros': '0081 18 00',
    'padding of a whole octet': '0082 1fff 00',
    'the end mark in a text': '0084 ffff ffff 00',
  }
  for (const [what, hex] of Object.entries(BAD)) {
    it(`refuses ${what}`, () => assert.throws(() => reader().read(hex), BlockError))
  }

  it('refuses a small block that names a long field many times', () => {
    const bomb = `4001 61 7f81 1e ${'61'.repeat(3968)} ${'be'.repeat(100)}`
    assert.throws(() => reader().read(bomb), { isTooLarge: true })
  })
})
