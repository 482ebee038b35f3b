/** What is asked of targets before a run, and said of them, by the name of the task. Written by `npm run tasks`. */

import { preflight as events } from '../events/preflight/index.ts'
import { preflight as grpc } from '../grpc/preflight/index.ts'
import { preflight as http } from '../http/preflight/index.ts'
import { preflight as kafka } from '../kafka/preflight/index.ts'
import type { TaskPreflight } from '../preflight.ts'
import { preflight as redis } from '../redis/preflight/index.ts'
import { preflight as sql } from '../sql/preflight/index.ts'
import { preflight as websocket } from '../websocket/preflight/index.ts'

const tasks = {
  http,
  events,
  grpc,
  kafka,
  redis,
  sql,
  websocket,
}

export const builtinPreflights: ReadonlyMap<string, TaskPreflight> = new Map(Object.entries<TaskPreflight>(tasks))
