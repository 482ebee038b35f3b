/** Test plans as JMeter saves them. */

type Properties = Readonly<Record<string, string | number | boolean>>

const escaped = (text: unknown): string => String(text).replaceAll('&', '&amp;').replaceAll('<', '&lt;')

/** Values that begin with `<collectionProp` or `<elementProp` are properties as they stand. */
function written(properties: Properties): string {
  const one = ([name, value]: [string, unknown]) =>
    /^<(collection|element)Prop/.test(String(value))
      ? value
      : `<stringProp name="${name}">${escaped(value)}</stringProp>`
  return Object.entries(properties).map(one).join('\n')
}

/** In texts, `@{name}` stands for JMeter's variable, which TypeScript would take for its own. */
export function element(kind: string, name: string, properties: Properties = {}, ...children: string[]): string {
  const gui = kind === 'ConfigTestElement' ? 'HttpDefaultsGui' : `${kind}Gui`
  const head = `<${kind} guiclass="${gui}" testname="${name}" enabled="true">`
  const tree = children.length === 0 ? '<hashTree/>' : `<hashTree>${children.join('\n')}</hashTree>`
  return `${head}${written(properties)}</${kind}>\n${tree}`.replaceAll('@{', '${')
}

export const disabled = (xml: string): string => xml.replace('enabled="true"', 'enabled="false"')

export const within = (name: string, properties: Properties): string =>
  `<elementProp name="${name}">${written(properties)}</elementProp>`

export const list = (name: string, items: readonly string[]): string =>
  `<collectionProp name="${name}">${items.join('')}</collectionProp>`

export const texts = (name: string, ...items: (string | number)[]): string =>
  list(
    name,
    items.map((item) => written({ 0: item })),
  )

export function pairs(given: Properties): string {
  const one = ([name, value]: [string, Properties[string]]) =>
    within(name, { 'Argument.name': name, 'Argument.value': value, 'HTTPArgument.always_encode': true })
  return list('Arguments.arguments', Object.entries(given).map(one))
}

export function headers(given: Properties): string {
  const all = Object.entries(given).map(([name, value]) => within('', { 'Header.name': name, 'Header.value': value }))
  return element('HeaderManager', 'headers', { all: list('HeaderManager.headers', all) })
}

const prefixed = (prefix: string, properties: Properties): Properties =>
  Object.fromEntries(Object.entries(properties).map(([name, value]) => [`${prefix}.${name}`, value]))

export const parameters = (given: Properties): string => within('HTTPsampler.Arguments', { all: pairs(given) })

export const sampler = (name: string, properties: Properties = {}, ...children: string[]): string =>
  element(
    'HTTPSamplerProxy',
    name,
    prefixed('HTTPSampler', { path: `/${name}`, use_keepalive: true, ...properties }),
    ...children,
  )

export const defaults = (properties: Properties): string =>
  element('ConfigTestElement', 'defaults', prefixed('HTTPSampler', properties))

export function threads({ loops = 1, kind = 'ThreadGroup', ...rest }: Properties, ...children: string[]): string {
  const loop = within('ThreadGroup.main_controller', { 'LoopController.loops': loops })
  return element(String(kind), 'buyers', { loop, ...prefixed('ThreadGroup', { num_threads: 1, ...rest }) }, ...children)
}

export const assertion = (field: string, type: number, ...wanted: string[]): string =>
  element('ResponseAssertion', 'check', {
    all: texts('Asserion.test_strings', ...wanted),
    ...prefixed('Assertion', { test_field: `Assertion.${field}`, test_type: type }),
  })

export const regex = (refname: string, pattern: string, more: Properties = {}): string =>
  element(
    'RegexExtractor',
    refname,
    prefixed('RegexExtractor', { refname, regex: pattern, template: '$1$', match_number: 1, default: 'none', ...more }),
  )

export const jsonValue = (referenceNames: string, jsonPathExprs: string): string =>
  element('JSONPostProcessor', 'json', prefixed('JSONPostProcessor', { referenceNames, jsonPathExprs }))

export function plan(properties: Properties, ...children: string[]): string {
  const tree = element('TestPlan', 'shop', properties, ...children)
  return `<?xml version="1.0" encoding="UTF-8"?>\n<jmeterTestPlan version="1.2"><hashTree>${tree}</hashTree></jmeterTestPlan>`
}
