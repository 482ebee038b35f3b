/** Before a run: whether parameters fit their task, and what its probe says of the target. */

import { messageOf, VajraError } from '../../../base/errors.ts'
import type { LocalFinding } from '../../../base/finding.ts'
import { Keeper } from '../../../credentials/keeper.ts'
import { fixedValues } from '../../../suite/templates/values.ts'
import { Deadline } from '../../../system/deadline.ts'
import { endingOf } from '../../common/firing/ending.ts'
import { Surroundings } from '../../common/firing/surroundings.ts'
import type { TaskContext } from '../../sdk.ts'
import { blanked } from '../firing/guarded-instance.ts'
import { type LoadedTask, loadTask } from '../firing/loaded-task.ts'
import { secretsOf } from '../firing/secrets.ts'
import { StepParameters, VaryingParameter, watchedParameters } from '../firing/step-parameters.ts'
import { readThrown, thrownText } from '../firing/thrown-text.ts'
import type { PluginLook } from '../language/plugin-jobs.ts'

/** Of the time there is, this much is for telling what was seen, in milliseconds. */
const TELL_MS = 200
/** Characters of what a task says. */
const LONGEST = 300
const HINT = 'check the parameters, and that the target can be reached from this node'

type Seen = Omit<LocalFinding, 'check' | 'path'>

/** Never rejects. */
export async function lookWithPlugin({ plugin, uses, suite, node, endsAt }: PluginLook): Promise<LocalFinding[]> {
  const deadline = new Deadline(endsAt - TELL_MS)
  const keeper = new Keeper(() => {}, Math.ceil(deadline.leftMs))
  const own = Object.entries(process.env).filter(([name]) => suite.env?.includes(name))
  const env = { ...(Object.fromEntries(own) as Record<string, string>), ...suite.environment }
  const values = fixedValues({ node, env, variables: suite.variables ?? {} })
  const late = (): Seen => ({ level: 'WARN', seen: `${plugin.name}: its probe has not answered in time`, hint: HINT })
  const surroundings = new Surroundings(plugin.name)
  const looks = uses.map(async ({ path, parameters: written, isProbed }): Promise<LocalFinding[]> => {
    try {
      const task = await loadTask(plugin)
      const parameters = new StepParameters(task, written, values)
      if (!isProbed || task.definition.probe === undefined) return []
      // The check of credentials tells of those that are not there.
      const secrets = await secretsOf(written, keeper).catch(() => undefined)
      if (secrets === undefined) return []
      const context = {
        node,
        worker: 0,
        secrets,
        log: () => {},
        signal: new AbortController().signal,
        ...surroundings.offers(),
      }
      const redact = (text: string) => blanked(text, parameters.fixed, { credentials: keeper })
      return [
        {
          check: 'answer',
          path,
          ...(await deadline.within(probe(task, parameters, context, redact), deadline.leftMs, late)),
        },
      ]
    } catch (thrown) {
      const hint = thrown instanceof VajraError ? thrown.hint : HINT
      return [
        { check: 'tasks', level: 'FAIL', path, seen: `${plugin.name}: ${keeper.redact(messageOf(thrown))}`, hint },
      ]
    }
  })
  const findings = (await Promise.all(looks)).flat()
  keeper.close()
  surroundings.leave().catch(() => {})
  return findings.map((finding) => ({ ...finding, seen: finding.seen.slice(0, LONGEST) }))
}

async function probe(
  { definition, plugin: { name, url } }: LoadedTask,
  { fixed, varying }: StepParameters,
  context: TaskContext,
  redact: (text: string) => string,
): Promise<Seen> {
  let unknown: string | undefined
  const parameters = watchedParameters(fixed, varying.keys(), (key) => {
    unknown = key
    throw new VaryingParameter(key)
  })
  let seen: string
  try {
    const { outcome, data } = endingOf(await definition.probe?.(parameters, context), `${name}: `, redact)
    if (outcome.cause === null)
      return { level: 'PASS', seen: `${name}: ${typeof data === 'string' ? redact(data) : 'its probe has passed'}` }
    seen = outcome.cause
  } catch (thrown) {
    seen = `${name}: ${thrownText(readThrown(thrown, url, redact))}`
  }
  if (unknown === undefined) return { level: 'FAIL', seen, hint: HINT }
  return {
    level: 'NOTE',
    seen: `${name}: not probed, as ${unknown} differs by iteration`,
    hint: '`vajra try` takes one iteration',
  }
}
