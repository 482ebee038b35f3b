/** Apache with mod_auth_gssapi, which refuses a token that it has seen before. */

import { chmodSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { freePort, NOBODY, needs, type Servers } from '../support/servers.ts'
import { KDC_PROGRAMS, type Kdc } from './kdc.ts'

const MODULES = '/usr/lib/apache2/modules'

export function needsApache(context: Mocha.Context): void {
  needs(context, 'apache2', ...KDC_PROGRAMS)
  if (existsSync(join(MODULES, 'mod_auth_gssapi.so'))) return
  console.log('      skipped, for there is no mod_auth_gssapi')
  context.skip()
}

export interface Apache {
  readonly url: string
  /** The same server as another origin. */
  readonly otherUrl: string
  /** `STATUS PRINCIPAL PATH` for each request so far, with `-` for nobody. */
  log(): string[]
}

/** `/near` leads to `/`, and `/far` to `/open` at the other origin, which tells in `x-given` what `authorization` it got. */
export async function startApache(servers: Servers, kdc: Kdc): Promise<Apache> {
  const port = await freePort()
  const folder = join(servers.folder, `apache-${port}`)
  const otherUrl = `http://127.0.0.1:${port}`
  mkdirSync(join(folder, 'www'), { recursive: true })
  chmodSync(folder, 0o777)
  for (const name of ['index.html', 'open', 'echo']) writeFileSync(join(folder, 'www', name), 'hello')
  const modules = ['mpm_event', 'authn_core', 'authz_core', 'authz_user', 'auth_gssapi', 'dir', 'alias', 'headers']
  const config = `ServerName localhost
Listen 127.0.0.1:${port}
PidFile ${folder}/pid
DefaultRuntimeDir ${folder}
ErrorLog ${folder}/error.log
CustomLog ${folder}/access.log "%>s %u %U"
${[...modules, 'http2'].map((name) => `LoadModule ${name}_module ${MODULES}/mod_${name}.so`).join('\n')}
Protocols h2c http/1.1
DocumentRoot ${folder}/www
MaxKeepAliveRequests 0
KeepAliveTimeout 60
<Location />
  AuthType GSSAPI
  AuthName mesh
  GssapiCredStore keytab:${kdc.keytab('HTTP/localhost')}
  Require valid-user
</Location>
<Location /near>
  Redirect 302 http://localhost:${port}/index.html
</Location>
<Location /far>
  Redirect 302 ${otherUrl}/open
</Location>
<Location /open>
  Require all granted
</Location>
<LocationMatch ^/(open|echo)>
  Header set x-given "expr=[%{req:authorization}]"
</LocationMatch>
`
  writeFileSync(join(folder, 'apache.conf'), config)
  const env = { ...process.env, ...kdc.environment, KRB5RCACHEDIR: folder }
  await servers.start('apache2', ['-f', join(folder, 'apache.conf'), '-DFOREGROUND'], port, { env, ...NOBODY })
  return {
    url: `http://localhost:${port}`,
    otherUrl,
    log: () => readFileSync(join(folder, 'access.log'), 'utf8').split('\n').slice(0, -1),
  }
}
