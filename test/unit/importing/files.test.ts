import assert from 'node:assert/strict'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { directSuite } from '../../../src/cli/suites/importing/direct.ts'
import { foreignOf, namedFiles, readForeign, surroundingsOf } from '../../../src/cli/suites/importing/foreign-files.ts'
import { foreignFile, importSuite } from '../../../src/reading/importing/import-suite.ts'
import { testProcess } from '../cli/test-process.ts'
import { postmanShop } from './support/collections.ts'
import { imported } from './support/imported.ts'
import * as jmx from './support/jmx.ts'

const SHOP = JSON.stringify(postmanShop('http://shop.test'))

describe('the files of an import', () => {
  let folder = ''
  const saved = (name: string, content: string | Uint8Array) => {
    writeFileSync(join(folder, name), content)
    return join(folder, name)
  }
  before(() => {
    folder = mkdtempSync(join(tmpdir(), 'vajra-import-'))
  })
  after(() => rmSync(folder, { recursive: true }))

  it('finds a picture beside the file', () => {
    saved('a.png', Uint8Array.of(0x89, 0x50, 0xff, 0))
    const { beside } = surroundingsOf(foreignFile(join(folder, 'a.sh'), ''), folder)
    assert.deepEqual([beside('a.png')?.isBinary, beside('b.png')], [true, undefined])
  })

  it('takes an environment before its collection, and as the file of --environment', () => {
    const [shop, stage] = [saved('shop.json', SHOP), saved('stage.json', '{"values":[{"key":"a"}]}')]
    for (const named of [namedFiles(readForeign(stage), [shop], undefined), namedFiles(readForeign(shop), [], stage)])
      assert.deepEqual(
        [named.file.name, named.others.map(({ name }) => name), named.environment],
        [shop, [stage], undefined],
      )
  })

  it('reads what begins with the fence of a block of code', () => {
    assert.equal(importSuite(foreignOf('', Buffer.from('```sh\ncurl http://shop.test\n```'))).format, 'curl')
  })

  it('passes over no further file', () => {
    const others = [foreignFile('b.sh', 'curl http://shop.test/b')]
    assert.throws(() => imported('a.sh', 'curl http://shop.test', { others }), /b\.sh would not be read/)
  })

  it('says why a file cannot be read, and quotes nothing of JSON', () => {
    const cases = [
      ['a.har', '{"log":{"entries":["ab', 'is no JSON: it ends too early'],
      ['a.json', '{\n  "a": ]hunter2\n}', 'is no JSON from line 2, column 8'],
      [
        'a.yaml',
        'openapi: 3.0.3\ninfo:\n\ttitle: a',
        'is no YAML: Tabs are not allowed as indentation at line 3, column 1',
      ],
      ['a.json', '<!DOCTYPE html>', 'is a page of HTML'],
      ['a.json', '\n', 'is empty'],
    ] as const
    for (const [name, text, why] of cases) {
      for (const format of [undefined, 'har'])
        assert.throws(() => imported(name, text, { format }), { message: `${name} ${why}` })
    }
  })

  it('says what to do with a folder, and with a collection in the place of a suite', () => {
    assert.throws(() => readForeign(folder), { hint: /it is a folder/ })
    assert.throws(() => directSuite('shop.json', SHOP, testProcess([])), {
      hint: 'vajra import shop.json --into suite.yaml',
    })
  })

  it('names all variables that have to be set', () => {
    const { variables } = imported('', 'curl http://shop.test/$ID -b a=b -d password=c')
    assert.deepEqual(variables, ['ID', 'PASSWORD', 'COOKIE'])
  })

  const planOf = (...all: string[]) => jmx.plan({}, jmx.defaults({ domain: 'shop.test' }), jmx.threads({}, ...all))

  it('reads a plan in the encoding that it declares, and tells where that is a guess', () => {
    const cases = [
      ['ISO-8859-1', 'caf\xe9', 'café', false],
      ['windows-1252', '\x80 5', '€ 5', false],
      ['windows-1251', '\xc4\xe0', 'Да', false],
      ['UTF-8', 'caf\xe9 th\xc3\xa9', 'café thé', true],
    ] as const
    for (const [encoding, octets, wanted, isGuess] of cases) {
      const plan = planOf(jmx.headers({ 'x-a': octets }), jmx.sampler('a')).replace('UTF-8', encoding)
      const { text } = importSuite(foreignOf('a.jmx', Buffer.from(plan, 'latin1')))
      assert.ok(text.includes(wanted), text)
      assert.equal(text.includes('read as Windows-1252'), isGuess)
    }
  })

  it('copies rows from the encoding that the plan names, or from that of Excel', () => {
    saved('rows.csv', Buffer.from('a\n\x80\xc4\n', 'latin1'))
    const copyOf = (fileEncoding: string) => {
      const plan = planOf(jmx.element('CSVDataSet', 'rows', { filename: 'rows.csv', fileEncoding }), jmx.sampler('a'))
      return [...imported('a.jmx', plan, surroundingsOf(foreignFile(join(folder, 'a.jmx'), ''), folder)).files.values()]
    }
    assert.deepEqual(['Cp1251', '', 'UTF-8'].flatMap(copyOf), ['a\nЂД\n', 'a\n€Ä\n', 'a\n€Ä\n'])
  })

  it('says why a recording in the place of a suite cannot be read', () => {
    assert.throws(() => directSuite(saved('cut.har', '{"log":'), undefined, testProcess([])), {
      code: 'FILE_UNREADABLE',
      message: /ends too early/,
    })
  })
})
