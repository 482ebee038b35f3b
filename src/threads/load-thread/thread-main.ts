/** Entry of a load thread. Everything it does is asked for by messages; see `messages.ts`. */

import { parentPort, workerData } from 'node:worker_threads'
import { monotonicAwake, monotonicNow } from '../../system/monotonic.ts'
import { GuardCells } from '../between/guard-cells.ts'
import type { FromGuard, PreparedRun, ThreadData, ToGuard, ToThread } from '../between/messages.ts'
import { PacingCell } from '../between/pacing-cell.ts'
import { TickerAlarm, TimerAlarm } from './arrivals/alarm.ts'
import { Pacer } from './arrivals/pacer.ts'
import { boundedLog } from './bounded-log.ts'
import type { TaskModule } from './iterations/task-port.ts'
import { ThreadMeter, type ThreadTimes } from './iterations/thread-meter.ts'
import { needsWork } from './needs-work.ts'
import type { WorkOf } from './run-scenarios.ts'
import { ThreadRuns } from './thread-runs.ts'
import { withoutSpinning } from './without-spinning.ts'

async function main(): Promise<void> {
  const port = parentPort
  if (port === null) throw new Error('thread-main runs as a worker thread only')
  const { index, tasksUrl, ticker, pacing, guard: guarded } = workerData as ThreadData
  // Nothing is transferred: once one buffer is detached, V8 compiles the thread anew, with a check at every typed array.
  const post = (message: FromGuard['guarded']): void =>
    port.postMessage(guarded === undefined ? message : { guarded: message })
  const tasks = (await import(tasksUrl)) as TaskModule
  const cell = new PacingCell(pacing)
  const mode = () => cell.mode
  const meter = new ThreadMeter({ clock: monotonicNow, times: threadTimes, mode })
  const alarm = (onRing: () => void) => new TickerAlarm(ticker, index, monotonicNow, onRing)
  const timer = (onRing: () => void) => new TimerAlarm(monotonicNow, onRing)
  const pacer: Pacer = new Pacer({
    clock: monotonicNow,
    ...(guarded === undefined ? { mode, alarm, timer } : withoutSpinning({ mode, alarm, timer })),
    yield: setImmediate,
    turn: (now) => runs.turn(monotonicAwake(now)),
    onIdleTurn: (ms) => meter.turned(ms),
  })
  const log = boundedLog(monotonicNow, post)
  const cells = guarded && new GuardCells(guarded.cells)
  const pulse = cells && new (await import('./guarding/pulse.ts')).Pulse(cells, monotonicNow)
  const runs = new ThreadRuns(
    {
      ...{
        index: guarded?.worker ?? index,
        tasks,
        clock: pulse?.now ?? monotonicNow,
        meter,
        log,
        loadWork,
        guard: cells,
      },
      wakeBy: (at, now) => pacer.wakeBy(at, now),
    },
    post,
  )
  const guard = pulse && new (await import('./guarding/guard.ts')).Guard({ ...guarded, pulse, post, log, runs })
  port.on('message', (message: ToThread | ToGuard) => {
    if (message.type === 'collect' || message.type === 'exit') return guard?.receive(message)
    cells?.read()
    if (message.type === 'close') void runs.close().finally(() => (guard === undefined ? port.close() : guard.exit()))
    else runs.receive(message)
  })
}

/** JSONPath, patterns and all that uses them are more than the rest of a thread together: plain requests need none. */
function loadWork({ suite }: PreparedRun, indexes?: readonly number[]): undefined | Promise<WorkOf> {
  const own = { ...suite, scenarios: indexes?.map((index) => suite.scenarios[index]!) ?? suite.scenarios }
  return needsWork(own) ? import('./iterations/scenario-work.ts').then(({ workOf }) => workOf) : undefined
}

function threadTimes(): ThreadTimes {
  const { user, system } = process.threadCpuUsage()
  return { activeMs: performance.eventLoopUtilization().active, cpuMs: (user + system) / 1000 }
}

await main()
