/**
 * What authors of tasks import (`vajra-mesh/sdk`). No dependencies. A task is business logic only: timing,
 * counting and errors belong to the executor.
 *
 * @example
 * ```ts
 * import { defineTask, success } from 'vajra-mesh/sdk'
 *
 * export default defineTask({
 *   name: 'echo', title: 'Echo', description: 'Answers at once.', category: 'custom',
 *   parameters: { type: 'object', properties: { text: { type: 'string' } } },
 *   executor: 'async',
 *   create: () => ({ execute: ({ parameters }) => success({ data: parameters.text }) }),
 * })
 * ```
 */

export type * from './sdk-kerberos.ts'
export * from './sdk-script.ts'
export * from './sdk-task.ts'
export * from './sdk-testing.ts'
export type { ParametersOf, TaskAnswer } from './sdk-values.ts'
