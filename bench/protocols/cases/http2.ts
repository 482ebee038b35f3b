/** HTTP/2 at nginx, plain and over TLS, beside h2load. */

import { spawn } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { until } from '../../../examples/support/asking.ts'
import { freePort } from '../../../test/protocols/support/servers.ts'
import type { Tool } from '../../peers/tool.ts'
import { h2load } from '../../peers/tools/h2load.ts'
import type { Case, Place, Server } from '../case.ts'

const streams: Tool = {
  ...h2load,
  closed: ({ connections, seconds, url }) => ({
    args: ['h2load', '-t1', '-c1', `-m${connections}`, `-D${seconds}`, url],
  }),
}

/** @param certificate null for h2c */
async function start({ folder, inside, certificate }: Place): Promise<Server> {
  const [port, counting] = [await freePort(), await freePort()]
  const tls =
    certificate &&
    `ssl_certificate ${certificate.cert}; ssl_certificate_key ${certificate.key};
    ssl_protocols TLSv1.3; ssl_conf_command Ciphersuites TLS_AES_128_GCM_SHA256;`
  writeFileSync(
    join(folder, 'nginx.conf'),
    `daemon off; master_process off; pid nginx.pid; events {}
http {
  access_log off; keepalive_requests 1000000000;
  ${['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map((name) => `${name}_temp_path ${name};`).join(' ')}
  server { listen 127.0.0.1:${counting}; location / { stub_status; } }
  server {
    listen 127.0.0.1:${port} ${tls === null ? '' : 'ssl'} http2; ${tls ?? ''}
    location / { default_type text/plain; return 200 "hello, world\\n"; }
  }
}`,
  )
  const [command = '', ...args] = [...inside, 'nginx', '-p', folder, '-c', 'nginx.conf', '-e', 'error.log']
  const child = spawn(command, args, { stdio: ['ignore', 'ignore', 'inherit'] })
  let asked = 0
  const count = async (): Promise<number> => {
    const text = await (await fetch(`http://127.0.0.1:${counting}/`)).text()
    return Number(/requests\s+\d+ \d+ (\d+)/.exec(text)?.[1]) - ++asked
  }
  await until('nginx to be ready', 5000, async () => (await count()) >= 0)
  const url = `${tls === null ? 'http' : 'https'}://127.0.0.1:${port}/`
  return { url, pid: child.pid!, count, kill: () => child.kill('SIGKILL') }
}

const plain: Case = {
  name: 'h2c',
  title: 'HTTP/2 GET, 64 streams',
  method: 'nginx, one process, answers with 13 bytes; 64 streams at once on one connection, without TLS.',
  needs: ['nginx'],
  start: (place) => start({ ...place, certificate: null }),
  scenario: ({ url }) => ({ http: { url, version: 2 } }),
  peers: [{ tool: streams, aim: 1.3 }],
}

const secure: Case = {
  ...plain,
  name: 'h2',
  title: 'HTTP/2 GET over TLS, 64 streams',
  method: 'As without TLS; version 1.3, with one cipher for all (TLS_AES_128_GCM_SHA256).',
  needs: ['nginx', 'openssl'],
  start,
}

export const cases: readonly Case[] = [plain, secure]
