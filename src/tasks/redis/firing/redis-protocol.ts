/** Redis, as steps fire it and pre-flight looks at it. */

import { Failure } from '../../common/firing/protocol/failures.ts'
import type { Protocol } from '../../common/firing/protocol/protocol.ts'
import { success } from '../../sdk-task.ts'
import type { RedisParameters } from '../language/redis-parameters.ts'
import { RedisStep, textOf } from './redis-step.ts'

export const protocol: Protocol<RedisParameters> = {
  create: (parameters, context) => new RedisStep(parameters, context),
  async probe(parameters, context) {
    const step = new RedisStep(parameters, context)
    await step.setup()
    const connection = await step.servers.first.shared(0)
    // Not every user may ask.
    const info = String(await connection.ask('info', 'server').catch(() => ''))
    const [, version] = /^(?:valkey|redis)_version:([\d.]+)/m.exec(info) ?? []
    const said = version === undefined ? 'takes commands' : `takes commands (version ${version})`
    if (parameters.cluster) {
      await step.servers.known()
      return success(`${said}, in a cluster of ${step.servers.count} primaries`)
    }
    if (/_mode:cluster/.test(info) && parameters.form !== null) throw new Failure('redis_moved', 'REDIS_CLUSTER')
    return success(said)
  },
  shown({ url, form, commands, subscribe, receive }) {
    const all = subscribe === undefined ? commands : [[subscribe.by, ...subscribe.names]]
    const quoted = (word: string): string => (/^[^\s"']+$/.test(word) ? word : JSON.stringify(word))
    const lines = all.map(([name, ...args]) => [name!.toUpperCase(), ...args.map(textOf).map(quoted)].join(' '))
    const method = form ?? (receive > 0 ? `receive ${receive}` : 'subscribe')
    return { method, url, headers: [], body: lines.length === 0 ? null : Buffer.from(lines.join('\n')) }
  },
}
