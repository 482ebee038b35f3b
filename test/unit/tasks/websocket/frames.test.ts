import assert from 'node:assert/strict'
import { constants, deflateRawSync } from 'node:zlib'
import fc from 'fast-check'
import { Deflate } from '../../../../src/tasks/websocket/firing/frames/deflate.ts'
import { BINARY, frameOf } from '../../../../src/tasks/websocket/firing/frames/frame.ts'
import { FrameReader } from '../../../../src/tasks/websocket/firing/frames/frame-reader.ts'
import { MESSAGE_BYTES, Violation } from '../../../../src/tasks/websocket/firing/frames/violation.ts'
import { damaged, patience, tries } from '../../../fuzz/runs.ts'
import { serverFrame } from './server-frames.ts'

const hex = (text: string): Buffer => Buffer.from(text.replaceAll(' ', ''), 'hex')
const textOf = (octets: Uint8Array): string => Buffer.from(octets).toString('latin1')

/** All that is told of a stream that is cut at these places. Each piece is overwritten after it was read, as a link does. */
function told(stream: Uint8Array, cuts: readonly number[] = [], extension?: string): string[] {
  const all: string[] = []
  const sink = {
    message: (payload: Uint8Array) => all.push(textOf(payload)),
    pinged: (payload: Uint8Array) => all.push(`ping ${textOf(payload)}`),
    ponged: (payload: Uint8Array) => all.push(`pong ${textOf(payload)}`),
    closing: (code: number, reason: string) => all.push(`close ${code} ${reason}`),
  }
  const reader = new FrameReader(sink, extension === undefined ? undefined : Deflate.agreedBy(extension))
  const places = [0, ...cuts.map((cut) => cut % (stream.length + 1)).sort((a, b) => a - b), stream.length]
  try {
    for (let at = 1; at < places.length; at++) {
      const piece = Buffer.concat([stream.subarray(places[at - 1], places[at]), hex('ffff')])
      reader.feed(piece, piece.length - 2)
      piece.fill(0xff)
    }
  } catch (thrown) {
    assert.ok(thrown instanceof Violation, String(thrown))
    all.push(`${thrown.closeCode} ${thrown.message}`)
  }
  return all
}

function assertAtEveryCut(stream: Buffer, expected: readonly string[], extension?: string): void {
  const places = [...stream.keys()]
  for (const cuts of [places, ...places.map((place) => [place])])
    assert.deepEqual(told(stream, cuts, extension), expected)
}

const DEFLATE = 'permessage-deflate'
const flushed = (message: Uint8Array, dictionary?: Buffer): Buffer =>
  deflateRawSync(message, { finishFlush: constants.Z_SYNC_FLUSH, ...(dictionary?.length && { dictionary }) }).subarray(
    0,
    -4,
  )

/** Messages in fragments with pings among them, some compressed with what went before; and what is to be told of them. */
const conversations = fc
  .array(
    fc.record({
      octets: fc.oneof(fc.uint8Array({ maxLength: 300, max: 3, size: 'max' }), fc.uint8Array()),
      times: fc.constantFrom(1, 1, 1, 1, 1, 1, 250),
      fragments: fc.array(fc.nat(), { maxLength: 3 }),
      isCompressed: fc.boolean(),
    }),
    { maxLength: 6 },
  )
  .map((messages) => {
    const frames: Buffer[] = []
    const expected: string[] = []
    let window = Buffer.alloc(0)
    for (const { octets, times, fragments, isCompressed } of messages) {
      const message = Buffer.concat(Array(times).fill(octets))
      const payload = isCompressed ? flushed(message, window) : message
      if (isCompressed) window = Buffer.concat([window, message]).subarray(-32_768)
      const places = [0, ...fragments.map((cut) => cut % (payload.length + 1)).sort((a, b) => a - b)]
      for (const [index, place] of places.entries()) {
        const first = (index === 0 ? BINARY | (isCompressed ? 0x40 : 0) : 0) | (index === fragments.length ? 0x80 : 0)
        frames.push(serverFrame(0x89, `${index}`), serverFrame(first, payload.subarray(place, places[index + 1])))
        expected.push(`ping ${index}`)
      }
      expected.push(textOf(message))
    }
    return { stream: Buffer.concat(frames), expected }
  })

