/** Logarithms by the four basic operations, which give the same bits on every machine. Those of `Math` need not. */

const TERMS = 14

export function log2(value: number): number {
  // What it gives for these is laid down.
  if (!(value > 0 && value < Infinity)) return Math.log2(value)
  let [whole, rest] = [0, value]
  for (; rest >= 2; rest /= 2) whole++
  for (; rest < 1; rest *= 2) whole--
  // ln x = 2 artanh((x - 1) / (x + 1))
  const ratio = (rest - 1) / (rest + 1)
  let sum = 0
  for (let term = TERMS; term >= 0; term--) sum = sum * ratio * ratio + 1 / (2 * term + 1)
  return whole + (2 * ratio * sum) / Math.LN2
}

export function ln(value: number): number {
  return log2(value) * Math.LN2
}

/** 2 to the power of a finite number. */
export function exp2(power: number): number {
  let [scale, rest] = [1, power]
  for (; rest >= 1; rest--) scale *= 2
  for (; rest < 0; rest++) scale /= 2
  let sum = 1
  for (let term = TERMS; term >= 1; term--) sum = 1 + (sum * rest * Math.LN2) / term
  return scale * sum
}
