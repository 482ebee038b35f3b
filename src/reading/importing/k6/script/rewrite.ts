/** The author's own code with the least change, and the files that run it. */

import type { AnyNode } from 'acorn'
import { isCredentialHeader, isSecretName } from '../../../../suite/notation/references.ts'
import type { ImportContext } from '../../common/importer.ts'
import type { Remarks } from '../../common/remarks.ts'
import { GIVEN, moduleOf, WHOLE } from '../code/modules.ts'
import { around, fileName, importsOf, isFunction, isRead, keyOf, placeOf, rootOf, type Source } from '../code/syntax.ts'
import { API_MODULE } from './api-module.ts'
import { Awaiting, type Edit } from './awaiting.ts'
import { DATA_MODULE } from './data-module.ts'
import { opened } from './opened.ts'
import { isOptional } from './optional.ts'

const AMBIENT = ['__ENV', '__VU', '__ITER', 'open']
/** Of answers. */
const LACKING = /^(html|submitForm|clickLink)$/
const LACKING_FIELDS = /^(proto|remote_ip|remote_port|tls_version|tls_cipher_suite|ocsp)$/
const LACKING_TIMES = /^(waiting|blocked|connecting|sending|receiving|tls_handshaking)$/
const LACKING_PARAMETERS = /^(jar|auth|compression)$/

export const stemOf = (path: string): string =>
  fileName(path)
    .replace(/\.\w+$/, '')
    .replace(/[^\w.-]+/g, '-')
    .replace(/^[.-]+/, '')
    .slice(0, 50) || 'k6'

export class Rewrite {
  readonly files = new Map<string, string>()
  /** The file that scenarios name. */
  readonly entry: string
  /** Variables of the environment that the code has no default for. */
  readonly env = new Set<string>()
  readonly metrics = new Map<string, string>()
  /** For the suite's reader. */
  readonly warnings = new Set<string>()
  readonly #context: ImportContext
  readonly #remarks: Remarks
  readonly #awaiting: Awaiting
  readonly #names = new Map<Source, string>()
  readonly #api: string
  readonly #told = new Set<string>()

