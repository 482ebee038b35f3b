/** `extract`: values that are taken out of an answer, for the templates of what comes later. */

import * as z from 'zod'
import type { Remark } from '../../base/errors.ts'
import { LIMITS } from '../../base/limits.ts'
import type { AnswerPart, Extraction } from '../contents/journey-spec.ts'
import { exactJson } from '../notation/exact-json.ts'
import { isMap } from '../notation/raw.ts'
import { formatPath, show } from '../notation/show.ts'
import { VALUE_NAME } from '../templates/template.ts'
import { parseAnswerPart } from './answer-part.ts'
import { parsePattern } from './pattern.ts'

const from = z.string().meta({
  title: 'From',
  description:
    'Part of the answer: `json:` and a JSONPath, `header:NAME`, `cookie:NAME`, `regex:` and a pattern for the body (its first group; no looking around, no back references), `css:` and a selector for HTML or XML, with `@name` behind it for an attribute, `xpath:` and an XPath 1.0, `status`, `url` (after redirects the last one), `body` or `duration`.',
  examples: ['json:$.token'],
})

/** What may find several things. */
const SEVERAL: readonly AnswerPart['kind'][] = ['json', 'css', 'xpath']

/** A group that chooses among words, and another one behind it: `(id|key)=(\w+)`. */
const CHOICE_FIRST = /^(?:[^(\\]|\\.|\(\?)*\((?!\?)(?:\w+\|)+\w+\)(?:[^(\\]|\\.|\(\?)*\((?!\?)/s

/** Values by name. */
export const extractSchema = z
  .record(
    z.string(),
    z.union([
      from,
      z.strictObject({
        from,
        default: z
          .union([z.string(), z.number(), z.boolean()])
          .optional()
          .meta({ title: 'Default', description: 'What it is where nothing is found; without it, that is a failure.' }),
        regex: z
          .string()
          .optional()
          .meta({
            title: 'Regular expression',
            description: 'Takes a part of it: the first group of this pattern, or all of its match.',
            examples: ['/orders/(\\d+)'],
          }),
        random: z.boolean().optional().meta({
          title: 'Random',
          description:
            'Of several things that are found, as by `json:$.items[*].id` or `css:li a`, or of the list that a JSONPath leads to, one by chance in place of the first.',
          default: false,
        }),
        asJson: z.boolean().optional().meta({
          title: 'As JSON',
          description:
            'What a JSONPath finds is taken as JSON, a text with its quotes: `{{json:name}}` then sends it with the type that it had.',
          default: false,
        }),
        keep: z.boolean().optional().meta({
          title: 'Keep',
          description:
            'Closed load: the user has it in its later iterations too, until another answer gives a new one. Before the first it is the `default`, if there is one.',
          default: false,
        }),
        secret: z.boolean().optional().meta({
          title: 'Secret',
          description:
            'Of a setup: it stays on the node that runs the setup, and only the teardown may name it. Other values of a setup go to all nodes, and onto their disks.',
          default: false,
        }),
      }),
    ]),
  )
  .meta({
    id: 'extract',
    title: 'Extract',
    description:
      'Values taken out of the answer, by name, for `{{name}}` in later steps. Where nothing is found the request has failed, as `extract:NAME`.',
    examples: [{ token: 'json:$.token' }],
  })

/** Extractions that were read, and what is wrong with the others. */
export interface ReadExtractions {
  readonly extractions: readonly Extraction[]
  /** Names of the others: that they are there need not be doubted as well. */
  readonly unread: readonly string[]
  readonly problems: readonly Remark[]
}

/** Reads `extract` as it is written; skips what its shape has refused. */
export function readExtractions(raw: unknown, path: readonly PropertyKey[]): ReadExtractions {
  if (!isMap(raw)) return { extractions: [], unread: [], problems: [] }
  const extractions: Extraction[] = []
  const problems: Remark[] = []
  for (const [name, given] of Object.entries(raw)) {
    const at = [...path, name]
    const wrong = valueNameProblem(name)
    if (wrong !== undefined) problems.push({ path: formatPath(at), ...wrong })
    const map = isMap(given) ? given : { from: given }
    if (typeof map.from !== 'string') continue
    const part = parseAnswerPart(map.from)
    if (part.ok) {
      const asJson = map.asJson === true && { asJson: true as const }
      const fallback = map.default === undefined ? null : asJson ? exactJson(map.default) : String(map.default)
      const random = map.random === true && { random: true as const }
      const keep = map.keep === true && { keep: true as const }
      const pattern = typeof map.regex === 'string' && { pattern: map.regex }
      extractions.push({
        name,
        part: part.value,
        ...pattern,
        default: fallback,
        secret: map.secret === true,
        ...random,
        ...asJson,
        ...keep,
      })
      if (asJson && (part.value.kind !== 'json' || pattern)) {
        const hint = 'take it with json:$.path and without `regex`, or leave `asJson` out'
        problems.push({ path: formatPath([...at, 'asJson']), message: 'this is a text, whatever the answer has', hint })
      }
      if (random && !SEVERAL.includes(part.value.kind)) {
        const message = `${show(map.from)} finds one thing only`
        const hint = 'choose among what json:$.path, css:SELECTOR or xpath:PATH finds'
        problems.push({ path: formatPath([...at, 'random']), message, hint })
      }
      const searched = pattern ? pattern.pattern : part.value.kind === 'regex' ? part.value.pattern : ''
      if (CHOICE_FIRST.test(searched)) {
        const message = `of several groups in ${show(searched)}, the first is taken`
        const hint = 'write (?:…) for a group that only says what stands before'
        problems.push({ path: formatPath(at), message, hint, isWarning: true })
      }
      const wanted = pattern && parsePattern(pattern.pattern)
      if (wanted && !wanted.ok) {
        problems.push({ path: formatPath([...at, 'regex']), message: wanted.message, hint: wanted.hint })
      }
    } else {
      const place = isMap(given) ? [...at, 'from'] : at
      problems.push({ path: formatPath(place), message: part.message, hint: part.hint })
    }
  }
  if (extractions.length > LIMITS.extractions) {
    const message = `${extractions.length} values; at most ${LIMITS.extractions} are allowed`
    problems.push({ path: formatPath(path), message, hint: 'remove some' })
  }
  const read = new Set(extractions.map(({ name }) => name))
  return { extractions, unread: Object.keys(raw).filter((name) => !read.has(name)), problems }
}

/** Names that every suite has of itself. */
export const BUILTIN_NAMES: readonly string[] = Object.freeze([
  'iteration',
  'user',
  'node',
  'random',
  'uuid',
  'now',
  'env',
  'setup',
])

/** What is wrong with the name of a value; undefined when it can be used. */
export function valueNameProblem(name: string): { readonly message: string; readonly hint: string } | undefined {
  if (!VALUE_NAME.test(name) || name === '__proto__' || name.length > LIMITS.nameLength) {
    const hint = `use letters, digits, dashes and underscores, at most ${LIMITS.nameLength}`
    return { message: `${show(name)} cannot be the name of a value`, hint }
  }
  if (!BUILTIN_NAMES.includes(name)) return undefined
  return { message: `\`${name}\` is there already in every suite`, hint: 'choose another name' }
}
