/** A test plan as JMeter shows it: a tree of elements. In its XML, an element's children are in the `hashTree` behind it. */

import { Parser } from 'htmlparser2'
import { VajraError } from '../../../../base/errors.ts'

export interface Tag {
  readonly tag: string
  readonly attributes: Readonly<Record<string, string | undefined>>
  readonly line: number
  readonly inner: Tag[]
  text: string
}

export interface Element extends Tag {
  /** Its class, without the package. */
  readonly kind: string
  readonly name: string
  readonly isEnabled: boolean
  /** Those that are enabled. */
  readonly children: readonly Element[]
  /** With those that are not: a module controller may name them. */
  readonly all: readonly Element[]
}

const DEEPEST = 64

export function refusal(message: string, hint: string, line = 1): VajraError {
  return new VajraError('SUITE_INVALID', 'the JMeter test plan cannot be imported', {
    problems: [{ path: `line ${line}`, message, hint, line }],
  })
}

export function readPlan(text: string): Element {
  const root = readTags(text).inner.find(({ tag }) => tag === 'jmeterTestPlan')
  const plan = elementsOf(root?.inner.find(({ tag }) => tag === 'hashTree')).find(({ kind }) => kind === 'TestPlan')
  if (plan === undefined) throw refusal('there is no TestPlan in it', 'save the whole plan in JMeter, not a selection')
  return plan
}

function readTags(text: string): Tag {
  const open: Tag[] = [{ tag: '', attributes: {}, line: 1, inner: [], text: '' }]
  let line = 1
  let counted = 0
  const parser = new Parser(
    {
      onopentag(tag, attributes) {
        for (; counted < parser.startIndex; counted++) if (text[counted] === '\n') line++
        if (open.length > DEEPEST) throw refusal(`it is more than ${DEEPEST} tags deep`, 'nest fewer controllers', line)
        const opened = { tag, attributes, line, inner: [], text: '' }
        open.at(-1)!.inner.push(opened)
        open.push(opened)
      },
      ontext(part) {
        open.at(-1)!.text += part
      },
      onclosetag(tag, isImplied) {
        const closed = open.pop()!
        if (!isImplied || text.startsWith('/>', parser.endIndex - 1)) return
        throw refusal(
          `<${tag.slice(0, 60)}> is not closed: the file may be cut off`,
          'open the file in JMeter, and save it again',
          closed.line,
        )
      },
    },
    { xmlMode: true },
  )
  parser.end(text)
  return open[0]!
}

function elementsOf(tree: Tag | undefined): Element[] {
  return (tree?.inner ?? []).flatMap((tag, index, tags) => {
    if (tag.tag === 'hashTree') return []
    const all = elementsOf(tags[index + 1]?.tag === 'hashTree' ? tags[index + 1] : undefined)
    const kind = tag.tag.slice(tag.tag.lastIndexOf('.') + 1)
    const isEnabled = tag.attributes.enabled !== 'false' && said(tag, 'TestElement.enabled') !== 'false'
    const name = tag.attributes.testname?.trim() || kind
    return [{ ...tag, kind, name, isEnabled, all, children: all.filter((child) => child.isEnabled) }]
  })
}

/** Most properties have their name as an attribute; fractions have it, and their value, as tags. */
export function property(of: Tag | undefined, name: string): Tag | undefined {
  const inner = (tag: Tag, wanted: string) => tag.inner.find((one) => one.tag === wanted)
  const found = of?.inner.find((tag) => (tag.attributes.name ?? inner(tag, 'name')?.text) === name)
  return found === undefined || found.attributes.name !== undefined ? found : inner(found, 'value')
}

export function said(of: Tag | undefined, name: string): string {
  return property(of, name)?.text ?? ''
}

export function isOn(of: Tag | undefined, name: string): boolean {
  return said(of, name).trim() === 'true'
}

/** The entries of a collection, to which these names lead. */
export function entries(of: Tag | undefined, ...names: string[]): readonly Tag[] {
  return names.reduce(property, of)?.inner ?? []
}

export function descendants(of: Element): Element[] {
  return of.children.flatMap((child) => [child, ...descendants(child)])
}

export const isGroup = ({ kind }: Element): boolean => kind.endsWith('ThreadGroup')
export const isHttp = ({ kind }: Element): boolean => /^HTTPSampler(Proxy|2)?$/.test(kind)
export const isController = ({ kind }: Element): boolean => /(Controller|^InterleaveControl|^RunTime)$/.test(kind)
export const isSampler = ({ kind }: Element): boolean => /Sampler(Proxy|2)?$|^TestAction$/.test(kind)

/** What only shows or records results, or serves the writing of a plan: it does nothing to the target. */
export function isOnlooker({ kind }: Element): boolean {
  return /(Collector|Listener|Visualizer)$|^(Summariser|ResultSaver|Debug\w+|ProxyControl|HttpMirrorControl)$/.test(
    kind,
  )
}
