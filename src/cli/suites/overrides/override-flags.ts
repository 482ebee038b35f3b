import type { Settings } from '../../flags/flag-table.ts'

/** Flags of every command that takes a suite: what they say takes the place of what the suite does. */
export const OVERRIDE_FLAGS = ['env', 'target', 'rate', 'users', 'duration', 'trace'] as const

export type OverrideSettings = Settings<(typeof OVERRIDE_FLAGS)[number]>

/** Flags of `vajra limit` that say how to search. */
export const SEARCH_FLAGS = [
  'until',
  'from',
  'most',
  'for',
  'precision',
  'within',
  'warmup',
  'arrivals',
  'scenario',
] as const

export type SearchSettings = Settings<(typeof SEARCH_FLAGS)[number]>
