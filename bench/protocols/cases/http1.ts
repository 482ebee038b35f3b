/** HTTP/1.1 at nginx, plain and over TLS, beside wrk. */

import { wrk } from '../../peers/tools/wrk.ts'
import { startNginx } from '../../support/nginx.ts'
import type { Case } from '../case.ts'

const plain: Case = {
  name: 'http',
  title: 'HTTP/1.1 GET',
  method: 'nginx, one process, answers with 13 bytes; 64 connections that are kept, one request at a time on each.',
  needs: ['nginx'],
  start: async ({ folder, inside }) => {
    const nginx = await startNginx(folder, inside, null)
    return { ...nginx, url: nginx.http }
  },
  scenario: ({ url }) => ({ http: url }),
  peers: [{ tool: wrk, aim: 1.05 }],
}

const secure: Case = {
  ...plain,
  name: 'https',
  title: 'HTTP/1.1 GET over TLS',
  method: 'As without TLS; version 1.3, with one cipher for all (TLS_AES_128_GCM_SHA256).',
  needs: ['nginx', 'openssl'],
  start: async ({ folder, inside, certificate }) => {
    const nginx = await startNginx(folder, inside, certificate)
    return { ...nginx, url: nginx.https! }
  },
  peers: [{ tool: wrk, aim: 1.1 }],
}

export const cases: readonly Case[] = [plain, secure]