describe('frames of WebSockets', () => {
  it('are read as in RFC 6455, section 5.7, wherever they are cut', () => {
    const stream = Buffer.concat([
      hex('81 05 48656c6c6f  01 03 48656c  89 05 48656c6c6f  80 02 6c6f  8a 00  81 00  82 7e 0100'),
      Buffer.alloc(256, 'a'),
      hex('01 01 c3  80 01 bc  88 04 03e8 6f6b  81 01 78'),
    ])
    assertAtEveryCut(stream, [
      'Hello',
      'ping Hello',
      'Hello',
      'pong ',
      '',
      'a'.repeat(256),
      '\xc3\xbc',
      'close 1000 ok',
    ])
    assertAtEveryCut(hex('88 00'), ['close 1005 '])
  })

  it('are inflated as in RFC 7692, section 7.2.3, wherever they are cut', () => {
    const examples = [
      'c1 07 f248cdc9c90700',
      'c1 05 f200110000',
      '41 03 f248cd  80 04 c9c90700',
      'c1 0b 000500faff48656c6c6f00',
      'c1 08 f348cdc9c9070000',
      'c1 0d f24805000000ffffcac9c90700',
      '81 05 48656c6c6f',
    ]
    assertAtEveryCut(hex(`${examples.join('')} c1 01 00`), [...examples.map(() => 'Hello'), ''], DEFLATE)
  })

  const refused: readonly (readonly [frames: string, told: string, extension?: string])[] = [
    ['81 81 00000000 78', '1002 WS_FRAME with a mask'],
    ['a1 00', '1002 WS_FRAME with a reserved bit', DEFLATE],
    ['c1 00', '1002 WS_FRAME with a reserved bit'],
    ['c9 00', '1002 WS_FRAME with a reserved bit', DEFLATE],
    ['41 00 c0 00', '1002 WS_FRAME with a reserved bit', DEFLATE],
    ['83 00', '1002 WS_FRAME of an unknown kind'],
    ['8b 00', '1002 WS_FRAME of an unknown kind'],
    ['80 00', '1002 WS_FRAME out of the order of fragments'],
    ['01 00 81 00', '1002 WS_FRAME out of the order of fragments'],
    ['09 00', '1002 WS_FRAME of control, in fragments or too long'],
    ['89 7e 007e', '1002 WS_FRAME of control, in fragments or too long'],
    ['82 7e 007d', '1002 WS_FRAME with a length in too many octets'],
    ['82 7f 000000000000ffff', '1002 WS_FRAME with a length in too many octets'],
    ['82 7f ffffffffffffffff', '1009 WS_TOO_LARGE'],
    ['02 01 00 80 7f 0000000001000000', '1009 WS_TOO_LARGE'],
    ['81 03 eda080', '1007 WS_FRAME with text that is not UTF-8'],
    ['88 03 03e8 ff', '1007 WS_FRAME with text that is not UTF-8'],
    ['88 01 03', '1002 WS_FRAME that closes with a code that there is not'],
    ['88 02 03ed', '1002 WS_FRAME that closes with a code that there is not'],
    ['c2 02 ffff', '1007 WS_FRAME that cannot be inflated', DEFLATE],
  ]
  for (const [frames, expected, extension] of refused) {
    it(`are refused: ${frames}`, () => assertAtEveryCut(hex(frames), [expected], extension))
  }

  it('are not inflated beyond the bound, nor from a window that the server has given up', () => {
    assert.deepEqual(told(serverFrame(0xc2, flushed(Buffer.alloc(MESSAGE_BYTES + 1))), [], DEFLATE), [
      '1009 WS_TOO_LARGE',
    ])
    const forgetting = told(hex('c1 07 f248cdc9c90700 c1 05 f200110000'), [], `${DEFLATE}; server_no_context_takeover`)
    assert.deepEqual(forgetting, ['Hello', '1007 WS_FRAME that cannot be inflated'])
  })

  it('are compressed only as it was offered', () => {
    const agrees = (parameters: string) => Deflate.agreedBy(DEFLATE + parameters) !== undefined
    for (const good of ['', '; server_max_window_bits=12;client_max_window_bits="8"', '; client_no_context_takeover']) {
      assert.ok(agrees(good), good)
    }
    const twice = '; server_no_context_takeover'.repeat(2)
    for (const bad of [
      'x',
      `, ${DEFLATE}`,
      twice,
      '; client_max_window_bits',
      '; server_max_window_bits=16',
      '; other',
    ]) {
      assert.ok(!agrees(bad), bad)
    }
    assert.equal(Deflate.agreedBy(`${DEFLATE}; client_max_window_bits=8`)!.deflate(hex('00')), undefined)
  })

  it('are written with the shortest length, and each with another mask', () => {
    for (const [length, head] of [
      [0, '8280'],
      [125, '82fd'],
      [126, '82fe007e'],
      [65_535, '82feffff'],
      [65_536, '82ff0000000000010000'],
    ] as const) {
      const payload = Buffer.alloc(length, 'abc')
      const frame = frameOf(BINARY, payload)
      const start = head.length / 2 + 4
      assert.equal(frame.toString('hex', 0, start - 4), head)
      assert.ok(payload.equals(frame.subarray(start).map((octet, at) => octet ^ frame[start - 4 + (at % 4)]!)))
    }
    const masks = Array.from({ length: 5000 }, () => frameOf(BINARY, hex('')).readUInt32BE(2))
    assert.ok(new Set(masks).size > 4990)
  })

  it('give the messages that were sent, however they are fragmented and cut', () => {
    const holds = fc.property(conversations, fc.array(fc.nat()), ({ stream, expected }, cuts) => {
      assert.deepEqual(told(stream, cuts, DEFLATE), expected)
    })
    fc.assert(holds, tries(150))
  }).timeout(patience(60))

  it('that are damaged are read or refused alike, however they are cut', () => {
    const holds = fc.property(
      damaged(conversations.map(({ stream }) => stream)),
      fc.array(fc.nat()),
      (stream, cuts) => {
        assert.deepEqual(told(stream, cuts, DEFLATE), told(stream, [], DEFLATE))
      },
    )
    fc.assert(holds, tries(200))
  }).timeout(patience(60))
})
