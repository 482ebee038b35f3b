/** One file: imported, and taken once by `vajra try`, which may fire at nothing but a server of its own. */

import { execFile } from 'node:child_process'
import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join, resolve } from 'node:path'
import type { TrialDocument } from '../../src/cli/commands/writing/try-here.ts'
import { readForeign, surroundingsOf } from '../../src/cli/suites/importing/foreign-files.ts'
import { importSuite } from '../../src/reading/importing/import-suite.ts'
import { mapOf } from '../../src/suite/notation/raw.ts'
import { harRecording } from './har-recording.ts'
import { openapiRecording } from './openapi-recording.ts'
import { notPlayed, type Outcome, outcomeOf } from './outcome.ts'
import { pointedAt } from './pointing.ts'
import { postmanRecording } from './postman-recording.ts'
import { NO_RECORDING, type ReadRecording } from './recording.ts'
import { startReplayServer } from './replay-server.ts'

const PATIENCE_MS = 60_000
const MOST_OUTPUT_BYTES = 256 * 1024 * 1024

const RECORDINGS: Readonly<Record<string, ReadRecording>> = {
  har: harRecording,
  openapi: openapiRecording,
  postman: postmanRecording,
}

/** @param cli the program that takes it */
export async function play(path: string, cli: string): Promise<Outcome> {
  const folder = mkdtempSync(join(tmpdir(), 'vajra-imports-'))
  const file = readForeign(path)
  const imported = importSuite(file, surroundingsOf(file, folder))
  const server = await startReplayServer(RECORDINGS[imported.format]?.(mapOf(file.data)) ?? NO_RECORDING)
  try {
    const { suite, files, env } = pointedAt(server.origin, imported, (named) => existsSync(resolve(folder, named)))
    for (const [name, content] of [...files, ['played.json', suite] as const]) {
      mkdirSync(dirname(join(folder, name)), { recursive: true })
      writeFileSync(join(folder, name), content)
    }
    const tried = await tryOut([cli, 'try', 'played.json', '--json', '--allow-target', server.origin], folder, env)
    return typeof tried === 'string' ? notPlayed(tried) : outcomeOf(tried.steps, server)
  } finally {
    server.close()
    rmSync(folder, { recursive: true })
  }
}

/** @param env is all that it gets: a file may name any variable @returns what was tried, or why nothing was */
function tryOut(command: string[], cwd: string, env: NodeJS.ProcessEnv): Promise<TrialDocument | string> {
  const options = { cwd, env, timeout: PATIENCE_MS, killSignal: 'SIGKILL', maxBuffer: MOST_OUTPUT_BYTES } as const
  return new Promise((done) => {
    execFile(process.execPath, command, options, (error, stdout, stderr) => {
      if (error?.killed) return done(`it was not over in ${PATIENCE_MS / 1000} s`)
      const document = stdout.startsWith('{') ? JSON.parse(stdout) : {}
      done('steps' in document ? document : (stderr || stdout).replace(/\s+/g, ' ').trim())
    })
  })
}