  constructor(sources: readonly Source[], chores: readonly string[], context: ImportContext) {
    this.#context = context
    this.#remarks = context.remarks
    this.#awaiting = new Awaiting(sources)
    const stem = stemOf(sources[0]!.path)
    this.entry = `${stem}.vajra.js`
    this.#api = `${stem}.k6-api.js`
    for (const [index, source] of sources.entries()) {
      this.#names.set(source, index === 0 ? `${stem}.awaited.js` : `${stem}.${index}-${stemOf(source.path)}.js`)
    }
    const lines = [
      `import { adapted } from './${this.#api}'\n`,
      '// Loaded by the first iteration, so that __ENV is there outside of functions too.',
      `const test = () => import(${this.#linkTo(sources[0]!)})\n`,
      'export default adapted(test)',
      ...chores.map((name) => `export const ${name} = adapted(test, '${name}')`),
    ]
    this.files.set(this.entry, `${lines.join('\n')}\n`)
    for (const source of sources) this.files.set(this.#names.get(source)!, this.#rewritten(source))
    this.files.set(this.#api, API_MODULE + DATA_MODULE)
  }

  #linkTo(source: Source): string {
    return `'./${this.#names.get(source)}'`
  }

  #rewritten(source: Source): string {
    const edits = this.#awaiting.edits(source, (node) => {
      this.#remarks.leftOut(placeOf(node), 'a request or pause cannot be awaited there: move it into a plain function')
    })
    const reads = source.nodes.filter((node) => node.type === 'Identifier' && isRead(source, node))
    const declared = source.nodes.flatMap((node) =>
      'id' in node && node.id ? rootOf(node.id) : 'local' in node ? rootOf(node.local) : [],
    )
    const ambient = AMBIENT.filter((name) => !declared.includes(name) && reads.some((node) => rootOf(node) === name))
    if (edits.some(({ text }) => text === 'inTurn(')) ambient.push('inTurn')
    for (const node of reads.filter((one) => /^__(VU|ITER)$/.test(rootOf(one)!) && ambient.includes(rootOf(one)!))) {
      // Iterations run side by side, so that no variable could hold them.
      const parent = source.parents.get(node)
      const text = parent?.type === 'Property' && parent.shorthand ? `: ${rootOf(node)}()` : '()'
      edits.unshift({ start: node.end, end: node.end, text })
      if (!around(source, node).some(isFunction)) {
        this.warnings.add(
          `${placeOf(node)} reads ${rootOf(node)} once for all users of a thread: move that into a function`,
        )
      }
    }
    const imports = source.program.body.flatMap((node) => this.#import(source, node, reads))
    if (imports.some(({ text }) => text.includes(' = lacking('))) ambient.push('lacking')
    const usesOf = (name: string) => (declared.includes(name) ? [] : reads.filter((node) => rootOf(node) === name))
    const files = opened(source, usesOf('open'), this.#context)
    edits.push(...files.edits)
    this.#lacks(source, 'open()', files.others)
    this.#lacks(source, 'require()', usesOf('require'))
    for (const node of source.nodes) this.#notice(source, node)
    let [text, at] = ['', 0]
    for (const edit of [...imports, ...edits].sort((a, b) => a.start - b.start)) {
      text += source.text.slice(at, edit.start) + edit.text
      at = edit.end
    }
    text = files.imports + (text + source.text.slice(at)).replace(/^#!/, '//')
    // On the first line, so that all lines keep their numbers.
    return ambient.length === 0 ? text : `import { ${ambient.join(', ')} } from './${this.#api}'; ${text}`
  }

  #import(source: Source, node: AnyNode, reads: readonly AnyNode[]): Edit[] {
    if (!('source' in node) || node.source?.type !== 'Literal') return []
    const from = String(node.source.value)
    const own = source.own.get(from)
    if (own !== undefined) return [{ start: node.source.start, end: node.source.end, text: this.#linkTo(own) }]
    const module = moduleOf(from)
    // A URL may have a password, or a token in its query.
    const shown = from.replace(/\/\/[^/]*@/, '//').replace(/\?.*/s, '')
    const taken: string[] = []
    let lacking = ''
    for (const { local, name } of importsOf(node)) {
      const given =
        name === '*' || name === 'default'
          ? module && WHOLE[module]
          : GIVEN.get(module ?? '')?.find((one) => one === name)
      if (given !== undefined) taken.push(given === local ? local : `${given} as ${local}`)
      else {
        const what = module === undefined ? shown : `${name} of ${shown}`
        lacking += ` const ${local} = lacking(${JSON.stringify(what)});`
        this.#lacks(
          source,
          what,
          reads.filter((read) => rootOf(read) === local),
          node,
        )
      }
    }
    if (importsOf(node).length === 0 && (module === undefined || node.type !== 'ImportDeclaration'))
      this.#lacks(source, shown, [], node)
    const lines = '\n'.repeat(node.loc!.end.line - node.loc!.start.line)
    const text = (taken.length > 0 ? `import { ${taken.join(', ')} } from './${this.#api}';` : '') + lacking
    return [{ start: node.start, end: node.end, text: text.trim() + lines }]
  }

  #lacks(source: Source, what: string, uses: readonly AnyNode[], at = uses[0]): void {
    if (at === undefined) return
    const way = what.startsWith('open(')
      ? 'its file was not found, or its path is computed: write that out, and import again'
      : what.startsWith('.')
        ? 'the file cannot be read'
        : 'write that part anew, with a package or a module of Node.js'
    if (!this.#told.has(what)) this.#remarks.leftOut(placeOf(at), `${what} is not there: ${way}`)
    this.#told.add(what)
    const within = uses.map((use) => around(source, use).filter(isFunction))
    const isSummary = (one: AnyNode) => 'id' in one && one.id && rootOf(one.id) === 'handleSummary'
    const isLoaded = (one: AnyNode) => source.parents.get(one)?.type === 'NewExpression'
    if (within.some((functions) => functions.every(isLoaded))) {
      this.warnings.add(`FAILS AT ONCE as it is: ${what} is not there`)
    } else if (within.some((functions) => !functions.some(isSummary))) {
      this.warnings.add(`FAILS as it is, in each iteration that uses ${what}`)
    }
  }

  #notice(source: Source, node: AnyNode): void {
    const parent = source.parents.get(node)
    const key = keyOf(node) ?? ''
    if (node.type === 'NewExpression') {
      const kind = /^k6\/metrics (\w+)$/.exec(this.#awaiting.pathOf(source, node.callee) ?? '')?.[1]
      const [name] = node.arguments
      if (kind !== undefined && name?.type === 'Literal') this.metrics.set(String(name.value), kind)
    } else if (node.type === 'MemberExpression') {
      const module = this.#awaiting.pathOf(source, node.object) ?? ''
      if (key !== '' && GIVEN.get(module)?.includes(key) === false) this.#lacks(source, `${key} of ${module}`, [node])
      else if (LACKING.test(key) && parent?.type === 'CallExpression')
        this.#lacks(source, `${key}() of answers`, [node])
      else if (LACKING_FIELDS.test(key)) this.#lacks(source, `${key} of answers`, [], node)
      else if (LACKING_TIMES.test(key) && keyOf(node.object) === 'timings')
        this.#lacks(source, `timings.${key}`, [], node)
      if (node.object.type === 'Identifier' && node.object.name === '__ENV' && /^[a-z_]\w*$/i.test(key)) {
        const isOfK6 = (callee: AnyNode) => this.#awaiting.pathOf(source, callee)?.startsWith('k6') === true
        if (isOptional(source, node, isOfK6)) this.#told.add(`__ENV ${key}`)
        if (this.#told.has(`__ENV ${key}`)) this.env.delete(key)
        else this.env.add(key)
      }
    } else if (node.type === 'Property' && parent?.type === 'ObjectExpression') {
      const isLiteral = node.value.type === 'Literal' && typeof node.value.value === 'string'
      if (isLiteral && (isCredentialHeader(key) || isSecretName(key))) {
        this.warnings.add('the code seems to have a credential, which would travel with it: take that from __ENV')
      }
      if (key === 'cookies' && node.value.type === 'ObjectExpression') {
        this.warnings.add('`cookies` of a request go in place of those that answers have set; k6 sent both')
      }
      const call = source.parents.get(parent)
      if (
        LACKING_PARAMETERS.test(key) &&
        call?.type === 'CallExpression' &&
        this.#awaiting.pathOf(source, call.callee)?.startsWith('k6/http') &&
        call.arguments.at(-1) === parent
      ) {
        this.#lacks(source, `the parameter ${key}`, [], node)
      }
    } else if (node.type === 'VariableDeclaration' && node.kind !== 'const' && /Program|Export/.test(parent!.type)) {
      const names = node.declarations.map(({ id }) => rootOf(id))
      const changed = source.nodes.find((one) => {
        const target =
          one.type === 'AssignmentExpression' ? one.left : one.type === 'UpdateExpression' ? one.argument : undefined
        return target?.type === 'Identifier' && names.includes(target.name) && around(source, one).some(isFunction)
      })
      if (changed)
        this.warnings.add(
          `${placeOf(changed)} changes a variable that each user of k6 had for itself; here the users of a thread share it`,
        )
    }
  }
}
