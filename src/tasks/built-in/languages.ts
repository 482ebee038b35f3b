/** What suites can say of the tasks that come with the program, by name. Written by `npm run tasks`. */

import { language as events } from '../events/language/index.ts'
import { language as grpc } from '../grpc/language/index.ts'
import { language as http } from '../http/language/index.ts'
import { language as kafka } from '../kafka/language/index.ts'
import type { TaskLanguage } from '../language.ts'
import { language as redis } from '../redis/language/index.ts'
import { language as script } from '../script/language/index.ts'
import { language as sql } from '../sql/language/index.ts'
import { language as websocket } from '../websocket/language/index.ts'

const tasks = {
  http,
  events,
  grpc,
  kafka,
  redis,
  script,
  sql,
  websocket,
}

export type BuiltinLanguage = (typeof tasks)[keyof typeof tasks]

export const builtinLanguages: ReadonlyMap<string, TaskLanguage> = new Map(Object.entries<TaskLanguage>(tasks))
