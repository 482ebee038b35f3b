/** The `redis` task as authors write it. */

import * as z from 'zod'
import { strayKeys } from '../../../suite/notation/issues.ts'
import { wordsFor } from '../../../suite/notation/suggest.ts'
import { type EndpointRules, endpointKeys } from '../../common/language/endpoint.ts'

export const REDIS: EndpointRules = {
  schemes: { redis: { port: 6379 }, rediss: { port: 6379, secure: true } },
  auth: ['basic', 'bearer'],
  example: 'redis://127.0.0.1:6379/0',
}

const MOST_COMMANDS = 10_000
const MOST_MESSAGES = 10_000

const command = z.union([z.string(), z.array(z.unknown()).min(1)])
const commands = (title: string, description: string) =>
  z
    .array(command)
    .min(1)
    .max(MOST_COMMANDS)
    .optional()
    .meta({ title, description, examples: [['INCR visits', 'EXPIRE visits 60']] })
const channels = (title: string, description: string, example: string) =>
  z
    .union([z.string(), z.array(z.string()).min(1)])
    .optional()
    .meta({ title, description: `${description} Holds until the iteration ends.`, examples: [example] })

export const redisSchema = z
  .strictObject({
    ...endpointKeys(REDIS, 'The server, and the number of the database; `rediss://` for TLS.'),
    command: command.optional().meta({
      title: 'Command',
      description: 'As for redis-cli, or a list. A value of a template is one argument, whatever is in it.',
      examples: ['GET user:{{iteration}}', ['SET', 'greeting', 'hello, world']],
    }),
    pipeline: commands('Pipeline', 'Commands that are sent at once. The answer is the list of theirs.'),
    transaction: commands('Transaction', 'The same between MULTI and EXEC.'),
    subscribe: channels('Subscribe', 'Channels to listen to.', 'orders'),
    psubscribe: channels('Subscribe to patterns', 'Patterns of channels to listen to.', 'orders.*'),
    ssubscribe: channels('Subscribe to shard channels', 'Shard channels of one slot to listen to.', 'orders'),
    receive: z
      .int()
      .min(1)
      .max(MOST_MESSAGES)
      .optional()
      .meta({
        title: 'Receive',
        description: 'Waits for so many messages of what this step, or one before it, has subscribed to.',
        examples: [1],
      }),
    cluster: z.boolean().optional().meta({
      title: 'Cluster',
      description: 'The server is one of a cluster: each command goes to the one that has its key.',
      default: false,
    }),
    pool: z
      .union([z.int().min(1).max(10_000), z.literal('user')])
      .optional()
      .meta({
        title: 'Pool',
        description: 'Connections to each server that the steps of a load thread share; `user` for one of each user.',
        default: 1,
      }),
  })
  .meta({ title: 'Redis', description: 'Sends commands to Redis or Valkey, or listens to channels.' })

strayKeys.add(redisSchema, {
  name: 'redis',
  beside: ['extract', 'expect', 'measure', 'think'],
  synonyms: {
    ...wordsFor('cmd args call', 'command'),
    ...wordsFor('commands batch', 'pipeline'),
    ...wordsFor('multi tx', 'transaction'),
    ...wordsFor('host port address addr db database', 'url'),
    ...wordsFor('connections poolSize', 'pool'),
    ...wordsFor('user username password', 'auth: { basic: { username: default, password: env:NAME } }'),
    publish: 'command: PUBLISH channel message',
    get: 'command: GET key',
    set: 'command: SET key value',
  },
})

export type WrittenRedis = z.output<typeof redisSchema>
