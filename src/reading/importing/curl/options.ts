/** The options of curl: which take a value, and which say nothing of the request. From its manual. */

const names = (text: string): ReadonlySet<string> => new Set(text.trim().split(/\s+/))

const SHORT: ReadonlyMap<string, string> = new Map(
  [
    ...names(`0=http1.0 1=tlsv1 2=sslv2 3=sslv3 4=ipv4 6=ipv6 #=progress-bar :=next a=append A=user-agent b=cookie
    B=use-ascii c=cookie-jar C=continue-at d=data D=dump-header e=referer E=cert f=fail F=form g=globoff G=get h=help
    H=header i=include I=head j=junk-session-cookies J=remote-header-name k=insecure K=config l=list-only L=location
    m=max-time M=manual n=netrc N=no-buffer o=output O=remote-name p=proxytunnel P=ftp-port q=disable Q=quote r=range
    R=remote-time s=silent S=show-error t=telnet-option T=upload-file u=user U=proxy-user v=verbose V=version w=write-out
    x=proxy X=request y=speed-time Y=speed-limit z=time-cond Z=parallel`),
  ].map((pair) => [pair[0]!, pair.slice(2)]),
)

const WITH_VALUE =
  names(`abstract-unix-socket alt-svc aws-sigv4 cacert capath cert cert-type ciphers config connect-timeout
  connect-to continue-at cookie cookie-jar create-file-mode crlfile curves data data-ascii data-binary data-raw
  data-urlencode delegation dns-interface dns-servers doh-url dump-header engine etag-compare etag-save expect100-timeout
  form form-string ftp-port header hsts interface json keepalive-time key key-type krb libcurl limit-rate local-port
  login-options mail-from mail-rcpt max-filesize max-redirs max-time netrc-file noproxy oauth2-bearer output output-dir
  parallel-max pass pinnedpubkey preproxy proto proto-default proto-redir proxy proxy-cacert proxy-cert proxy-header
  proxy-key proxy-user quote range rate referer request request-target resolve retry retry-delay retry-max-time
  service-name socks4 socks4a socks5 socks5-hostname speed-limit speed-time stderr telnet-option time-cond tls-max
  tls13-ciphers trace trace-ascii unix-socket upload-file url url-query user user-agent variable write-out
  dns-ipv4-addr dns-ipv6-addr ech egd-file ftp-account ftp-alternative-to-user ftp-method ftp-ssl-ccc-mode
  happy-eyeballs-timeout-ms haproxy-clientip hostpubmd5 hostpubsha256 ip-tos ipfs-gateway keepalive-cnt mail-auth
  proxy-capath proxy-cert-type proxy-ciphers proxy-crlfile proxy-key-type proxy-pass proxy-pinnedpubkey
  proxy-service-name proxy-tls13-ciphers proxy-tlsauthtype proxy-tlspassword proxy-tlsuser proxy1.0 pubkey random-file
  sasl-authzid socks5-gssapi-service tftp-blksize tlsauthtype tlspassword tlsuser trace-config vlan-priority`)

/** About what curl prints and keeps, or what is so in a suite anyway. */
export const HARMLESS = names(`basic cookie-jar create-dirs disable dump-header fail fail-early fail-with-body globoff
  http1.1 include no-buffer no-progress-meter output output-dir progress-bar raw remote-header-name remote-name
  remote-name-all remote-time show-error show-headers silent stderr tcp-nodelay trace trace-ascii trace-time verbose
  write-out`)

/** Without a value, beside those that have a letter or are harmless. */
const SWITCHES = names(`anyauth compressed digest http2 http2-prior-knowledge http3 location-trusted negotiate ntlm
  path-as-is ssl`)

const KNOWN = new Set([...SHORT.values(), ...WITH_VALUE, ...HARMLESS, ...SWITCHES])

/** curl takes the beginning of a name, where no other begins so. */
function longName(written: string): string {
  const [only, ...more] = KNOWN.has(written) ? [] : [...KNOWN].filter((name) => name.startsWith(written))
  return only !== undefined && more.length === 0 ? only : written
}

/** Word processors make one dash of one hyphen or of two. */
function withHyphens(word: string): string {
  const [, name] = /^-?[–—]([A-Za-z][\w.-]*)$/.exec(word) ?? []
  return name === undefined ? word : `${KNOWN.has(name) || name.includes('-') ? '--' : '-'}${name}`
}

/** Nobody writes `100` for a host, which curl would read as 0.0.0.100. */
export const looksLikeUrl = (word: string): boolean =>
  /^([a-z]+:\/\/|localhost\b|\uFDD0|[\w.-]+(\.\w+\/|:\d+(\/|$)))/i.test(word)

export type Option = readonly [name: string, value: string]

/** By their long names, in order; a word that is no option is a `url`. `--next` begins another list. */
export function optionsOf(words: readonly string[]): Option[][] {
  const lists: Option[][] = [[]]
  let at = 0
  // What follows an option that is not known here is its value rather than a host to fire at.
  const takesValue = (name: string) =>
    WITH_VALUE.has(name) ||
    (!KNOWN.has(name) && !words[at]?.startsWith('-') && !looksLikeUrl(words[at] ?? '') && words.some(looksLikeUrl))
  const add = (name: string, joined: string | undefined) => {
    if (name === 'next') lists.push([])
    else if (name.startsWith('no-') && KNOWN.has(name.slice(3)))
      lists.push(lists.pop()!.filter(([other]) => other !== name.slice(3)))
    else if (WITH_VALUE.has(name) && (joined ?? words[at]) === undefined)
      lists.at(-1)!.push([`${name} without its value`, ''])
    else lists.at(-1)!.push([name, takesValue(name) ? (joined ?? words[at++] ?? '') : ''])
  }
  while (at < words.length) {
    const word = withHyphens(words[at++]!)
    const long = /^--([\w.-]+)(?:=(.*))?$/s.exec(word)
    if (long) add(longName(long[1]!), long[2])
    else if (word === '--' || word.trim() === '') continue
    else if (!word.startsWith('-')) add('url', word)
    else {
      for (let index = 1; index < word.length; index++) {
        const name = SHORT.get(word[index]!) ?? 'unknown'
        add(name, word.slice(index + 1) || undefined)
        if (WITH_VALUE.has(name)) break
      }
    }
  }
  return lists
}
