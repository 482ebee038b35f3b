/** The part of the module beside an imported script with which tests read their data. */

export const DATA_MODULE = String.raw`
/** All users of a thread share what is outside of functions anyway. */
export function SharedArray(_name, make) {
  return make()
}
export const data = { SharedArray }

const alphabetOf = (kind) => (/url/.test(kind) ? 'base64url' : 'base64')
export function b64encode(input, kind = 'std') {
  const bare = Buffer.from(input).toString(alphabetOf(kind)).replace(/=+$/, '')
  return /^raw/.test(kind) ? bare : bare.padEnd(Math.ceil(bare.length / 4) * 4, '=')
}
export function b64decode(text, kind = 'std', format) {
  const bytes = Buffer.from(text, alphabetOf(kind))
  return format === 's' ? bytes.toString() : Uint8Array.from(bytes).buffer
}
export const encoding = { b64encode, b64decode }

function rowsOf(text, delimiter) {
  const rows = [['']]
  let isQuoted = false
  for (let at = 0; at < text.length; at++) {
    const row = rows.at(-1)
    const sign = text[at]
    if (sign === '"' && isQuoted && text[at + 1] === '"') row[row.length - 1] += text[at++]
    else if (sign === '"' && (isQuoted || row.at(-1) === '')) isQuoted = !isQuoted
    else if (!isQuoted && sign === delimiter) row.push('')
    else if (!isQuoted && sign === '\n') rows.push([''])
    else if (isQuoted || sign !== '\r') row[row.length - 1] += sign
  }
  return rows
}

/** Of Papa Parse, with the four options that tests give it. */
export function parse(csv, { header, delimiter, skipEmptyLines, dynamicTyping, ...others } = {}) {
  for (const key of Object.keys(others)) throw new Error('the option ' + key + ' of papaparse is not there')
  const text = csv.replace(/^\uFEFF/, '')
  const [top] = text.split('\n', 1)
  const sign = delimiter || [...',\t|;'].sort((a, b) => top.split(b).length - top.split(a).length)[0]
  const rows = rowsOf(text, sign).filter((row) => !skipEmptyLines || row.length > 1 || row[0] !== '')
  const typed = (cell) => {
    if (!dynamicTyping) return cell
    if (/^(true|TRUE|false|FALSE)$/.test(cell)) return /^t/i.test(cell)
    return cell === '' ? null : /^\s*-?(\d+\.?|\d*\.\d+)(e[-+]?\d+)?\s*$/i.test(cell) ? Number(cell) : cell
  }
  const fields = header ? rows.shift() : undefined
  const named = (row) => Object.fromEntries(row.slice(0, fields.length).map((cell, at) => [fields[at], cell]))
  return { data: rows.map((row) => (header ? named(row.map(typed)) : row.map(typed))), errors: [], meta: { fields } }
}
export const papaparse = { parse }
`
