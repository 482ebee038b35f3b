/** The commands, in the order of the help text. Each is loaded only when it is used. */

import type { Command, Commands } from './commands/command.ts'

export const COMMANDS: Commands = new Map<string, () => Promise<Command>>([
  ['run', async () => (await import('./commands/run.ts')).run],
  ['quick', async () => (await import('./commands/quick.ts')).quick],
  ['limit', async () => (await import('./commands/limit.ts')).limit],
  ['node', async () => (await import('./commands/node.ts')).node],
  ['submit', async () => (await import('./commands/submit.ts')).submit],
  ['status', async () => (await import('./commands/status.ts')).status],
  ['nodes', async () => (await import('./commands/nodes.ts')).nodes],
  ['runs', async () => (await import('./commands/results/runs.ts')).runs],
  ['tasks', async () => (await import('./commands/tasks/tasks.ts')).tasks],
  ['watch', async () => (await import('./commands/watch.ts')).watch],
  ['stop', async () => (await import('./commands/stop.ts')).stop],
  ['scale', async () => (await import('./commands/scale.ts')).scale],
  ['report', async () => (await import('./commands/report.ts')).report],
  ['baseline', async () => (await import('./commands/results/baseline.ts')).baseline],
  ['note', async () => (await import('./commands/results/note.ts')).note],
  ['compare', async () => (await import('./commands/results/compare.ts')).compare],
  ['pin', async () => (await import('./commands/results/pin.ts')).pin],
  ['unpin', async () => (await import('./commands/results/unpin.ts')).unpin],
  ['delete', async () => (await import('./commands/results/delete.ts')).deleteCommand],
  ['collect', async () => (await import('./commands/results/collect.ts')).collect],
  ['import', async () => (await import('./commands/writing/import.ts')).importCommand],
  ['validate', async () => (await import('./commands/writing/validate.ts')).validate],
  ['try', async () => (await import('./commands/writing/try.ts')).tryCommand],
  ['mcp', async () => (await import('./commands/mcp/mcp.ts')).mcp],
  ['completion', async () => (await import('./commands/completing/completion.ts')).completion],
  ['key', async () => (await import('./commands/key.ts')).key],
  ['access', async () => (await import('./commands/access/access.ts')).access],
  ['login', async () => (await import('./commands/access/login.ts')).login],
  ['logout', async () => (await import('./commands/access/logout.ts')).logout],
  ['whoami', async () => (await import('./commands/access/whoami.ts')).whoami],
])

/** All commands, loaded. */
export function allCommands(): Promise<readonly Command[]> {
  return Promise.all([...COMMANDS.values()].map((load) => load()))
}
