/**
 * What an operation of each protocol costs, beside the tools that are known for it and are found on the PATH.
 *
 *     npm run bench:protocols -- [--only CASE,…] [--rounds 5] [--seconds 2] [--cli dist/bin/vajra.js] [--json] [--save]
 *
 * Servers run on one CPU, tools on another. Progress goes to stderr, the table to stdout; `--save` writes
 * bench/RESULTS-protocols.md. The exit code is 1 where an aim is missed or a run fails. bench/README.md has the method.
 */

import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { atExit } from '../examples/support/leave-nothing.ts'
import { EXIT, messageOf } from '../src/base/errors.ts'
import { type Bench, measureClosed } from './peers/measure.ts'
import type { Tool } from './peers/tool.ts'
import { killTools } from './peers/tool-process.ts'
import { isOnPath, versionOf } from './peers/tools/index.ts'
import { type Case, findCases, type Peer, type Server } from './protocols/case.ts'
import { ours } from './protocols/ours.ts'
import { compare, comparisonTable, keepsAim, type Sample } from './protocols/results.ts'
import { benchmark, publish, say } from './support/benchmark.ts'
import { makeCertificate, trusting } from './support/certificate.ts'
import { choose } from './support/choosing.ts'
import { describeMachine, loadNow, machineText } from './support/machine.ts'
import { choosePinning, joinTarget } from './support/pinning.ts'

const CONNECTIONS = 64
/**
 * V8 compiles what is done once a turn or once a second for as long: that is starting, and no cost of an operation. Tools
 * run for whole seconds, so nearly one is left after the span: a tool whose handshakes were slow does not end within it.
 */
const SETTLE_MS = 2100
const SOURCES = 'bin/vajra.ts'

/** A case whose server is up. */
interface Contest {
  readonly case: Case
  readonly server: Server
  readonly ours: Tool
  /** Those that are there. */
  readonly peers: readonly Peer[]
}

const isThere = ({ tool }: Peer): boolean => tool.binary === null || isOnPath(tool.binary)

/** What a case lacks, a line for each. */
function missingOf({ name, needs, peers }: Case): string[] {
  return [
    ...needs.filter((program) => !isOnPath(program)).map((program) => `${program}, for the server of \`${name}\``),
    ...peers.filter((peer) => !isThere(peer)).map(({ tool }) => `${tool.name}, for \`${name}\`: ${tool.source}`),
  ]
}

async function playRounds(
  contests: readonly Contest[],
  bench: Bench,
  rounds: number,
): Promise<{ readonly samples: readonly Sample[]; readonly failures: readonly string[] }> {
  const samples: Sample[] = []
  const failures: string[] = []
  for (let round = 1; round <= rounds; round++) {
    for (const contest of contests) {
      const tools = [contest.ours, ...contest.peers.map(({ tool }) => tool)]
      // Nobody is always first.
      for (const tool of round % 2 === 1 ? tools : tools.toReversed()) {
        const what = `round ${round} of ${rounds}, ${contest.case.name}, ${tool.name}`
        try {
          const { arrived, cpuMicros, othersPercent = null } = await measureClosed(bench, tool, contest.server)
          if (!(arrived > 0)) throw new Error('the server counted nothing')
          samples.push({ case: contest.case.name, tool: tool.name, round, arrived, cpuMicros, othersPercent })
          say(`${what}: ${Math.round(arrived)}/s, ${cpuMicros.toFixed(1)} µs of CPU each`)
        } catch (error) {
          failures.push(`${what}: ${messageOf(error)}`)
          say(failures.at(-1)!)
        }
      }
    }
  }
  return { samples, failures }
}

function listed(heading: string, lines: readonly string[]): string[] {
  return lines.length === 0 ? [] : [heading, lines.map((line) => `- ${line}`).join('\n')]
}

function count(flag: string, text: string): number {
  if (!(Number(text) > 0)) throw new Error(`--${flag} takes a number above 0`)
  return Number(text)
}

async function main(): Promise<number> {
  const { values } = parseArgs({
    options: {
      only: { type: 'string' },
      rounds: { type: 'string', default: '5' },
      seconds: { type: 'string', default: '2' },
      cli: { type: 'string', default: SOURCES },
      json: { type: 'boolean', default: false },
      save: { type: 'boolean', default: false },
    },
  })
  const [rounds, seconds] = [count('rounds', values.rounds), count('seconds', values.seconds)]
  const cases = choose(values.only, await findCases(), ({ name }) => name)
  const missing = cases.flatMap(missingOf)
  for (const line of missing) say(`not on the PATH: ${line}`)

  const loadBefore = loadNow()
  const folder = mkdtempSync(join(tmpdir(), 'vajra-protocols-'))
  const pinning = choosePinning()
  joinTarget(pinning)
  const contests: Contest[] = []
  atExit(() => {
    killTools()
    for (const { server } of contests) server.kill()
    rmSync(folder, { recursive: true, force: true, maxRetries: 5, retryDelay: 50 })
  })
  const certificate = makeCertificate(folder)
  for (const one of cases.filter(({ needs, peers }) => needs.every(isOnPath) && peers.some(isThere))) {
    const server = await one.start({
      folder: mkdtempSync(join(folder, 'server-')),
      inside: pinning.target,
      certificate,
    })
    contests.push({ case: one, server, ours: ours(resolve(values.cli), one), peers: one.peers.filter(isThere) })
  }
  if (contests.length === 0) throw new Error('no case has both its server and a peer')

  const bench = {
    folder,
    inside: pinning.generator,
    env: trusting(certificate),
    connections: CONNECTIONS,
    seconds,
    settleMs: SETTLE_MS,
  }
  const { samples, failures } = await playRounds(contests, bench, rounds)
  const comparisons = contests.flatMap(({ case: { name, title }, ours, peers }) => {
    const of = (tool: Tool) => samples.filter((sample) => sample.case === name && sample.tool === tool.name)
    return peers.flatMap(({ tool, aim }) => compare({ title, peer: tool.name, aim }, of(ours), of(tool)) ?? [])
  })
  const machine = describeMachine(loadBefore, values.cli === SOURCES ? 'the sources' : values.cli)
  const versions = new Set(contests.flatMap(({ peers }) => peers.map(({ tool }) => `${tool.name} ${versionOf(tool)}`)))
  const text = [
    comparisonTable(comparisons),
    ...listed(
      `CPU time for an operation, flat out; medians of ${rounds} rounds of ${seconds} s; ${pinning.text}.`,
      contests.map((contest) => `**${contest.case.title}.** ${contest.case.method}`),
    ),
    ...listed('Runs that failed:', failures),
    ...listed('Not found on the PATH:', missing),
    `${[...versions].join(', ')}.\n${machineText(machine)}`,
  ].join('\n\n')
  const page = {
    file: 'RESULTS-protocols.md',
    title: 'What an operation of each protocol costs, measured',
    command: `npm run bench:protocols -- --rounds ${rounds} --seconds ${seconds} --save`,
    told: 'how it is measured',
    anchor: '#protocols-npm-run-benchprotocols',
  }
  publish(page, { text, data: { samples, comparisons, machine } }, values)
  return failures.length === 0 && comparisons.every(keepsAim) ? EXIT.ok : EXIT.failure
}

await benchmark('protocols', main)
