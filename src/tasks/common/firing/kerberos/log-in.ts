import type { KerberosClient, KerberosLogin } from '../../../sdk.ts'

export declare function logIn(login: KerberosLogin): Promise<KerberosClient & { close(): Promise<void> }>
