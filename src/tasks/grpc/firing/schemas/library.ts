/** protobufjs, with its extensions for descriptors and JSON; and how mistakes in what it is given are told. */

import type protobuf from 'protobufjs'
import { VajraError } from '../../../../base/errors.ts'
import { closest } from '../../../../suite/notation/suggest.ts'
import { optionalPackage } from '../../../common/firing/protocol/optional-package.ts'

export type { Enum, Field, MapField, Root, Type } from 'protobufjs'

export type Library = Awaited<ReturnType<typeof loadLibrary>>

/** @throws VajraError `TASK_SETUP_FAILED` where it is not installed */
export function loadLibrary() {
  return optionalPackage('protobufjs', async () => {
    const [core, descriptor, json] = await Promise.all([
      import('protobufjs'),
      import('protobufjs/ext/descriptor.js'),
      import('protobufjs/ext/protojson.js'),
    ])
    return { core: core.default, descriptor: descriptor.default, json: json.default }
  })
}

export function mistake(message: string, hint: string): VajraError {
  return new VajraError('TASK_SETUP_FAILED', message, { hint })
}

const LISTED = 12

/** The nearest of the names, or else the first few. */
export function suggestion(given: string, names: readonly string[]): string {
  const meant = closest(given, names) ?? names.find((name) => name.endsWith(`.${given}`))
  if (meant !== undefined) return `did you mean ${meant}?`
  if (names.length === 0) return 'there are none'
  return `there are ${names.slice(0, LISTED).join(', ')}${names.length > LISTED ? ', …' : ''}`
}

/** Without the dot that the library begins it with. */
export function nameOf({ fullName }: protobuf.ReflectionObject): string {
  return fullName.slice(1)
}

/** All that is declared in a namespace, at any depth. */
export function* declaredIn(outer: protobuf.ReflectionObject): Generator<protobuf.ReflectionObject> {
  for (const one of (outer as protobuf.Namespace).nestedArray ?? []) {
    yield one
    yield* declaredIn(one)
  }
}
