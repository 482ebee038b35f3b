/** Real servers of the tests' own: each in a temporary folder, on free ports of the loopback interface. */

import { type ChildProcess, execFileSync, type SpawnOptions, spawn } from 'node:child_process'
import { once } from 'node:events'
import { chmodSync, existsSync, globSync, mkdirSync, mkdtempSync, openSync, readFileSync, rmSync } from 'node:fs'
import { type AddressInfo, connect, createServer } from 'node:net'
import { homedir, tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'

/** Where servers are kept that have to be built or fetched. */
export const TOOLS = join(process.env.XDG_CACHE_HOME ?? join(homedir(), '.cache'), 'vajra-protocol-tools')

/** For servers that do not run as root. */
export const NOBODY = process.getuid?.() === 0 ? { uid: 65_534, gid: 65_534 } : undefined

export function findProgram(program: string): string | undefined {
  const folders = [...(process.env.PATH ?? '').split(delimiter), ...globSync('/usr/lib/postgresql/*/bin'), '/usr/sbin']
  return folders.map((folder) => join(folder, program)).find(existsSync)
}

/** In a `before`: skips the tests, and says why, where a program is missing. */
export function needs(context: Mocha.Context, ...programs: readonly string[]): void {
  const missing = programs.filter((program) => findProgram(program) === undefined)
  if (missing.length === 0) return
  console.log(`      skipped, for there is no ${missing.join(', ')}`)
  context.skip()
}

export async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1')
  await once(server, 'listening')
  const { port } = server.address() as AddressInfo
  await once(server.close(), 'close')
  return port
}

/** Builds a folder with `go.mod`, `go.sum` and `main.go`; Go's own cache makes that quick the second time. @returns the program */
export function goProgram(name: string, folder: string): string {
  mkdirSync(TOOLS, { recursive: true })
  const program = join(TOOLS, name)
  execFileSync('go', ['build', '-buildvcs=false', '-o', program, '.'], { cwd: folder, stdio: 'pipe' })
  return program
}

async function takesConnections(port: number): Promise<boolean> {
  const socket = connect(port, '127.0.0.1')
  try {
    await once(socket, 'connect')
    return true
  } catch {
    return false
  } finally {
    socket.destroy()
  }
}

/** A folder, and the processes that were started in it. */
export class Servers {
  readonly folder = mkdtempSync(join(tmpdir(), 'vajra-servers-'))
  readonly #running = new Set<ChildProcess>()
  readonly #atExit = (): void => {
    for (const child of this.#running) child.kill('SIGTERM')
  }

  constructor() {
    chmodSync(this.folder, 0o755)
    process.on('exit', this.#atExit)
  }

  /** Starts a server that stays in the foreground, and waits until its port takes connections. It writes to `PORT.log`. */
  async start(
    program: string,
    args: readonly string[],
    port: number,
    options: SpawnOptions = {},
  ): Promise<ChildProcess> {
    const path = join(this.folder, `${port}.log`)
    const log = openSync(path, 'a')
    const child = spawn(findProgram(program) ?? program, args, {
      cwd: this.folder,
      stdio: ['ignore', log, log],
      ...options,
    })
    this.#running.add(child)
    child.once('exit', () => this.#running.delete(child))
    for (const endsAt = Date.now() + 90_000; !(await takesConnections(port)); await sleep(50)) {
      if (!this.#running.has(child) || Date.now() > endsAt) {
        throw new Error(`${program} has not started: ${readFileSync(path, 'utf8').slice(-2000)}`)
      }
    }
    return child
  }

  async stop(child: ChildProcess, signal: NodeJS.Signals = 'SIGTERM'): Promise<void> {
    if (!this.#running.has(child)) return
    const ended = once(child, 'exit')
    const impatient = setTimeout(() => child.kill('SIGKILL'), 5000)
    child.kill(signal)
    await ended
    clearTimeout(impatient)
  }

  /** A self-signed certificate for `localhost` and 127.0.0.1, which is its own authority. @returns paths */
  certificate(name: string, subject = 'localhost'): { readonly cert: string; readonly key: string } {
    const [cert, key] = [join(this.folder, `${name}.pem`), join(this.folder, `${name}.key`)]
    const words =
      'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -addext subjectAltName=DNS:localhost,IP:127.0.0.1'
    execFileSync('openssl', [...words.split(' '), '-subj', `/CN=${subject}`, '-keyout', key, '-out', cert], {
      stdio: 'pipe',
    })
    return { cert, key }
  }

  async close(): Promise<void> {
    await Promise.all([...this.#running].map((child) => this.stop(child)))
    process.off('exit', this.#atExit)
    rmSync(this.folder, { recursive: true, force: true })
  }
}
