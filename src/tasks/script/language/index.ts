/** The `script` task as suites, reports and `vajra tasks` know it. */

import { buildAuth } from '../../../suite/contents/auth-spec.ts'
import { buildConnection } from '../../../suite/contents/connection-spec.ts'
import type { BuildAround, TaskLanguage } from '../../language.ts'
import type { ScriptParameters } from './script-parameters.ts'
import { filesOfScript, scriptProblems } from './script-rules.ts'
import { scriptMapSchema, scriptSchema, type WrittenScript } from './script-schema.ts'

export const language = {
  title: 'Script',
  description: 'Runs a function of a TypeScript or JavaScript file per iteration; each call that it makes is a step.',
  category: 'code',
  schema: scriptSchema,
  form: scriptMapSchema,
  takesAuth: true,
  problems: scriptProblems,
  filesOf: filesOfScript,
  build,
  targetsOf({ target, socket, auth, proxy, hosts }) {
    const tokens = auth?.sent?.scheme === 'oauth2' ? auth.sent.tokenUrl : undefined
    return [socket === undefined ? target : `unix:${socket}`, tokens, proxy?.url, ...hosts].filter(
      (url) => url !== undefined,
    )
  },
  connectingFilesOf: ({ tls }) => (typeof tls?.ca === 'object' ? [tls.ca.file] : []),
  isInsecure: ({ tls }) => tls?.insecure === true,
  credentialsOf({ auth, secrets, tls, proxy }) {
    const all = [auth, tls?.ca, proxy?.password, ...Object.values(secrets)].filter((one) => one !== undefined)
    return all.length === 0 ? undefined : all
  },
} satisfies TaskLanguage<WrittenScript, ScriptParameters>

function build(written: WrittenScript, { target, auth: around, connections = [] }: BuildAround): ScriptParameters {
  const {
    file,
    parameters = {},
    secrets = {},
    tasks = [],
    hosts = [],
    httpVersion,
  } = typeof written === 'string' ? { file: written } : written
  const auth = buildAuth(...around)
  return {
    ...{ file, entry: 'default', parameters, secrets, tasks, hosts },
    ...(target !== undefined && { target }),
    ...(auth !== undefined && { auth }),
    ...(httpVersion === 'auto' ? { httpVersion } : Number(httpVersion) === 2 && { httpVersion: 2 as const }),
    ...buildConnection(...connections),
  }
}
