/** Flags about results: what is said of them, which ones `runs` lists, and which ones a node keeps. */

import {
  choiceFlag,
  durationFlag,
  type Flag,
  listFlag,
  pathFlag,
  switchFlag,
  textFlag,
  valueFlag,
  wholeFlag,
} from './flag.ts'
import { asText, readKept, readKeptSize, readKeptTime, readMoment } from './values.ts'

export const RESULT_FLAGS = {
  tag: listFlag(
    {
      describe: 'a tag of the run, as version=1.4.2; vajra runs lists those that have all that it is given',
      placeholder: 'NAME=VALUE',
      separator: '\n',
    },
    asText,
  ),
  clear: switchFlag({ describe: 'take it away' }),

  // For `runs`.
  limit: wholeFlag({
    describe: 'list no more runs than this',
    placeholder: 'N',
    least: 1,
    most: 1e6,
    shownDefault: 'all',
  }),
  before: textFlag({
    describe: 'list only runs older than this one: its id, the beginning of it, or last',
    placeholder: 'RUN',
  }),
  status: textFlag({
    describe: 'list only runs of these states, with commas: running, completed, failed, stopped and others',
    placeholder: 'STATUS',
  }),
  since: valueFlag(
    { describe: 'list only runs submitted since then: 30d for thirty days ago, or a date', placeholder: 'TIME' },
    readMoment,
  ),
  suite: textFlag({ describe: 'list only runs of the suite of this name', placeholder: 'NAME' }),

  // For `runs` and `report`, which read them each in its own way.
  from: textFlag({
    describe:
      'of limit: the first rate; of report: from this time of the run, as 20s; of runs: only those submitted since a date, a time as 2026-01-31T08:00:00Z, or 7d ago; of collect: kafka=ADDRESS; of import: the format, where it is not recognised',
    placeholder: 'FROM',
  }),
  to: textFlag({
    describe:
      'of report: up to this time of the run; of runs: only those submitted before then; of collect: postgres=ADDRESS',
    placeholder: 'TO',
  }),

  // For `import`.
  into: pathFlag({ describe: 'write the suite to this new file', placeholder: 'FILE', shownDefault: 'stdout' }),
  environment: textFlag({ describe: "which of the environments of another tool's file is taken", placeholder: 'NAME' }),
  static: choiceFlag({
    describe: 'pictures, styles, scripts and fonts of a recording: left out, or a group of each page',
    choices: ['leave', 'group'],
    shownDefault: 'leave',
  }),

  // For `collect`.
  group: textFlag({
    describe: 'consumer group: its collectors share the work, and a new one reads the topic from its beginning',
    placeholder: 'NAME',
    shownDefault: 'vajra-collect',
  }),
  once: switchFlag({ describe: 'end when all is stored that the topic had at the start' }),
  'give-up-after': durationFlag({
    describe: 'clear the parts of a run that is not whole, when none has come for so long',
    shownDefault: '7d',
    least: 1000,
    most: 365 * 86_400_000,
  }),

  // For `node`.
  keep: valueFlag(
    {
      describe: 'which results to keep, by age, size or both, as 90d,5GB: short for --keep-for and --keep-size',
      placeholder: 'AGE,SIZE',
    },
    readKept,
  ),
  'keep-runs': wholeFlag({
    describe: 'how many results of ended runs to keep; the oldest go, pinned ones and baselines stay, uncounted',
    placeholder: 'N',
    least: 1,
    most: 100_000,
    shownDefault: '10000',
  }),
  'keep-for': valueFlag(
    { describe: 'how long to keep results, as 90d', placeholder: 'DURATION', shownDefault: 'for ever' },
    readKeptTime,
  ),
  'keep-size': valueFlag(
    { describe: 'what all results may take on the disk', placeholder: 'SIZE', shownDefault: 'any' },
    readKeptSize,
  ),
} as const satisfies Readonly<Record<string, Flag<unknown>>>
