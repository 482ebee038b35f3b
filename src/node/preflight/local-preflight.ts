/** The checks of one node: whether it could fire its share of a suite. */

import type { Problem } from '../../base/errors.ts'
import type { LocalFinding } from '../../base/finding.ts'
import type { AttachedFiles } from '../../suite/contents/file-spec.ts'
import type { Suite } from '../../suite/contents/spec.ts'
import { variableHint } from '../../suite/notation/references.ts'
import { formatPath } from '../../suite/notation/show.ts'
import { firedTasks } from '../../suite/steps/fired-tasks.ts'
import { Deadline, processNow } from '../../system/deadline.ts'
import { builtinLanguageOf } from '../../tasks/built-in/language-of.ts'
import { builtinPreflights } from '../../tasks/built-in/preflights.ts'
import type { Plugin } from '../../tasks/plugin.ts'
import type { ProbeJob, ProbeResult } from '../../threads/side-threads/probe-messages.ts'
import { originsOf, refusedTargets } from '../firing/allow-target.ts'
import { nodeFileOf } from '../firing/data-tables.ts'
import { probePlugins } from '../plugins/probe-plugins.ts'
import { judgeLoad } from './judge-load.ts'
import { judgeNode, type NodeResources } from './judge-node.ts'
import { planLooks } from './look-plan.ts'
import { nodeLoad, type Share } from './node-load.ts'
import { ownPartOf } from './placement.ts'

export interface LocalPreflightOptions {
  readonly suite: Suite
  /** Name of the node. */
  readonly node: string
  readonly allowTarget: readonly string[]
  /** Files that travel with the suite and are needed to connect; see {@link connectingFiles}. */
  readonly attachments?: AttachedFiles
  readonly plugins?: readonly Plugin[]
  /** Nothing is looked at for scenarios that need more than these. */
  readonly abilities?: readonly string[]
  readonly share: Share
  /** Nodes that check at the same time. */
  readonly nodes: number
  readonly budgetMs: number
  /** Wall-clock time, in milliseconds since 1970. */
  readonly now: number
  readonly resources: () => NodeResources
  /** Environment variables of this node. */
  readonly environment: Readonly<Record<string, string | undefined>>
  readonly probe: (job: ProbeJob) => Promise<ProbeResult | { readonly problem: string }>
}

/** A few answers say more than one; of many nodes each sends one, so that the target does not take them for load. */
const REPEATS = 3
const FEW_NODES = 10

/** Of the files that travel with a suite, those that are needed to connect to its targets. */
export function connectingFiles(suite: Suite, files: AttachedFiles = new Map()): AttachedFiles {
  const names = firedTasks(suite).flatMap(({ task }) => {
    return builtinLanguageOf(task)?.connectingFilesOf?.(task.parameters) ?? []
  })
  return new Map([...files].filter(([name]) => names.includes(name)))
}

/** Never rejects. */
export async function localPreflight(options: LocalPreflightOptions): Promise<readonly LocalFinding[]> {
  const { suite, node, allowTarget, share, nodes, budgetMs, now, plugins = [] } = options
  const own = ownPartOf(suite, options.abilities)
  const refused = refusedTargets(suite, allowTarget)
  const { targets, leftOut, credentials } = planLooks(own, refused)
  const resources = options.resources()
  const endsAt = processNow() + budgetMs
  const [result, data, ofPlugins] = await Promise.all([
    options.probe({
      node,
      targets,
      credentials,
      attachments: options.attachments,
      allowTargets: allowTarget,
      repeats: nodes <= FEW_NODES ? REPEATS : 1,
      endsAt,
    }),
    lookAtData(suite, new Deadline(endsAt)),
    probePlugins({ suite: own, plugins, node, allowTarget, refused, endsAt }),
  ])
  const findings: LocalFinding[] = [...judgeAllowed(suite, allowTarget, refused), ...data, ...ofPlugins]
  if ('problem' in result) {
    const hint = 'try again, and see the log of this node'
    return [...findings, { check: 'node', level: 'WARN', seen: result.problem, hint }]
  }
  const load = nodeLoad(suite, share, result.targets)
  return [
    ...findings,
    ...judgeTasks(own, [...result.taskTypes, ...plugins.map(({ name }) => name)]),
    ...(load.scenarios.length === 0 ? [] : judgeVariables(suite, options.environment)),
    ...judgeCredentials(result),
    ...targets.flatMap(({ type }, index) =>
      builtinPreflights.get(type)!.judge(result.targets[index]!, {
        now,
        durationMs: suite.durationMs,
        environment: options.environment,
      }),
    ),
    ...judgeLeftOut(leftOut),
    ...judgeLoad(suite, load),
    ...judgeNode(resources, load, result.targets),
  ]
}

