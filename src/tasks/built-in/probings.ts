/** What looks at targets before a run, by the name of the task. Written by `npm run tasks`. */

import { probing as events } from '../events/probing/index.ts'
import { probing as grpc } from '../grpc/probing/index.ts'
import { probing as http } from '../http/probing/index.ts'
import { probing as kafka } from '../kafka/probing/index.ts'
import type { TaskProbing } from '../preflight.ts'
import { probing as redis } from '../redis/probing/index.ts'
import { probing as sql } from '../sql/probing/index.ts'
import { probing as websocket } from '../websocket/probing/index.ts'

const tasks = {
  http,
  events,
  grpc,
  kafka,
  redis,
  sql,
  websocket,
}

export const builtinProbings: ReadonlyMap<string, TaskProbing> = new Map(Object.entries<TaskProbing>(tasks))
