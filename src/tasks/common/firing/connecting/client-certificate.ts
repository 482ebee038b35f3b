/** Certificates: those of authorities, and a client's own with its key, checked before the start, when what is wrong with them can still be said. */

import { createPrivateKey, type KeyObject, type X509Certificate } from 'node:crypto'
import { createSecureContext, type SecureContext } from 'node:tls'
import { VajraError } from '../../../../base/errors.ts'
import { derOf, openPkcs12, readCertificate, readDerKey } from '../../../../credentials/certificate-formats.ts'
import { at, type CredentialSource, resolveText } from '../../../../credentials/credential-source.ts'
import type { MutualTls } from '../../../../suite/contents/auth-spec.ts'
import type { TlsSettings } from '../../../../suite/contents/connection-spec.ts'
import type { AttachedFiles } from '../../../../suite/contents/file-spec.ts'

/** A whole store of authorities is some 200 kB. */
const MOST_CA_BYTES = 1024 * 1024

const NO_CERTIFICATES = 'has no certificates, or a broken one'
const CERTIFICATES_HINT = 'refer to one or more certificates in PEM'

const BLOCK = /-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g

/**
 * What TLS connections of a request are made with; read once, so that no connection has to.
 *
 * @param path where it stands in the suite
 * @param now wall-clock time, in milliseconds since 1970
 * @param trusted authorities that are trusted beside those of `mtls.ca`; none for the usual ones
 * @throws VajraError `TASK_SETUP_FAILED`: a reference cannot be resolved, or what it refers to cannot be used
 */
export async function resolveCertificate(
  mtls: MutualTls,
  path: string,
  source: CredentialSource,
  now: number,
  trusted: readonly string[] = [],
): Promise<SecureContext> {
  const resolve = async (key: keyof MutualTls, mostBytes?: number): Promise<string | undefined> => {
    const reference = mtls[key]
    if (reference === undefined) return undefined
    if (key === 'passphrase') return at(`${path}.mtls.${key}`, resolveText(reference, source))
    const limits = { takesDer: true, ...(mostBytes === undefined ? {} : { mostBytes }) } as const
    return cleanPem(await at(`${path}.mtls.${key}`, resolveText(reference, source, limits)))
  }
  const [cert = '', givenKey, ca, passphrase] = await Promise.all([
    resolve('cert'),
    resolve('key'),
    resolve('ca', MOST_CA_BYTES),
    resolve('passphrase'),
  ])
  const refuse = (part: keyof MutualTls, why: string, hint: string): VajraError =>
    new VajraError('TASK_SETUP_FAILED', `${path}.mtls.${part}: ${mtls[part]} ${why}`, { hint })
  const own = ca === undefined ? undefined : readAuthorities(ca)
  if (own?.length === 0) throw refuse('ca', NO_CERTIFICATES, CERTIFICATES_HINT)
  const all = [...(own ?? []), ...trusted]
  const authorities = all.length === 0 ? {} : { ca: all }
  const der = derOf(cert)
  const certificate = readCertificate(der ?? cert)
  if (certificate === undefined && der !== undefined) {
    const opened = openPkcs12(der, passphrase, authorities)
    if ('why' in opened) throw refuse(opened.part, opened.why, opened.hint)
    if (opened.certificate !== undefined) checkTime(opened.certificate, now, refuse)
    return opened.context
  }
  if (certificate === undefined) throw refuse('cert', 'is not a certificate', 'refer to a certificate in PEM')
  checkTime(certificate, now, refuse)
  const key = readKey(givenKey ?? cert, passphrase, givenKey === undefined, refuse)
  if (!certificate.checkPrivateKey(key)) {
    throw refuse(
      givenKey === undefined ? 'cert' : 'key',
      'is not the key of the certificate',
      'refer to the key that the certificate was made for',
    )
  }
  return createSecureContext({
    cert: der === undefined ? cert : certificate.toString(),
    key: key.export({ type: 'pkcs8', format: 'pem' }),
    ...authorities,
  })
}

/** All certificates of a text; none where one of them is broken. */
function readAuthorities(ca: string): string[] {
  const all = [derOf(ca) ?? ca.match(BLOCK) ?? []].flat().map((one) => readCertificate(one)?.toString())
  return all.every((one) => one !== undefined) ? all : []
}

/**
 * The authorities of `tls.ca`: of a file that has come with the run, or of what a reference leads to.
 *
 * @param files undefined where none have come, as before a run: whether that one is good shows when it has
 * @throws VajraError `TASK_SETUP_FAILED`: it cannot be resolved, or has no certificates
 */
export async function resolveAuthorities(
  { ca, path }: TlsSettings,
  source: CredentialSource,
  files: AttachedFiles | undefined,
): Promise<readonly string[]> {
  if (ca === undefined || (typeof ca === 'object' && files === undefined)) return []
  const text =
    typeof ca === 'string'
      ? await at(`${path}.ca`, resolveText(ca, source, { takesDer: true, mostBytes: MOST_CA_BYTES }))
      : textOf(Buffer.from(files?.get(ca.file) ?? []))
  const authorities = readAuthorities(cleanPem(text))
  if (authorities.length > 0) return authorities
  const named = typeof ca === 'string' ? ca : ca.file
  throw new VajraError('TASK_SETUP_FAILED', `${path}.ca: ${named} ${NO_CERTIFICATES}`, { hint: CERTIFICATES_HINT })
}

/** DER as base64, which stands for it. */
function textOf(file: Buffer): string {
  return file[0] === 0x30 ? file.toString('base64') : file.toString('utf8')
}

/**
 * PEM as the library reads it. Variables and secret stores often have `\n` for line ends, quotes around the whole, or
 * lines that are indented as in the YAML they come from; none of that can be a part of it.
 */
function cleanPem(text: string): string {
  return text.replace(/(?:\\r)?\\n|\r\n?/g, '\n').replace(/^[\ufeff \t"']+|[ \t"']+$/gm, '')
}

type Refuse = (part: keyof MutualTls, why: string, hint: string) => VajraError

function checkTime({ validFromDate, validToDate }: X509Certificate, now: number, refuse: Refuse): void {
  if (validToDate.getTime() < now) {
    throw refuse('cert', `has expired at ${validToDate.toISOString()}`, 'put one in its place that is valid')
  }
  if (validFromDate.getTime() > now) {
    throw refuse('cert', `is not valid before ${validFromDate.toISOString()}`, 'check it, and the clock of the node')
  }
}

function readKey(key: string, passphrase: string | undefined, isBeside: boolean, refuse: Refuse): KeyObject {
  const part = isBeside ? 'cert' : 'key'
  const der = derOf(key)
  try {
    if (der !== undefined) return readDerKey(der, passphrase)
    return createPrivateKey({ key, ...(passphrase === undefined ? {} : { passphrase }) })
  } catch {
    // The library's own words differ from version to version, and are about its insides.
    if (/^-----BEGIN ENCRYPTED |^Proc-Type: 4,ENCRYPTED/m.test(key)) {
      if (passphrase !== undefined) throw refuse('passphrase', 'does not open the key', 'check the passphrase')
      throw refuse(part, 'is encrypted', 'give a reference to its passphrase as `passphrase`')
    }
    if (isBeside) throw refuse('cert', 'has no private key beside the certificate', 'refer to it as `key`')
    throw refuse('key', 'is not a private key', 'refer to a private key in PEM or DER')
  }
}
