/** A suite that is tried out, as it happens: each request when it is sent, its answer when that is there. */

import { faultText } from '../../../suite/measures/format.ts'
import { formatMs } from '../../../suite/notation/format.ts'
import type { TriedCheck, TriedMeasure, TriedPlace, TriedRequest, TriedStep } from '../../../tasks/tried.ts'
import { truncate, wrap } from '../layout.ts'
import { statusText } from '../statuses.ts'
import { printable } from '../style.ts'
import { indent, type Page } from '../summary/page.ts'
import { failureText } from './failure-text.ts'
import { messageLines } from './message-lines.ts'

/** `  > ` */
const MARGIN = 4
/** Columns of a value that is one of several on its line. */
const VALUE_WIDTH = 60

export class TrialText {
  readonly #page: Page
  readonly #inner: Page
  #scenario = ''
  /** The step whose request has been shown, and not its answer. */
  #isOpen = false

  constructor(page: Page) {
    this.#page = page
    this.#inner = { ...page, width: Math.max(20, page.width - MARGIN) }
  }

  /** A request is about to be sent. */
  requested(place: TriedPlace, { method, url, headers, body }: TriedRequest): string {
    const { style } = this.#page
    this.#isOpen = true
    const first = `${style.bold(method)} ${printable(url)}`
    const lines = [first, ...messageLines(this.#inner, headers, body)]
    return text([...this.#heading(place), ...lines.map((line) => `  ${style.dim('>')} ${line}`)])
  }

  /** A step is over, or was not taken. */
  tried(step: TriedStep): string {
    const { style } = this.#page
    const heading = this.#isOpen ? [] : this.#heading(step)
    this.#isOpen = false
    if (step.leftOut !== null) {
      const { when, seen } = step.leftOut
      const why = `left out: \`when: ${when}\`, and it was ${seen === '' ? 'nothing' : shown(seen)}`
      return text([...heading, indent(style.warn(printable(why)))])
    }
    return text([
      ...heading,
      ...this.#answer(step),
      ...step.extracted.flatMap((each) => this.#value(each)),
      ...(step.measured ?? []).map((one) => this.#measured(one)),
      ...step.checks.flatMap((check) => this.#check(check)),
      ...this.#again(step),
      ...this.#failure(step),
    ])
  }

  #heading({ part, scenario, step, redirects }: TriedPlace): string[] {
    const { style } = this.#page
    const title = part === 'scenario' ? `scenario ${scenario}` : part
    const isNew = title !== this.#scenario
    this.#scenario = title
    const head = isNew ? ['', style.bold(`█ ${printable(title)}`)] : []
    const name = step === null || step === scenario ? [] : [style.bold(printable(step))]
    return [...head, '', ...(redirects === undefined ? name : [style.dim(`redirect ${redirects}`)])]
  }

  #answer({ answer, durationMs, failure }: TriedStep): string[] {
    const { style } = this.#page
    const time = durationMs === null ? '' : formatMs(durationMs)
    if (answer === null)
      return failure === null && time !== '' ? [`  ${style.dim('<')} ${style.good('done')} in ${time}`] : []
    const status = (failure === null ? style.good : style.bad)(
      answer.status < 0 ? 'answered' : statusText(answer.status),
    )
    const lines = [`${status} in ${time}`, ...messageLines(this.#inner, answer.headers, answer.body)]
    return lines.map((line) => `  ${style.dim('<')} ${line}`)
  }

  #value({ name, value }: TriedStep['extracted'][number]): string[] {
    const { style } = this.#page
    if (value === null) {
      return this.#wrapped(`${name}: not found; correct where \`extract\` looks for it, or give it a \`default\``)
    }
    return [indent(`${style.dim('=')} ${style.name(printable(name))}: ${printable(shown(value))}`)]
  }

  /** What gives no value fails no request. */
  #measured({ name, value, fault }: TriedMeasure): string {
    const { style } = this.#page
    if (value !== null) return indent(`${style.dim('=')} ${style.name(printable(name))}: ${value}`)
    return indent(style.warn(`! ${printable(name)}: not measured: ${faultText(fault ?? '')}`))
  }

  #check({ name, passed, seen, against }: TriedCheck): string[] {
    const { style } = this.#page
    if (passed) return [indent(`${style.good('✓')} ${printable(name)}`)]
    const was = seen === null ? 'nothing is there' : `it was ${shown(seen)}`
    return this.#wrapped(`${name}: ${was}${against === null ? '' : `, held against ${shown(against)}`}`)
  }

  #again({ again }: TriedStep): string[] {
    if (again === undefined) return []
    const [, awaited] = /^until:(.+)$/.exec(again) ?? []
    const why = awaited === undefined ? `${again}: taken again` : `not yet: ${awaited}`
    return [indent(this.#page.style.warn(printable(`… ${why}`)))]
  }

  #failure({ failure }: TriedStep): string[] {
    const words = failure && failureText(failure)
    return words === null ? [] : this.#wrapped(words)
  }

  #wrapped(words: string): string[] {
    const { style } = this.#page
    return wrap(printable(words), this.#inner.width).map((line, index) =>
      index === 0 ? `  ${style.bad(`✗ ${line}`)}` : indent(style.bad(line), MARGIN),
    )
  }
}

/** In quotes where it would not be seen for what it is. */
function shown(value: string): string {
  const short = truncate(value, VALUE_WIDTH)
  return /^\S+( \S+)*$/.test(short) ? short : JSON.stringify(short)
}

function text(lines: readonly string[]): string {
  return lines.map((line) => `${line}\n`).join('')
}
