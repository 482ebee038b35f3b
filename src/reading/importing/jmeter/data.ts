/** What gives variables new values in each iteration: CSV data sets, random variables and counters. */

import { giveColumns } from './csv.ts'
import { type Element, said } from './plan/elements.ts'
import { randomOf } from './plan/functions.ts'
import type { Reading } from './plan/reading.ts'

/** Makes the variables of an element known, if it is one that has some. */
export function giveValues(element: Element, isRepeated: boolean, reading: Reading): void {
  const { values, ledger } = reading
  const get = (key: string) => values.literal(said(element, key))?.trim()
  const doubts = isRepeated
    ? [`${element.kind} gives one value for an iteration here, not one for each repetition`]
    : []
  if (element.kind === 'CSVDataSet') giveColumns(element, doubts, reading)
  else if (element.kind === 'RandomVariableConfig') {
    const random = randomOf(get('minimumValue') || '1', get('maximumValue'))
    if (random === undefined) return
    const name = said(element, 'variableName')
    values.given.set(name, values.add(name, `{{${random}}}`))
    if (get('outputFormat') !== '') doubts.push(`${name} is a plain number here, without its format`)
    ledger.took(element, values.variables, doubts)
  } else if (element.kind === 'CounterConfig') {
    const name = said(element, 'CounterConfig.name')
    values.given.set(name, values.add(name, '{{iteration}}'))
    ledger.took(element, values.variables, [`${name} counts each user's iterations from 0, without a format or an end`])
  }
}
