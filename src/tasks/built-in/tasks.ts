/** What load threads fire of the tasks that come with the program, by name. Written by `npm run tasks`. */

import { firing as events } from '../events/firing/index.ts'
import type { TaskFiring } from '../firing.ts'
import { firing as grpc } from '../grpc/firing/index.ts'
import { firing as http } from '../http/firing/index.ts'
import { firing as kafka } from '../kafka/firing/index.ts'
import { firing as redis } from '../redis/firing/index.ts'
import { firing as script } from '../script/firing/index.ts'
import { firing as sql } from '../sql/firing/index.ts'
import { firing as websocket } from '../websocket/firing/index.ts'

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

export const builtinTasks: ReadonlyMap<string, TaskFiring> = new Map(Object.entries<TaskFiring>(tasks))
