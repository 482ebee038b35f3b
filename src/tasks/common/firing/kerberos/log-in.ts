/** Kerberos as the SDK offers it. */

import type { KerberosClient, KerberosLogin } from '../../../sdk.ts'
import { Conversation } from './conversation.ts'
import { Gss } from './gss.ts'
import { inTurnSoon } from './kdc-turn.ts'
import { systemLibrary, words } from './library.ts'
import { negotiationOf } from './spnego.ts'
import { TicketKeeper } from './ticket-keeper.ts'
import { Tickets } from './tickets.ts'

/** @throws KerberosError */
export async function logIn(login: KerberosLogin): Promise<KerberosClient & { close(): Promise<void> }> {
  const gss = new Gss(await systemLibrary())
  const first = await inTurnSoon(
    () => Tickets.get(gss, login),
    (late) => late.release(),
  )
  const keeper = new TicketKeeper(gss, login, first)
  const open = new Set<Conversation>()
  return {
    principal: first.principal,
    async negotiate(service) {
      const tickets = await keeper.take(service)
      const context = words()
      try {
        return negotiationOf((await tickets.step(context, service)).token).toString('base64')
      } finally {
        gss.end(context)
        void tickets.release()
      }
    },
    begin: (service) => new Conversation(gss, keeper, service, open),
    close() {
      for (const conversation of open) conversation.close()
      return keeper.close()
    },
  }
}
