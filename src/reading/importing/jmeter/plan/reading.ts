/** What all that reads a plan shares. */

import type { ImportContext, Written } from '../../common/importer.ts'
import type { Element } from './elements.ts'
import type { Ledger } from './ledger.ts'
import type { Values } from './values.ts'

export interface Reading {
  readonly plan: Element
  readonly context: ImportContext
  readonly ledger: Ledger
  readonly values: Values
  /** What the suite gets beside its scenarios. */
  readonly data: Written
  readonly thresholds: Written
  readonly files: Map<string, string>
  /** CSV data sets, in the order in which they were met. */
  readonly sets: Element[]
  target?: string
  /** Elements that were read; module controllers may bring the same ones again and again. */
  visits: number
}
