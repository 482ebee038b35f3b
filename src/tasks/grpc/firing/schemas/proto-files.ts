/** From the files that travel with a suite to types. Nothing is read from the disk of the node but the library's own. */

import { createRequire } from 'node:module'
import { posix } from 'node:path'
import type protobuf from 'protobufjs'
import { messageOf, VajraError } from '../../../../base/errors.ts'
import type { AttachedFiles } from '../../../../suite/contents/file-spec.ts'
import type { GrpcParameters } from '../../language/grpc-parameters.ts'
import { declaredIn, type Library, mistake, type Root } from './library.ts'

/** What the library has as files, beside the types that are built into it. */
const BUNDLED = /^google\/protobuf\/(api|descriptor|source_context|type)\.proto$/

/** Imported for their options, which say nothing of what is sent. */
const OF_OPTIONS =
  /^(google\/api|(buf\/)?validate|protoc-gen-\w+\/options|gnostic|(.*\/)?gogoproto)\/|^google\/protobuf\/\w+_features\.proto$/

const MEND = 'mend the file; if protoc or buf takes it, give the descriptor set that they make of it'

/** @throws VajraError `TASK_SETUP_FAILED`, with file and line */
export function compileFiles(
  library: Library,
  { protos, importPaths }: Pick<GrpcParameters, 'protos' | 'importPaths'>,
  files: AttachedFiles = new Map(),
): Root {
  const texts = new Map<string, string>()
  const sets = new Map<string, Uint8Array>()
  for (const file of protos) {
    const octets = files.get(file)
    if (octets === undefined) throw mistake(`${file} has not come with the suite`, 'submit the suite with its files')
    if (/\.proto$/i.test(file)) texts.set(posix.normalize(withSlashes(file)), sourceOf(octets))
    else sets.set(file, octets)
  }
  const described = [...sets].flatMap(([file, octets]) => filesOfSet(library, file, octets))
  const root = described.length > 0 ? rootOfDescriptors(library, described) : new library.core.Root()
  new Compiler(library, root, texts, importPaths.map(withSlashes)).compile()
  return root
}

const withSlashes = (path: string): string => path.replaceAll(/\\+/g, '/')

/** Also as Windows saves and types it. Octets that are no UTF-8 are let pass: they stand in comments. */
function sourceOf(octets: Uint8Array): string {
  const [first, second] = octets
  const isLittle = (first === 0xff && second === 0xfe) || second === 0
  const isBig = (first === 0xfe && second === 0xff) || (first === 0 && octets[2] === 0)
  const text = new TextDecoder(isLittle ? 'utf-16le' : isBig ? 'utf-16be' : 'utf-8').decode(octets)
  return text.replaceAll(/\r\n?/g, '\n').replaceAll(/^[ \t]*import\b[ \w]*"[^"\n]*"/gm, withSlashes)
}

export interface DescribedFile {
  readonly name: string
  readonly dependency: readonly string[]
}

function filesOfSet({ descriptor }: Library, name: string, octets: Uint8Array): readonly DescribedFile[] {
  try {
    const { file } = descriptor.FileDescriptorSet.decode(octets) as unknown as { file: DescribedFile[] }
    if (file.length > 0) return file
  } catch {
    // Told below, as of one that has nothing in it.
  }
  const hint = 'call sources NAME.proto; make a set with `protoc --include_imports -o` or `buf build -o`'
  throw mistake(`${name} is not a descriptor set`, hint)
}

/** @throws VajraError `TASK_SETUP_FAILED` */
export function rootOfDescriptors({ core }: Library, files: readonly DescribedFile[]): Root {
  const file = [...new Map(files.map((one) => [one.name, one])).values()]
  try {
    return (core.Root as unknown as { fromDescriptor(set: object): Root }).fromDescriptor({ file })
  } catch (thrown) {
    const hint = 'give descriptors with all that they import (`protoc --include_imports`), or .proto files, in `proto`'
    throw mistake(`the descriptors cannot be used: ${messageOf(thrown)}`, hint)
  }
}

class Compiler {
  readonly #core: Library['core']
  readonly #root: Root
  readonly #texts: ReadonlyMap<string, string>
  readonly #importPaths: readonly string[]
  readonly #done: Set<string>

  constructor({ core }: Library, root: Root, texts: ReadonlyMap<string, string>, importPaths: readonly string[]) {
    this.#core = core
    this.#root = root
    this.#texts = texts
    this.#importPaths = importPaths
    this.#done = new Set(root.files)
  }

