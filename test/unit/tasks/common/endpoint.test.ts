import assert from 'node:assert/strict'
import fc from 'fast-check'
import { Unfilled } from '../../../../src/suite/templates/text.ts'
import { FilledParameters } from '../../../../src/tasks/common/firing/protocol/filled-parameters.ts'
import { optionalPackage } from '../../../../src/tasks/common/firing/protocol/optional-package.ts'
import { type Addressing, readAddress } from '../../../../src/tasks/common/language/endpoint-url.ts'

const TALK: Addressing = {
  schemes: { talk: { port: 70 }, talks: { port: 71, secure: true } },
  relative: ['talk', 'talks'],
  example: 'talk://host/',
}

describe('the URL of a protocol', () => {
  const read = (text: string, target?: string): string => {
    const address = readAddress(text, target, TALK)
    return address.ok ? address.value.url : `${address.message}; ${address.hint}`
  }

  it('has its port written out, and may be relative to the target', () => {
    assert.equal(read('TALK://Host'), 'talk://host:70/')
    assert.equal(read('talks://[::1]:80/a b?c={{d}}'), 'talks://[::1]:80/a%20b?c={{d}}')
    assert.equal(read('talk://host:80/@ada'), 'talk://host:80/@ada')
    assert.equal(read('/live/{{id}}', 'https://shop.example/'), 'talks://shop.example:443/live/{{id}}')
  })

  it('is refused with a password, which is not shown', () => {
    for (const text of ['talk://ada:sesame@host', 'talk://ada:ses/ame@host', 'jdbc:talk://host?password=sesame']) {
      assert.match(read(text), /literal credential/)
      assert.doesNotMatch(read(text), /ses/)
    }
  })

  it('is refused with an @ in its path, where no path has one', () => {
    assert.equal(
      readAddress('talk://ada:123/sesame@host/', undefined, { schemes: TALK.schemes, example: '' }).ok,
      false,
    )
  })

  it('is refused with another scheme, or a template in its host', () => {
    assert.match(read('host:70'), /does not begin with talk:\/\/ or talks:\/\//)
    assert.match(read('talk://{{host}}/'), /template in its host/)
  })

  it('is read or refused, whatever it is, and reads the same again', () => {
    const piece = fc.constantFrom(
      'talk://',
      'talks://',
      '/',
      ':',
      '@',
      '?',
      '#',
      '[',
      ']',
      '::1',
      'a',
      '80',
      '{{x}}',
      '\\',
      ' ',
      '%',
    )
    fc.assert(
      fc.property(fc.array(piece, { maxLength: 8 }), (pieces) => {
        const address = readAddress(pieces.join(''), 'http://shop.example/', TALK)
        if (address.ok) assert.deepEqual(readAddress(address.value.url, undefined, TALK), address)
      }),
      { numRuns: 2000 },
    )
  })
})

describe('the parameters of a protocol', () => {
  const valuesOf = (all: Record<string, string>) => ({ get: (name: string) => all[name] })

  it('are filled in text by text: once where they can be, and never where they are literal', () => {
    const written = {
      url: 'talk://h/{{a}}',
      node: '{{node}}',
      words: ['{{a}}', '{{json:b}}', '{{1,2}}'],
      auth: '{{a}}',
    }
    const parameters = new FilledParameters(written, valuesOf({ node: 'n' }), (path) => path[1] === 2)
    assert.deepEqual([...parameters.varying.keys()], ['url', 'words'])
    assert.deepEqual(parameters.fill(valuesOf({ a: 'x/y', b: '[1]' })), {
      ...{ url: 'talk://h/x%2Fy', node: 'n', words: ['x/y', [1], '{{1,2}}'], auth: '{{a}}' },
    })
    assert.deepEqual(parameters.fill(valuesOf({ a: '' })), new Unfilled('missing:b'))
    assert.deepEqual(parameters.fill(valuesOf({ a: '', b: '[' })), new Unfilled('invalid:b'))
  })
})

describe('a client that is not installed', () => {
  it('is named, with how to get it', async () => {
    const name = 'no-such-client'
    await assert.rejects(
      optionalPackage(name, () => import(name)),
      {
        code: 'TASK_SETUP_FAILED',
        message: 'the package no-such-client is not installed on this node (npm install no-such-client)',
        hint: /--omit=optional/,
      },
    )
  })
})