/** Data files that lie on every node: whether they are on this one, and the same. The others are brought by the run. */
async function lookAtData({ data = [] }: Suite, deadline: Deadline): Promise<LocalFinding[]> {
  const findings: LocalFinding[] = []
  const here = data.filter(({ onNodes }) => onNodes)
  for (const source of here) {
    const { content, file } = source
    if (content === null) continue
    const path = formatPath(source.path)
    const found = await deadline.within<Uint8Array | Problem | 'late'>(
      nodeFileOf(source, content),
      deadline.leftMs,
      () => 'late',
    )
    if (found === 'late') {
      const hint = 'check the disk, or the network, that the file is on'
      findings.push({ check: 'data', level: 'WARN', path, seen: `${file} could not be read in time`, hint })
    } else if (!(found instanceof Uint8Array)) {
      findings.push({ check: 'data', level: 'FAIL', path, seen: found.message, hint: found.hint })
    }
  }
  if (findings.length > 0 || here.length === 0) return findings
  const seen = 'the data files that lie on the nodes are the same here as on the node that the suite was given to'
  return [{ check: 'data', level: 'PASS', seen }]
}

function judgeAllowed(suite: Suite, allowTarget: readonly string[], refused: readonly string[]): LocalFinding[] {
  if (allowTarget.length === 0) return []
  if (refused.length === 0)
    return [{ check: 'allow-target', level: 'PASS', seen: 'this node may fire at every target' }]
  return refused.map((origin) => {
    const fired = firedTasks(suite).find(({ task }) => originsOf(task)[0] === origin)
    return {
      check: 'allow-target',
      level: 'FAIL',
      ...(fired === undefined ? {} : { path: fired.path }),
      seen: `this node may not fire at ${origin}`,
      hint: 'start it with this target in --allow-target too, or change the suite',
    }
  })
}

function judgeTasks(suite: Suite, known: readonly string[]): LocalFinding[] {
  const missing = firedTasks(suite).filter(({ task }) => !known.includes(task.type))
  const isWhole = suite.scenarios.every(({ steps }) => steps.length > 0)
  if (missing.length === 0 && isWhole)
    return [{ check: 'tasks', level: 'PASS', seen: 'every task of the suite is there' }]
  return missing.map(({ path, task }) => ({
    check: 'tasks',
    level: 'FAIL',
    path,
    seen: `there is no task ${task.type} on this node`,
    hint: 'run the same version of vajra, with the same tasks, on every node',
  }))
}

/** What templates name of the environment of every node. */
function judgeVariables({ env = [] }: Suite, environment: LocalPreflightOptions['environment']): LocalFinding[] {
  if (env.length === 0) return []
  const missing = env.filter((name) => environment[name] === undefined)
  if (missing.length === 0) return [{ check: 'environment', level: 'PASS', seen: 'every variable of `env` is set' }]
  return missing.map((name) => ({
    check: 'environment',
    level: 'FAIL',
    path: 'env',
    seen: `the environment variable ${name} is not set on this node`,
    hint: variableHint([name]),
  }))
}

function judgeCredentials({ credentials }: ProbeResult): LocalFinding[] {
  const bad = credentials.flatMap(({ path, problem }): LocalFinding[] =>
    problem === null
      ? []
      : [
          {
            check: 'credentials',
            level: 'FAIL',
            path,
            seen: problem.message,
            hint: problem.hint ?? 'check the credentials, and what their references lead to on this node',
          },
        ],
  )
  if (bad.length > 0 || credentials.length === 0) return bad
  const seen =
    credentials.length === 1 ? 'the credentials are there' : `the credentials of ${credentials.length} tasks are there`
  return [{ check: 'credentials', level: 'PASS', seen }]
}

function judgeLeftOut(count: number): LocalFinding[] {
  if (count === 0) return []
  const seen = `${count} more ${count === 1 ? 'target was' : 'targets were'} not looked at`
  return [{ check: 'answer', level: 'WARN', seen, hint: 'split the suite, or look at them by hand' }]
}
