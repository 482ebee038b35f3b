/** Commands of curl, as browsers copy them and as scripts and documents have them, as one journey. */

import { VajraError } from '../../../base/errors.ts'
import { LIMITS } from '../../../base/limits.ts'
import { BUILTIN_NAMES } from '../../../suite/answers/extractions.ts'
import type { Draft, ForeignFile, ImportContext, Importer, Written } from '../common/importer.ts'
import { firstLoad } from '../common/remarks.ts'
import { isSecret } from '../common/secrets.ts'
import { mark } from '../recorded/marks.ts'
import { envOf, METHODS, RequestWriter, ROOM, type Sent } from '../recorded/writer.ts'
import { optionsOf } from './options.ts'
import { codeOf, isDocument, plainOf } from './pasted.ts'
import { CurlRequest } from './request.ts'
import { Sessions } from './session.ts'
import { bashCommand, type Command, cmdCommand, type Lookup, matchAt } from './words.ts'

/** Behind a prompt, or where its output is kept. */
const CURL = /(?:[$%>] +|[A-Z]:\\[^>\n]{0,200}> ?)?(\w{1,64}="?\$\( ?)?(?:sudo |time )?curl(?:\.exe)?(?=\s)/y
const ASSIGNMENT = /(?:\$ )?(?:export |set |readonly |local )?([A-Za-z_]\w*)=/y
/** One value of JSON, as a text. */
const JQ = /\|\s*jq +(?:-r|--raw-output) +(['"]?)((?:\.[A-Za-z_]\w*|\.?\[\d+\])+)\1 *\)"?/y
const BUILTIN: ReadonlySet<string> = new Set(BUILTIN_NAMES)
/** In the name of a variable: not that of `KEYWORD` or `AUTHOR`. */
const SECRET_WORD = /secret|passw|token|cred|(key|pass|auth)(?![a-z])/i
/** What does nothing to requests. */
const IDLE = /(?:#|(?:```|~~~)|(?:rem|@?echo|printf|set -\w+)\b)[^\n|]*(?=\n|$)|#[^\n]*/iy

export const importer: Importer = {
  name: 'curl',
  title: 'curl commands',
  recognises(file) {
    const { name, text } = file
    const lines = plainOf(text.slice(0, 100_000))
      .split('\n')
      .map((line) => line.trim())
    const isCurl = (line: string) => matchAt(CURL, `${line} `, 0) !== null
    if (/\.(sh|bash|bat|cmd|curl|md)$/i.test(name) || text.startsWith('#!')) return lines.some(isCurl)
    if (isDocument(file) && file.data === undefined) return lines.some(isCurl)
    const first = lines.find(
      (line) => isCurl(line) || (line && !matchAt(IDLE, line, 0) && !matchAt(ASSIGNMENT, line, 0)),
    )
    return first !== undefined && isCurl(first)
  },
  read,
}

function read(file: ForeignFile, context: ImportContext): Draft {
  const script = new Script(file, context)
  const steps = script.steps()
  if (steps.length === 0) {
    const problems = context.remarks.leftOuts.slice(0, 10).map(({ place, text }) => ({ path: place, message: text }))
    throw new VajraError('SUITE_INVALID', 'there is no curl command that could be a step', {
      hint: 'begin a line with it, as curl https://shop.example/cart',
      problems,
    })
  }
  const scenario = { name: 'requests', load: firstLoad(context.remarks), steps }
  const urls = steps.map(({ http }) => String((http as Written).url))
  const target = urls.every((url) => url.startsWith('{{')) ? /^\{\{.*?\}\}/.exec(urls[0]!)?.[0] : undefined
  return { suite: { target, env: envOf(steps), scenarios: [scenario] }, files: script.writer.files }
}

class Script {
  readonly writer = new RequestWriter()
  readonly #text: string
  readonly #context: ImportContext
  readonly #isBatch: boolean
  readonly #steps: Written[] = []
  readonly #values = new Map<string, string>()
  readonly #origins = new Map<string, string>()
  readonly #sessions = new Sessions()
  #room = ROOM
  #line = 1
  #isInOther = false

  constructor(file: ForeignFile, context: ImportContext) {
    this.#text = codeOf(file)
    this.#context = context
    this.#isBatch = /\.(bat|cmd)$/i.test(file.name)
  }

  /** What the script itself sets is filled in, but for secrets. */
  readonly #lookup: Lookup = (name, otherwise) => {
    const value = this.#values.get(name) ?? otherwise
    if (value === mark(name)) return value
    const isHidden = (SECRET_WORD.test(name) && !/^https?:\/\/[^@?]*$/.test(value ?? '')) || isSecret(name, value ?? '')
    return value !== undefined && !isHidden ? value : mark(`env.${/^\d/.test(name) ? `ARGUMENT_${name}` : name}`)
  }

  steps(): Written[] {
    const text = this.#text
    for (let at = 0; at < text.length; ) {
      const end = Math.max(at + 1, this.#statement(at))
      for (; at < end; at++) if (text[at] === '\n') this.#line++
    }
    return this.#steps
  }

  /** @returns where the next begins */
  #statement(at: number): number {
    const text = this.#text
    const idle = matchAt(/[\s;&]+|\)"?/y, text, at) ?? matchAt(IDLE, text, at)
    if (idle) return at + idle[0].length
    const lineEnd = at + matchAt(/[^\n]*/y, text, at)![0].length
    const curl = matchAt(CURL, text, at)
    if (curl) {
      this.#isInOther = false
      const isCmd = this.#isBatch || /\s\^"|\^\s*$|^[A-Z]:\\|\s"\^[{[]|\s"[{[]+""\w/.test(text.slice(at, lineEnd))
      const command = (isCmd ? cmdCommand : bashCommand)(text, at + curl[0].length, this.#lookup)
      const before = this.#steps.length
      if (command === undefined) this.#leave('a command with a quote or a bracket that is not closed')
      else this.#command(command)
      const end = command?.end ?? lineEnd
      return curl[1] ? this.#kept(curl[1].split('=')[0]!, this.#steps.slice(before), end) : end
    }
    const assignment = matchAt(ASSIGNMENT, text, at)
    if (assignment && !text.slice(at, lineEnd).includes('$(')) {
      const command = (this.#isBatch ? cmdCommand : bashCommand)(text, at + assignment[0].length, this.#lookup)
      const [value = '', ...more] = command?.words ?? []
      if (command && more.length === 0 && value.length <= LIMITS.suiteBytes) {
        this.#values.set(assignment[1]!, value)
        return command.end
      }
    }
    if (assignment) this.#values.delete(assignment[1]!)
    const hasCurl = /\bcurl\s/.test(text.slice(at, lineEnd))
    if (hasCurl) this.#leave('curl within another command: put it on a line of its own')
    else if (!this.#isInOther)
      this.#leave('text or commands other than curl: pipes, loops and conditions are not followed')
    this.#isInOther = true
    return lineEnd
  }

  /** What the shell keeps of an answer. @returns where the next statement begins */
  #kept(name: string, [step, ...more]: readonly Written[], end: number): number {
    const [piped, , path] = matchAt(JQ, this.#text, end) ?? []
    this.#values.delete(name)
    if (piped === undefined || step === undefined || more.length > 0 || !/^[A-Za-z_]/.test(name) || BUILTIN.has(name)) {
      this.#leave('the shell keeps what it is answered: write `extract` for what later steps need of it')
      return end
    }
    step.extract = { [name]: `json:$${path!.replaceAll('.[', '[')}` }
    this.#values.set(name, mark(name))
    this.#context.remarks.carried()
    return end + piped.length
  }

  #leave(text: string): void {
    this.#context.remarks.leftOut(`line ${this.#line}`, text)
  }

  #command({ words, input, doubts: shellDoubts }: Command): void {
    const { remarks } = this.#context
    for (const options of optionsOf(words)) {
      const request = new CurlRequest(options, input, this.#context)
      const { sent, settings } = request.read()
      if (sent.length === 0) this.#leave('a command without a URL')
      for (const written of sent) {
        const { url, doubt } = this.#placed(written.url)
        const { sent: one, doubts: ofCookies } = this.#sessions.renewed({ ...written, url })
        const why = this.#whyNot(one)
        if (why !== undefined) {
          this.#leave(why)
          continue
        }
        const { http, doubts } = this.writer.write(one)
        this.#sessions.note(one, http)
        const step = { http: { ...http, ...structuredClone(settings) } }
        this.#room -= JSON.stringify(step).length
        this.#steps.push(step)
        const all = new Set([...doubt, ...shellDoubts, ...request.doubts, ...ofCookies, ...doubts])
        if (all.size > 0) remarks.look(step, [...all].join('; '))
        else remarks.carried()
      }
    }
  }

  /** Hosts are literal in a suite, so one with a variable or a placeholder in it becomes a variable as a whole. */
  #placed(url: string): { url: string; doubt: string[] } {
    const [, origin, rest] = /^(https?:\/\/[^/?@]*[<{\uFDD0][^/?@]*)([/?].*)?$/is.exec(url) ?? []
    if (origin === undefined) return { url, doubt: [] }
    const { size } = this.#origins
    const name = this.#origins.get(origin) ?? (size === 0 ? 'BASE_URL' : `BASE_URL_${size + 1}`)
    this.#origins.set(origin, name)
    const shown = origin.replaceAll(/\uFDD0env\.(\w+)\uFDD1/g, '$$$1').slice(0, 100)
    return { url: mark(`env.${name}`) + (rest ?? '/'), doubt: [`set ${name} to what ${shown} stands for`] }
  }

  #whyNot({ method, url }: Sent): string | undefined {
    if (this.#steps.length === LIMITS.steps || this.#room < 0) {
      return `a request beyond the ${LIMITS.steps} steps and 128 KiB that a journey may have: import the file in parts`
    }
    if (!METHODS.includes(method)) return 'a request with a method that suites do not have'
    const plain = url.replace(/^\uFDD0[^\uFDD1]*\uFDD1/, 'http://host').replaceAll(/\uFDD0[^\uFDD1]*\uFDD1/g, '1')
    const { protocol = '', hostname = '' } = URL.parse(plain) ?? {}
    const isAddress =
      /^https?:$/.test(protocol) &&
      /^[\w.:[\]-]+$/.test(hostname) &&
      !/\/\/[^/?]*[–—‘’“”]/.test(plain) &&
      url.length <= LIMITS.urlLength
    return isAddress ? undefined : 'a request whose URL is none of http or https: fill in its placeholders'
  }
}
