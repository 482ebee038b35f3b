/** Where the parameters of an `http` task take templates, and what may stand there. */

import { isMap } from '../../../suite/notation/raw.ts'
import type { TemplatePlace } from '../../../suite/templates/placed-text.ts'
import { textsOfHeaders } from '../../common/language/header-rules.ts'
import type { TaskTemplates } from '../../language.ts'
import { textsOfBody } from './bodies/body-texts.ts'
import { longForm } from './short-form.ts'

/** Percent-encoded, or as they are. */
const IN_URL: TemplatePlace = { forms: ['raw'], answersOnly: false, seesBody: true }

export const httpTemplates: TaskTemplates = {
  keys: ['url', 'headers', 'body', 'json', 'form', 'multipart'],
  textsOf(raw, path) {
    if (!isMap(raw)) return [{ value: typeof raw === 'string' ? longForm(raw).url : raw, path, place: IN_URL }]
    const { url, headers, auth } = raw
    return [
      { value: url, path: [...path, 'url'], place: IN_URL },
      ...textsOfHeaders(headers, [...path, 'headers'], true),
      ...textsOfBody(raw, path),
      { value: auth, path: [...path, 'auth'], place: null },
    ]
  },
}
