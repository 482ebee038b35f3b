/**
 * The lists of the tasks that come with the program, made from the folders of `src/tasks`: one for each room of a task, so
 * that no thread loads what is another's.
 */

import { existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'

const TASKS = join(import.meta.dirname, '../src/tasks')

/** The lists themselves, what tasks have in common, and what makes tasks of users' own. */
const NO_TASKS = ['built-in', 'common', 'own']

/** Messages name it before the others, and take a stray key for one of its own. */
const FIRST = 'http'

interface Room {
  /** Of the room; its `index.ts` exports something of that name. */
  readonly name: string
  readonly file: string
  readonly type: string
  readonly from: string
  readonly list: string
  /** Name of the type that each of them has, where somebody asks for what it says exactly. */
  readonly exact?: string
  readonly about: string
}

const ROOMS: readonly Room[] = [
  {
    name: 'language',
    file: 'languages.ts',
    type: 'TaskLanguage',
    from: '../language.ts',
    list: 'builtinLanguages',
    exact: 'BuiltinLanguage',
    about: 'What suites can say of the tasks that come with the program, by name',
  },
  {
    name: 'firing',
    file: 'tasks.ts',
    type: 'TaskFiring',
    from: '../firing.ts',
    list: 'builtinTasks',
    about: 'What load threads fire of the tasks that come with the program, by name',
  },
  {
    name: 'preflight',
    file: 'preflights.ts',
    type: 'TaskPreflight',
    from: '../preflight.ts',
    list: 'builtinPreflights',
    about: 'What is asked of targets before a run, and said of them, by the name of the task',
  },
  {
    name: 'probing',
    file: 'probings.ts',
    type: 'TaskProbing',
    from: '../preflight.ts',
    list: 'builtinProbings',
    about: 'What looks at targets before a run, by the name of the task',
  },
]

/** Folders of tasks: a name that suites have as a key. */
function taskNames(): string[] {
  return readdirSync(TASKS, { withFileTypes: true })
    .filter((entry) => entry.isDirectory() && !NO_TASKS.includes(entry.name))
    .map(({ name }) => name)
    .sort((a, b) => Number(b === FIRST) - Number(a === FIRST) || (a < b ? -1 : 1))
}

/** Laid out as the formatter leaves it, however many there are. */
function listOf({ name: room, type, from, list, exact, about }: Room): string {
  const names = taskNames().filter((task) => existsSync(join(TASKS, task, room, 'index.ts')))
  const variable = (task: string): string => task.replaceAll(/-(\w)/g, (_, letter: string) => letter.toUpperCase())
  const imports = [
    [from, `import type { ${type} } from '${from}'`],
    ...names.map((task) => {
      const path = `../${task}/${room}/index.ts`
      return [path, `import { ${room} as ${variable(task)} } from '${path}'`]
    }),
  ].sort(([a = ''], [b = '']) => (a < b ? -1 : 1))
  const entries = names.map((task) => (task === variable(task) ? task : `'${task}': ${variable(task)}`))
  return `/** ${about}. Written by \`npm run tasks\`. */

${imports.map(([, line]) => line).join('\n')}

const tasks = {
${entries.map((entry) => `  ${entry},\n`).join('')}}

${exact === undefined ? '' : `export type ${exact} = (typeof tasks)[keyof typeof tasks]\n\n`}export const ${list}: ReadonlyMap<string, ${type}> = new Map(Object.entries<${type}>(tasks))
`
}

/** Text by path from the root. */
export function taskLists(): ReadonlyMap<string, string> {
  return new Map(ROOMS.map((room) => [`src/tasks/built-in/${room.file}`, listOf(room)]))
}
