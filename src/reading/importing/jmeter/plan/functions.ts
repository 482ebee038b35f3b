/** `${name}` and `${__function(a,b)}` in JMeter's texts, and the functions that templates have one like. */

export interface Call {
  readonly function: string
  readonly arguments: readonly string[]
}

export type Piece = string | { readonly variable: string } | Call

/** A backslash escapes `$`, `,` and itself, but only in a text that has a variable or a function. */
export function piecesOf(text: string): Piece[] {
  const pieces: Piece[] = []
  const unescaped = (part: string) => part.replaceAll(/\\([$,\\])/g, '$1')
  const start = /\\.|\$\{/gs
  let from = 0
  for (let found = start.exec(text); found !== null; found = start.exec(text)) {
    if (found[0] !== '${') continue
    const end = closing(text, found.index + 2)
    if (end < 0) break
    const inner = text.slice(found.index + 2, end)
    const [, name, given] = /^__(\w+)(?:\((.*)\))?\s*$/s.exec(inner) ?? []
    const named = name ? { function: name, arguments: split(given ?? '') } : { variable: inner }
    pieces.push(unescaped(text.slice(from, found.index)), named)
    from = end + 1
    start.lastIndex = from
  }
  return [...pieces, from === 0 ? text : unescaped(text.slice(from))].filter((piece) => piece !== '')
}

function closing(text: string, from: number): number {
  for (let at = from, depth = 1; at < text.length; at++) {
    if (text[at] === '{') depth++
    if (text[at] === '}' && --depth === 0) return at
  }
  return -1
}

/** At commas that are neither escaped nor within brackets. */
function split(text: string): string[] {
  const parts = ['']
  for (let at = 0, depth = 0; at < text.length; at++) {
    const sign = text[at]!
    if ('({'.includes(sign)) depth++
    if (')}'.includes(sign)) depth--
    if (sign === ',' && depth === 0) parts.push('')
    else parts[parts.length - 1] += sign === '\\' && text[at + 1] === ',' ? text[++at]! : sign
  }
  return parts
}

export interface Made {
  /** What stands in the braces of templates, one after the other. */
  readonly names: readonly string[]
  /** The variable that is given the value too. */
  readonly stores?: string | undefined
  readonly doubt?: string
}

const TIMES: ReadonlyMap<string, string> = new Map([
  ['', 'now'],
  ['/1000', 'now.seconds'],
  ['yyyy-MM-dd', 'now.date'],
  ["yyyy-MM-dd'T'HH:mm:ss.SSS'Z'", 'now.iso'],
])

export function randomOf(low: string | undefined, high: string | undefined): string | undefined {
  const isWhole = (text = '') => /^-?\d{1,15}$/.test(text.trim())
  return isWhole(low) && isWhole(high) && Number(low) <= Number(high)
    ? `random(${Number(low)},${Number(high)})`
    : undefined
}

export function templateOfCall(
  call: Call,
  literal: (text: string) => string | undefined,
  hasUsers: boolean,
): Made | undefined {
  const [first, second, third] = [0, 1, 2].map((index) => literal(call.arguments[index] ?? '')?.trim())
  switch (call.function) {
    case 'UUID':
      return { names: ['uuid'] }
    case 'Random': {
      const name = randomOf(first, second)
      return name === undefined ? undefined : { names: [name], stores: third }
    }
    case 'RandomString': {
      if (!/^[1-9]\d?$/.test(first ?? '')) return undefined
      const doubt = 'a random text is made of digits here'
      return { names: Array.from({ length: Number(first) }, () => 'random(0,9)'), stores: third, doubt }
    }
    case 'time': {
      const name = TIMES.get(first ?? '?')
      if (name === undefined) return undefined
      return { names: [name], stores: second, ...(first!.startsWith('y') && { doubt: 'dates are in UTC here' }) }
    }
    case 'threadNum':
      return { names: [hasUsers ? 'user' : 'iteration'], doubt: 'users are counted from 0 here, threads from 1' }
    case 'counter':
      return {
        names: ['iteration'],
        stores: second,
        doubt: "this counts each user's iterations from 0, not calls from 1",
      }
    case 'machineName':
      return { names: ['node'], stores: first, doubt: 'this is the name of the node, not of its machine' }
    default:
      return undefined
  }
}
