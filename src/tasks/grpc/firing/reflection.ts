/** Asks a server for the types of a service: by `grpc.reflection.v1`, or by `v1alpha` where it has only that. */

import { STATUS_CODES } from '../../../suite/notation/status-codes.ts'
import { Failure } from '../../common/firing/protocol/failures.ts'
import type { Ask } from './calls/asking.ts'
import { kindOfStatus, OK, UNIMPLEMENTED } from './calls/statuses.ts'
import { type Library, mistake, type Root, suggestion } from './schemas/library.ts'
import { ownType } from './schemas/own-types.ts'
import { type DescribedFile, rootOfDescriptors } from './schemas/proto-files.ts'

const MOST_FILES = 2000
const MOST_BYTES = 64 * 1024 * 1024
const GIVE_FILES = 'name its files in `proto: { file: … }`, or switch reflection on in the server'

interface Told {
  readonly files: { readonly descriptors: readonly Uint8Array[] } | null
  readonly services: { readonly all: readonly { readonly name: string }[] } | null
}

export class Reflection {
  readonly #library: Library
  readonly #ask: Ask
  readonly #files = new Map<string, DescribedFile>()
  #version = 'v1'
  #bytes = 0

  constructor(library: Library, ask: Ask) {
    this.#library = library
    this.#ask = ask
  }

  /**
   * @param others names of types that are wanted too, if the server has them
   * @throws Failure where another try may do better; VajraError `TASK_SETUP_FAILED` where it would not
   */
  async rootOf(service: string, others: readonly string[]): Promise<Root> {
    if (!(await this.#fetch({ symbol: service }))) {
      const names = (await this.#tell({ services: '*' })).services?.all.map(({ name }) => name) ?? []
      throw mistake(`the server has no service ${service}`, suggestion(service, names))
    }
    for (const symbol of new Set(others)) await this.#fetch({ symbol })
    const asked = new Set<string>()
    // Some servers send a file with all that it imports, others the file alone. What is added is come to as well.
    for (const { dependency } of this.#files.values()) {
      for (const file of dependency) {
        if (this.#files.has(file) || asked.has(file)) continue
        this.#bound(asked.add(file).size)
        // One that the server lacks is mostly of options, and is not missed.
        await this.#fetch({ file })
      }
    }
    return rootOfDescriptors(this.#library, [...this.#files.values()])
  }

  #bound(files: number): void {
    if (files > MOST_FILES || this.#bytes > MOST_BYTES) throw mistake('the server tells of too many types', GIVE_FILES)
  }

  /** @returns whether the server has it */
  async #fetch(question: object): Promise<boolean> {
    const { descriptors = [] } = (await this.#tell(question)).files ?? {}
    for (const octets of descriptors) {
      const file = this.#decoded(octets)
      if (this.#files.has(file.name)) continue
      this.#bytes += octets.length
      this.#bound(this.#files.set(file.name, file).size)
    }
    return descriptors.length > 0
  }

  #decoded(octets: Uint8Array): DescribedFile {
    try {
      return this.#library.descriptor.FileDescriptorProto.decode(octets) as unknown as DescribedFile
    } catch {
      throw mistake('what the server tells of its types cannot be read', GIVE_FILES)
    }
  }

  async #tell(question: object): Promise<Told> {
    const path = `grpc.reflection.${this.#version}.ServerReflection/ServerReflectionInfo`
    const octets = ownType(this.#library, 'Question').encode(question).finish()
    const { status, kind, cause, last } = await this.#ask(path, octets, ownType(this.#library, 'Told'))
    if (status === OK) return last as Told
    if (status < 0) throw new Failure(kind, cause)
    if (status !== UNIMPLEMENTED) throw new Failure(kindOfStatus(status), `GRPC_NO_TYPES ${STATUS_CODES[status]}`)
    if (this.#version !== 'v1') throw mistake('the server does not tell its types: it has no reflection', GIVE_FILES)
    this.#version = 'v1alpha'
    return this.#tell(question)
  }
}