  compile(): void {
    for (const file of this.#texts.keys()) this.#parse(file)
    for (const one of declaredIn(this.#root)) {
      const { fieldsArray = [], methodsArray = [] } = one as Partial<protobuf.Type & protobuf.Service>
      for (const member of [...fieldsArray, ...methodsArray]) this.#resolve(member, one)
    }
    try {
      this.#root.resolveAll()
    } catch (thrown) {
      throw mistake(`${[...this.#texts.keys()].join(', ')}: ${messageOf(thrown)}`, MEND)
    }
  }

  #parse(file: string): void {
    if (this.#done.has(file)) return
    this.#done.add(file)
    const { parse } = this.#core
    try {
      Object.assign(parse, { filename: file })
      const { imports = [], weakImports = [] } = parse(this.#texts.get(file)!, this.#root)
      for (const name of [...imports, ...weakImports]) {
        if (this.#import(name, file) || weakImports.includes(name) || OF_OPTIONS.test(name)) continue
        const message = `${this.#placeOf(file, name)}: ${name} is imported, and is not among the files of \`proto\``
        throw mistake(message, 'add it to `proto`; where several end so, say in `importPaths` which folder is meant')
      }
    } catch (thrown) {
      if (thrown instanceof VajraError) throw thrown
      const [, what = messageOf(thrown), line] = /^(.*) \((?:.*, )?line (\d+)\)$/s.exec(messageOf(thrown)) ?? []
      if (what === 'field must be a Field') {
        const hint = 'give a descriptor set in its place: `protoc --include_imports -o` or `buf build -o`'
        throw mistake(`${file}: a group in a oneof cannot be read from a .proto file`, hint)
      }
      // What is declared twice is told by its name or number alone.
      const word = /^duplicate (?:name '(\w+)'|id (\d+))/.exec(what)
      const place = line === undefined ? this.#placeOf(file, word?.[1] ?? word?.[2], true) : `${file}:${line}`
      throw mistake(`${place}: ${what}`, MEND)
    }
  }

  /** @returns whether there is such a file */
  #import(name: string, by: string): boolean {
    const tried = [...this.#importPaths, '.', posix.dirname(by)].map((folder) => posix.join(folder, name))
    const ending = [...this.#texts.keys()].filter((file) => file.endsWith(`/${name}`))
    const file = tried.find((one) => this.#texts.has(one)) ?? (ending.length === 1 ? ending[0] : undefined)
    if (file !== undefined) this.#parse(file)
    return file !== undefined || this.#done.has(name) || this.#addBundled(name)
  }

  #addBundled(name: string): boolean {
    if (!name.startsWith('google/protobuf/')) return false
    const known: protobuf.INamespace | null = BUNDLED.test(name)
      ? createRequire(import.meta.url)(`protobufjs/${name.replace(/proto$/, 'json')}`)
      : this.#core.common.get(name)
    if (known === null) return false
    this.#done.add(name)
    // Its files have what they import in them.
    const { nested = {} } = (known.nested!.google as protobuf.INamespace).nested!.protobuf as protobuf.INamespace
    const space = this.#root.define('google.protobuf')
    space.addJSON(Object.fromEntries(Object.entries(nested).filter(([type]) => space.get(type) === null)))
    return true
  }

  #resolve(member: protobuf.Field | protobuf.Method, outer: protobuf.ReflectionObject): void {
    try {
      member.resolve()
    } catch (thrown) {
      const what = messageOf(thrown)
      const type = /no such [\w ]+(?:: | ')([\w.]+)/.exec(what)?.[1]
      const place = this.#placeOf(member.filename ?? outer.filename ?? '', type)
      if (type === undefined) throw mistake(`${place}: ${what}`, MEND)
      throw mistake(
        `${place}: there is no type ${type}`,
        'check its name, and that its file is imported and in `proto`',
      )
    }
  }

  /** The library keeps no lines: that of the first or last mention outside comments is taken. */
  #placeOf(file: string, word: string | undefined, isLast = false): string {
    const lines = (this.#texts.get(file) ?? '').split('\n').map((line) => line.replace(/\/\/.*/, '').split(/[^\w./-]+/))
    const has = (words: readonly string[]): boolean => word !== undefined && words.includes(word)
    const at = isLast ? lines.findLastIndex(has) : lines.findIndex(has)
    return at < 0 ? file : `${file}:${at + 1}`
  }
}
