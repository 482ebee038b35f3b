import assert from 'node:assert/strict'
import { errors } from 'undici'
import { errorCause, errorKind, onTheWay, statusKind } from '../../../src/tasks/common/firing/connecting/error-kind.ts'
import { explainFailure } from '../../../src/tasks/common/language/failure-words.ts'

const withCode = (code: string): Error => Object.assign(new Error(code), { code })

describe('kinds of HTTP failures', () => {
  const expected: readonly [unknown, string][] = [
    [withCode('ECONNREFUSED'), 'connect_refused'],
    [withCode('ECONNRESET'), 'connection_reset'],
    [withCode('EPIPE'), 'connection_reset'],
    [withCode('ENOTFOUND'), 'dns'],
    [withCode('EAI_AGAIN'), 'dns'],
    [withCode('EHOSTUNREACH'), 'unreachable'],
    [withCode('EADDRNOTAVAIL'), 'exhausted'],
    [withCode('EMFILE'), 'exhausted'],
    [withCode('DEPTH_ZERO_SELF_SIGNED_CERT'), 'tls'],
    [withCode('ERR_TLS_CERT_ALTNAME_INVALID'), 'tls'],
    [withCode('ERR_SSL_WRONG_VERSION_NUMBER'), 'tls'],
    [withCode('CERT_REVOKED'), 'tls'],
    [new errors.ConnectTimeoutError(), 'connect_timeout'],
    [new errors.HeadersTimeoutError(), 'timeout'],
    [new errors.BodyTimeoutError(), 'timeout'],
    [new errors.SocketError('other side closed'), 'closed'],
    [new errors.ResponseContentLengthMismatchError(), 'closed'],
    [withCode('HPE_INVALID_CONSTANT'), 'protocol'],
    [new errors.HTTPParserError('no HTTP'), 'protocol'],
    [new errors.HeadersOverflowError(), 'protocol'],
    [new errors.InvalidArgumentError('x'), 'other'],
    [new Error('anything'), 'other'],
    ['not even an error', 'other'],
    [undefined, 'other'],
  ]
  for (const [error, kind] of expected) {
    it(`${error instanceof Error ? error.message : String(error)}: ${kind}`, () => assert.equal(errorKind(error), kind))
  }

  it('looks inside the error of a name with several addresses', () => {
    const inner = [withCode('ECONNREFUSED'), withCode('ECONNREFUSED')]
    assert.equal(errorKind(new AggregateError(inner)), 'connect_refused')
    assert.equal(errorKind(new AggregateError([])), 'other')
  })

  it('takes statuses from 400 on as failures', () => {
    const kinds = [200, 204, 301, 304, 399, 400, 404, 499, 500, 503].map(statusKind)
    const failed = ['http_4xx', 'http_4xx', 'http_4xx', 'http_5xx', 'http_5xx']
    assert.deepEqual(kinds, [null, null, null, null, null, ...failed])
  })

  it("are the proxy's where that cannot be connected to", () => {
    const way = { proxy: { host: '10.0.0.9', port: 3128, authorization: undefined } }
    const refused = Object.assign(withCode('ECONNREFUSED'), { syscall: 'connect', address: '10.0.0.9', port: 3128 })
    const told = onTheWay(new AggregateError([refused]), way)
    assert.deepEqual([errorKind(told), errorCause(told)], ['proxy', 'PROXY_ECONNREFUSED 10.0.0.9:3128'])
    assert.equal(explainFailure(errorCause(told)!)?.what, 'is behind a proxy that refuses connections')
    assert.equal(errorKind(onTheWay(refused, {})), 'connect_refused')
    const others = [
      Object.assign(withCode('EADDRNOTAVAIL'), { syscall: 'connect' }),
      Object.assign(withCode('ECONNRESET'), { syscall: 'read' }),
      withCode('CERT_HAS_EXPIRED'),
      new Error('anything'),
    ]
    for (const error of others) assert.equal(onTheWay(error, way), error)
  })

  it('have a cause where different things are counted under one kind', () => {
    const refused = { address: '10.0.0.7', port: 443 }
    const causes = [
      Object.assign(withCode('ECONNREFUSED'), refused),
      new AggregateError([Object.assign(withCode('ECONNREFUSED'), { address: '::1', port: 80 })]),
      Object.assign(withCode('ENOTFOUND'), { hostname: 'shop.invalid' }),
      withCode('CERT_HAS_EXPIRED'),
      withCode('ECONNRESET'),
      new Error('anything'),
    ].map(errorCause)
    assert.deepEqual(causes, [
      'ECONNREFUSED 10.0.0.7:443',
      'ECONNREFUSED [::1]:80',
      'ENOTFOUND shop.invalid',
      'CERT_HAS_EXPIRED',
      null,
      null,
    ])
  })
})
