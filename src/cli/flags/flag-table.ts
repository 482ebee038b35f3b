/**
 * Every flag of every command. A name means the same wherever it is taken: its environment variable (`VAJRA_` and the
 * name in capitals) and its key in a configuration file are shared by all commands.
 */

import { LIMITS } from '../../base/limits.ts'
import { PACING_SETTINGS } from '../../base/pacing.ts'
import { REPORT_FORMATS } from '../../outputs/report-formats.ts'
import { ACCESS_FLAGS } from './access-flags.ts'
import { CODE_FLAGS } from './code-flags.ts'
import {
  choiceFlag,
  durationFlag,
  type Flag,
  listFlag,
  pathFlag,
  switchFlag,
  textFlag,
  valueFlag,
  wholeFlag,
} from './flag.ts'
import { NODE_FLAGS } from './node-flags.ts'
import { OUT_FLAG } from './out-flag.ts'
import { perScenario } from './per-scenario.ts'
import { RESULT_FLAGS } from './result-flags.ts'
import { asText, readHeader, readNodeUrl, readThreshold, readTrace, readUser, readVariable } from './values.ts'

export const FLAGS = Object.freeze({
  // For every command.
  config: pathFlag({
    describe: 'read settings from a YAML or JSON file whose keys are flag names',
    placeholder: 'FILE',
  }),

  // For commands that ask a node.
  node: listFlag(
    {
      describe: 'address of the node to ask; several, in order of preference, with commas',
      placeholder: 'URL',
      separator: ',',
      shownDefault: 'http://127.0.0.1:7070',
    },
    readNodeUrl,
  ),
  timeout: durationFlag({ describe: 'time an answer may take', shownDefault: '30s', most: LIMITS.durationMs }),
  json: switchFlag({ describe: 'print one JSON document' }),

  wait: durationFlag({
    describe: 'how long to wait for a mesh that is not up yet, or is full of runs',
    shownDefault: '0s',
    most: 86_400_000,
  }),

  // For commands that follow a run.
  follow: switchFlag({ describe: 'show live totals and end with the summary', short: 'f' }),
  out: OUT_FLAG,
  'summary-export': pathFlag({ describe: 'also write the report to FILE, as JSON', placeholder: 'FILE' }),
  quiet: switchFlag({ describe: 'show no progress', short: 'q' }),
  'no-thresholds': switchFlag({ describe: 'crossed thresholds do not change the exit code' }),
  baseline: textFlag({
    describe: 'what thresholds as p(95)<baseline+10% are held against: for run a JSON report, for submit a run',
    placeholder: 'FILE|RUN',
    shownDefault: "the suite's baseline",
  }),
  'no-preflight': switchFlag({ describe: 'start the run without checking targets, credentials and nodes first' }),
  yes: switchFlag({ describe: 'go on when pre-flight checks warn', short: 'y' }),
  format: choiceFlag({ describe: 'how to print the report', choices: REPORT_FORMATS, shownDefault: 'text' }),

  // For commands that fire.
  workers: wholeFlag({
    describe: 'threads that generate load',
    placeholder: 'N',
    least: 1,
    most: 256,
    shownDefault: 'one per CPU, less one; 16 at most',
  }),
  pacing: choiceFlag({
    describe: 'how to wait for the next request: spin just before it, by timers only, or as the machine has room for',
    choices: PACING_SETTINGS,
    shownDefault: 'auto',
  }),
  'allow-target': listFlag(
    {
      describe: 'fire only at these hosts (HOST, HOST:PORT, an origin or unix:/PATH)',
      placeholder: 'TARGET',
      separator: ',',
      shownDefault: 'any',
    },
    asText,
  ),
  'log-level': choiceFlag({
    describe: 'what goes to the log on stderr',
    choices: ['debug', 'info', 'warn', 'error', 'silent'],
  }),

  // For `import`.
  'own-host': listFlag(
    {
      describe: 'further hosts of a recording that are yours to load, beside the site of its pages',
      placeholder: 'HOST',
      separator: ',',
    },
    asText,
  ),

  // For commands that take a suite.
  env: listFlag(
    {
      describe: 'value of {{env.NAME}} in the suite, on all nodes; travels with the suite, so not for secrets',
      placeholder: 'NAME=VALUE',
      separator: '\n',
      short: 'e',
    },
    readVariable,
  ),
  target: textFlag({ describe: 'where relative URLs of the suite lead, in place of its target', placeholder: 'URL' }),

  // For those, and for `quick`.
  trace: valueFlag(
    { describe: 'send traceparent, and sample this part of the iterations: 1%, 100%; or off', placeholder: 'PART' },
    readTrace,
  ),
  rate: perScenario(textFlag({ describe: 'requests per second, or 30/m, 500/100ms', placeholder: 'RATE', short: 'r' })),
  duration: perScenario(
    textFlag({
      describe: 'how long to fire',
      placeholder: 'DURATION',
      short: 'd',
      shownDefault: '10s',
    }),
  ),
  users: perScenario(
    wholeFlag({
      describe: 'users that each wait for their answer, in place of a rate',
      placeholder: 'N',
      short: 'u',
      aliases: ['vus', 'connections', 'c'],
      least: 1,
      most: LIMITS.users,
    }),
  ),

  // For `quick`.
  requests: wholeFlag({
    describe: 'how many requests to send: at a rate, in a time, or by --users',
    placeholder: 'N',
    short: 'n',
    least: 1,
    most: 1e9,
  }),
  stages: listFlag(
    {
      describe: 'rates reached in steps, as 10s:100,30s:500,10s:0',
      placeholder: 'DURATION:RATE',
      separator: ',',
      short: 's',
      aliases: ['stage'],
    },
    asText,
  ),
  warmup: textFlag({ describe: 'fire this long before measuring', placeholder: 'DURATION' }),
  arrivals: choiceFlag({ describe: 'how requests are spaced', choices: ['even', 'poisson'], shownDefault: 'even' }),
  'think-time': textFlag({ describe: 'pause of a user after each answer', placeholder: 'DURATION' }),
  method: textFlag({
    describe: 'HTTP method',
    placeholder: 'METHOD',
    short: 'X',
    shownDefault: 'GET, or POST with a body',
  }),
  header: listFlag(
    {
      describe: 'header of each request; a credential as a reference, "authorization: env:NAME"',
      placeholder: '"NAME: VALUE"',
      separator: '\n',
      short: 'H',
    },
    readHeader,
  ),
  body: textFlag({
    describe: 'body of each request; @FILE sends what is in a file; also -d, where it is JSON, @FILE or has a =',
    placeholder: 'TEXT',
    short: 'b',
    aliases: ['data'],
  }),
  user: valueFlag(
    {
      describe: 'basic authentication, the password as a reference: ada:env:PASSWORD; also -u',
      placeholder: 'NAME:REFERENCE',
    },
    readUser,
  ),
  insecure: switchFlag({ describe: 'take any certificate of the servers', short: 'k' }),
  http2: switchFlag({ describe: 'speak HTTP/2: agreed on in TLS with https://, at once with http://' }),
  targets: pathFlag({
    describe:
      'file of requests to take in turns, as Vegeta reads it: METHOD URL, then headers and @FILE for a body; or JSON lines',
    placeholder: 'FILE',
  }),
  threshold: listFlag(
    {
      describe: 'what must hold, as "duration: p(95)<200ms" or "failed: rate<1%"',
      placeholder: '"METRIC: CONDITION"',
      separator: '\n',
    },
    readThreshold,
  ),

  // For `limit`.
  until: listFlag(
    {
      describe: 'what a rate must keep: p(95)<200ms, failed<1%, "duration{step:pay}: p(99)<1s"',
      placeholder: 'CONDITION',
      separator: /\n|,(?![^{]*\})/,
      shownDefault: "the suite's thresholds",
    },
    asText,
  ),
  most: textFlag({ describe: 'never fire more than this', placeholder: 'RATE' }),
  for: textFlag({
    describe: 'for how long the rate that is found must hold',
    placeholder: 'DURATION',
    shownDefault: '20s',
  }),
  precision: textFlag({ describe: 'how near to close in', placeholder: 'PERCENT', shownDefault: '2.5%' }),
  within: textFlag({ describe: 'how long the search may take', placeholder: 'DURATION', shownDefault: '10m' }),

  // For `scale`, `try` and `limit`.
  scenario: textFlag({
    describe: 'the scenario to change, to try, or to find the limit of',
    placeholder: 'NAME',
    shownDefault: 'the only one; of try: all',
  }),

  // For `validate`.
  preflight: switchFlag({ describe: 'also check targets, credentials and what the nodes have for their share' }),
  plot: switchFlag({ describe: 'draw the planned load over time; with --json, add its points' }),

  ...CODE_FLAGS,
  ...NODE_FLAGS,
  ...ACCESS_FLAGS,
  ...RESULT_FLAGS,

  // For `key`.
  stdout: switchFlag({ describe: 'print the key, write no file' }),
  force: switchFlag({ describe: 'replace a key that is there' }),
} as const satisfies Readonly<Record<string, Flag<unknown>>>)

export type FlagName = keyof typeof FLAGS

type ValueOf<F> = F extends Flag<infer T> ? T : never

/** The values of some flags, by flag name. */
export type Settings<N extends FlagName> = { readonly [K in N]: ValueOf<(typeof FLAGS)[K]> }

/** Flags every command takes. */
export const COMMON_FLAGS: readonly FlagName[] = ['config']

/** The environment variable of a flag. */
export function variableOf(name: string): string {
  return `VAJRA_${name.toUpperCase().replaceAll('-', '_')}`
}
