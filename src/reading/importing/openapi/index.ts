/** OpenAPI 3 and Swagger 2: one journey through the operations. */

import { stringify } from 'yaml'
import { VajraError } from '../../../base/errors.ts'
import { LIMITS } from '../../../base/limits.ts'
import { isMap, mapOf } from '../../../suite/notation/raw.ts'
import type { Draft, ForeignFile, ImportContext, Importer, Written } from '../common/importer.ts'
import { firstLoad, Remarks } from '../common/remarks.ts'
import { type Link, planJourney, type Stop } from './journey/journey.ts'
import { followMentions } from './journey/mentions.ts'
import { choose, familiesOf, inOrder } from './journey/order.ts'
import { withNumerals } from './specification/numerals.ts'
import { readOperations } from './specification/operations.ts'
import { References, textOf } from './specification/references.ts'
import { mainServer } from './specification/servers.ts'
import { loginOf, writeLogin } from './steps/login.ts'
import { type Around, StepWriter, SWITCH } from './steps/steps.ts'

const MOST_OPERATIONS = 20_000
/** More never have room. */
const MOST_STEPS = 400
/** The rest is for what is added when the suite is written, and for its users. */
const MOST_BYTES = LIMITS.suiteBytes * 0.8

export const importer: Importer = {
  name: 'openapi',
  title: 'OpenAPI specification',
  recognises: ({ data }) => isMap(data) && /^\d/.test(textOf(data.openapi ?? data.swagger)),
  read,
}

function refuse(path: string, message: string, hint: string): never {
  throw new VajraError('SUITE_INVALID', 'the specification cannot be imported', { problems: [{ path, message, hint }] })
}

function read(file: ForeignFile, { remarks, beside, environment }: ImportContext): Draft {
  const root = mapOf(withNumerals(file))
  if (!/^3(\.|$)/.test(textOf(root.openapi)) && !/^2(\.|$)/.test(textOf(root.swagger))) {
    refuse(
      'openapi',
      'this is neither OpenAPI 3 nor Swagger 2',
      'give the file that has `openapi: 3.…` or `swagger: "2.0"` at its top',
    )
  }
  const references = new References(root, beside)
  const operations = readOperations(references, remarks)
  if (operations.length === 0) {
    const [broken] = references.broken
    refuse(
      'paths',
      'there is no operation that a client could call',
      broken ? `the $ref ${broken.join(' ')}` : 'give the file that has the `paths`',
    )
  }
  if (operations.length > MOST_OPERATIONS)
    refuse('paths', `there are more than ${MOST_OPERATIONS} operations`, 'import a copy with the paths that you want')
  const { server, comment } = mainServer(root, environment)
  const stops = planJourney(operations, references, remarks)
  followMentions(stops, references)
  const around = { references, server, environment }
  // What belongs together has to be in one scenario.
  const offered = [...familiesOf(stops).values()].flatMap((family) => choose(family, LIMITS.steps))
  let chosen = choose(offered, MOST_STEPS)
  while (chosen.length > 1 && !fits(chosen, around)) chosen = choose(offered, Math.floor(chosen.length * 0.85))
  if (chosen.length === 0)
    refuse(
      'paths',
      'no operation has room in a suite together with those that it needs',
      'import a copy with fewer links',
    )
  const draft = write(chosen, { ...around, remarks })
  remarks.comment(draft.suite, comment, 'target')
  if (chosen.length < stops.length) {
    const cut = `${chosen.length} of ${stops.length} operations have room: some of each resource, short paths first`
    remarks.comment(draft.suite, `${cut}. For others import a copy with fewer paths`, 'scenarios')
  }
  for (const { operation } of stops.filter((stop) => !chosen.includes(stop))) {
    remarks.leftOut(operation.place, 'a suite has no room for more operations: import a copy with fewer paths')
  }
  const followed = linksOf(chosen)
  remarks.carried(followed.size)
  for (const { place } of [...linksOf(stops)].filter((link) => !followed.has(link)))
    remarks.leftOut(place, 'it leads to an operation that has no room')
  for (const [reference, why] of references.broken) remarks.leftOut(`$ref ${reference}`, `it ${why}`)
  return draft
}

function linksOf(stops: readonly Stop[]): Set<Link> {
  return new Set(
    stops.flatMap(({ sources }) => [...sources.values()].flatMap(({ gives }) => ('link' in gives ? [gives.link] : []))),
  )
}

function fits(stops: readonly Stop[], around: Omit<Around, 'remarks'>): boolean {
  const remarks = new Remarks()
  const { suite, files } = write(stops, { ...around, remarks })
  const text = stringify(suite) + remarks.looks.map((look) => look.text.padEnd(look.text.length * 1.2 + 16)).join('')
  if (Object.keys(mapOf(suite.variables)).length > LIMITS.variables) return false
  return new TextEncoder().encode(text).length <= MOST_BYTES && (files?.size ?? 0) <= LIMITS.attachments
}

function write(stops: readonly Stop[], around: Around): Draft {
  const { references, remarks, server } = around
  const writer = new StepWriter(stops, around)
  const login = loginOf(stops, around)
  const groups = [...familiesOf(stops.filter((stop) => stop !== login?.stop))].map(([group, family]) => ({
    group,
    continueOnError: true,
    steps: inOrder(family).map((stop) => writer.write(stop)),
  }))
  const setup = login && [writeLogin(login, writer, around)]
  const held = [...writer.taken.values()].filter(({ isHeld }) => isHeld).length
  const env = [...(held > 0 ? [`${SWITCH}=no`] : []), ...writer.env]
  const suite: Written = {
    name: textOf(mapOf(references.root.info).title) || 'api',
    target: server.origin ?? '{{env.BASE_URL}}',
    env: env.length > 0 ? env : undefined,
    variables: Object.keys(writer.variables).length > 0 ? writer.variables : undefined,
    auth: undefined,
    ...(setup && { setup }),
    scenarios: packed(groups).map((steps, index) => ({
      name: index === 0 ? 'journey' : `journey-${index + 1}`,
      load: firstLoad(remarks),
      steps,
    })),
  }
  if (held > 0) {
    const what = `${held} of ${stops.length} steps are HELD BACK: they could change or delete what the journey has not made`
    remarks.comment(suite, `${what}. Take the \`when\` off those that you want; -e ${SWITCH}=yes runs them ALL`, 'env')
  }
  authorise(suite, writer, remarks)
  return { suite, files: writer.files }
}

/** As few scenarios as have room for the groups, in their order. */
function packed<Group extends { readonly steps: readonly unknown[] }>(groups: readonly Group[]): Group[][] {
  const scenarios: Group[][] = []
  let room = 0
  for (const group of groups) {
    if (group.steps.length > room) {
      scenarios.push([])
      room = LIMITS.steps
    }
    scenarios.at(-1)!.push(group)
    room -= group.steps.length
  }
  return scenarios
}

/** The commonest `auth` stands on the suite, others on their steps. */
function authorise(suite: Written, { accesses }: StepWriter, remarks: Remarks): void {
  const alike = [...Map.groupBy(accesses, ([, { auth }]) => JSON.stringify(auth)).values()].sort(
    (a, b) => b.length - a.length,
  )
  const told = new Set<string>()
  for (const [index, steps] of alike.entries()) {
    for (const [step, { auth, notes }] of steps) {
      const at = index === 0 ? suite : step
      if (index > 0 || auth !== 'none') at.auth = auth
      for (const note of notes.filter((one) => !told.has(one))) {
        told.add(note)
        if (at.auth === undefined) remarks.comment(step, note)
        else remarks.comment(at, note, 'auth')
      }
    }
  }
}
