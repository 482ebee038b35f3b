import assert from 'node:assert/strict'
import { encodeMessage } from '../../../../src/tasks/grpc/firing/schemas/from-json.ts'
import { type Library, loadLibrary } from '../../../../src/tasks/grpc/firing/schemas/library.ts'
import { compileFiles } from '../../../../src/tasks/grpc/firing/schemas/proto-files.ts'
import { jsonOf } from '../../../../src/tasks/grpc/firing/schemas/to-json.ts'
import { FILES } from '../../../protocols/grpc/lab.ts'

const proto3 = (...lines: string[]): string => ['syntax = "proto3";', ...lines].join('\n')

describe('types of grpc', () => {
  let library: Library
  before(async () => {
    library = await loadLibrary()
  })

  function compile(files: Record<string, string | Uint8Array>, importPaths: string[] = []) {
    const attached = new Map(Object.entries(files).map(([name, text]) => [name, Buffer.from(text)]))
    return compileFiles(library, { protos: Object.keys(files), importPaths }, attached)
  }

  function mistakeOf(work: () => unknown): string {
    try {
      work()
    } catch (thrown) {
      const { message, hint } = thrown as Error & { hint: string }
      return `${message}; ${hint}`
    }
    return assert.fail('it was taken')
  }

  it('tells file and line of what does not compile', () => {
    for (const [text, told] of [
      [proto3('message A {', '  int32 a = ;', '}'), /^a.proto:3: illegal id ';'/],
      [proto3('message A {', '  int32 a = 1', '}'), /^a.proto:4: illegal token '}'/],
      [proto3('// Of B.', 'message A {', '  B b = 1;', '}'), /^a.proto:4: there is no type B;/],
      [proto3('message A {}', 'service S {', '  rpc Get(A) returns (C);', '}'), /^a.proto:4: there is no type C;/],
      [proto3('message A {}', 'message A {}'), /^a.proto:3: duplicate name 'A'/],
      [proto3('message A {', 'int32 a = 1;', 'int32 b = 1;', '}'), /^a.proto:4: duplicate id 1/],
      [proto3('import "b/c.proto";'), /^a.proto:2: b\/c.proto is imported, and is not among the files/],
      [proto3('import "/etc/hostname";'), /is imported, and is not among the files/],
      ['\0\xff garbage', /^a.proto:1: /],
    ] as const) {
      assert.match(
        mistakeOf(() => compile({ 'a.proto': text })),
        told,
      )
    }
    assert.match(
      mistakeOf(() => compile({ 'a.pb': proto3() })),
      /^a.pb is not a descriptor set/,
    )
  })

  it('finds imports by their paths, beside the file, and by how they end; in a circle too', () => {
    const files = {
      './api/a.proto': `\ufeff${proto3('import "b.proto"; import "deep/c.proto"; message A { B b = 1; C c = 2; }')}`,
      'api/b.proto': proto3('import "a.proto"; message B { A a = 1; }'),
      '../vendor/deep/c.proto': proto3('message C {}'),
    }
    assert.equal(compile(files).lookupType('A').fieldsArray.length, 2)
    const twice = { ...files, 'other/deep/c.proto': proto3('package other; message C {}') }
    assert.match(
      mistakeOf(() => compile(twice)),
      /say in `importPaths`/,
    )
    assert.equal(compile(twice, ['../vendor']).lookupType('A').fields.c!.resolvedType!.fullName, '.C')
  })

  it('reads files as Windows and old editors save them', () => {
    const text = proto3('// Größe', 'import "deep\\b.proto";', 'message A { B b = 1; }')
    const wide = () => Buffer.from(`\ufeff${text}`, 'utf16le')
    const ends = ['\r', '\r\n'].map((end) => text.replaceAll('\n', end))
    for (const saved of [wide(), wide().swap16(), wide().subarray(2), Buffer.from(text, 'latin1'), ...ends]) {
      const files = { 'A.PROTO': saved, 'x/y/deep/b.proto': proto3('message B {}'), 'z/deep/b.proto': proto3() }
      assert.equal(compile(files, ['x\\y']).lookupType('A').fieldsArray.length, 1)
    }
  })

  it('needs no files for the features of languages, and names what it cannot read', () => {
    compile({
      'a.proto':
        'edition = "2023"; import "google/protobuf/go_features.proto"; option features.(pb.go).api_level = API_OPAQUE;',
    })
    const grouped = 'syntax = "proto2"; message A { oneof o { group G = 1 {} } }'
    assert.match(
      mistakeOf(() => compile({ 'a.proto': grouped })),
      /^a.proto: a group in a oneof/,
    )
  })

  it('takes truth values of spreadsheets, and no numbers that they have cut', () => {
    const type = compile({ 'a.proto': proto3('message A { bool b = 1; int64 id = 2; }') }).lookupType('A')
    assert.deepEqual([...encodeMessage(library, type, { b: 'TRUE' })], [8, 1])
    assert.match(
      mistakeOf(() => encodeMessage(library, type, { id: '1.23457E+18' })),
      /^A.id: has lost digits/,
    )
  })

  it('needs no files for well-known types, nor for options of gateways and validators', () => {
    const names = ['api', 'type', 'descriptor', 'any', 'source_context', 'empty'].map(
      (name) => `google/protobuf/${name}`,
    )
    const text = proto3(
      ...[...names, 'google/api/annotations', 'buf/validate/validate'].map((name) => `import "${name}.proto";`),
      'extend google.protobuf.FieldOptions { string label = 50000; }',
      'message A { google.protobuf.Api api = 1 [(buf.validate.field).required = true, (label) = "x"]; }',
      'service S { rpc Get(A) returns (google.protobuf.Empty) {',
      '  option (google.api.http) = { get: "/v1/{name=a/*}" additional_bindings { post: "/b" body: "*" } }; } }',
    )
    const type = compile({ 'a.proto': text }).lookupType('A')
    const octets = encodeMessage(library, type, { api: { name: 'n', sourceContext: { fileName: 'f' } } })
    assert.partialDeepStrictEqual(jsonOf(library, type, type.decode(octets)), {
      api: { name: 'n', sourceContext: { fileName: 'f' } },
    })
  })

  it('has what proto2 requires, and leaves out what is not set there', () => {
    const text = 'syntax = "proto2"; message A { required int32 id = 1; optional string note = 2 [default = "x"]; }'
    const type = compile({ 'a.proto': text }).lookupType('A')
    assert.match(
      mistakeOf(() => encodeMessage(library, type, {})),
      /^A.id: missing/,
    )
    assert.deepEqual(jsonOf(library, type, type.decode(encodeMessage(library, type, { id: 0 }))), { id: 0 })
  })

  it('says what does not fit, without its value', () => {
    const type = compile(FILES).lookupType('lab.Everything')
    for (const [message, told] of [
      [{ inner: { somName: 'hush' } }, /^lab.Everything.Inner has no field somName; did you mean someName\?/],
      [{ smallNumber: 2 ** 31 }, /smallNumber: out of range for int32/],
      [{ smallNumber: 'hush' }, /smallNumber: invalid integer/],
      [{ bigNumber: 2 ** 60 }, /bigNumber: has lost digits.*in quotes/],
      [{ text: 7 }, /text: expected a text; write it in quotes/],
      [{ colour: 'GREN' }, /not a value of Colour; did you mean GREEN\?/],
      [{ octets: 'hush hush' }, /not base64/],
      [{ word: 'hush', digit: 1 }, /multiple values for oneof choice/],
      [{ numbers: 'hush' }, /expected array/],
      [{ at: 'hush' }, /Timestamp: invalid timestamp/],
      [{ packed: { '@type': 'hush' } }, /"@type" is none that is known/],
      [{ line2B: 'hush', line_2_b: 'hush' }, /duplicate field/],
      ['hush', /expected a map of its fields/],
    ] as const) {
      const mistake = mistakeOf(() => encodeMessage(library, type, message))
      assert.match(mistake, told)
      assert.doesNotMatch(mistake, /hush/)
    }
  })

  it('checks all but the templates of a message that is not filled in yet', () => {
    const type = compile(FILES).lookupType('lab.Everything')
    const draft = { smallNumber: '{{a}}', numbers: ['{{a}}'], byName: '{{json:a}}', at: '{{now.iso}}', colour: '{{a}}' }
    encodeMessage(library, type, draft, true)
    assert.match(
      mistakeOf(() => encodeMessage(library, type, { ...draft, nothing: '{{a}}' }, true)),
      /no field nothing/,
    )
  })

  it('keeps all digits of long numbers, and shows an Any of an unknown type as its bytes', () => {
    const type = compile(FILES).lookupType('lab.Everything')
    const packed = { '@type': 'x/lab.notes.Note', remark: 'a' }
    const octets = encodeMessage(library, type, { bigNumber: -9_223_372_036_854_775_502n, packed })
    const without = compile({ 'lab.proto': FILES['lab.proto']! }).lookupType('lab.Everything')
    assert.partialDeepStrictEqual(jsonOf(library, without, without.decode(octets)), {
      bigNumber: '-9223372036854775502',
      packed: { '@type': 'x/lab.notes.Note', value: 'CgFh' },
    })
  })
})
