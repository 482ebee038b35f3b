/** JSON Schemas of logins, and of who a caller is. */

import { PROOFS, ROLES } from '../access/roles.ts'
import { instant, object, orNull, text } from './parts/schema-parts.ts'

const caller = {
  name: orNull(text),
  role: { ...text, enum: ROLES },
  via: { ...text, enum: PROOFS, description: 'how the caller is known; open where the API asks nobody' },
  expiresAt: orNull(instant),
}

export const Password = object({ username: text, password: { ...text, format: 'password' } })

export const Login = object({ token: { ...text, description: 'to be sent as the bearer token' }, ...caller })

export const Identity = object({ ...caller, subject: { ...text, description: 'sub of an OIDC token' } }, ['subject'])
