/* The command line of curl 7.88.1. An option is written as `s,silent`: its letter, if it has one, and its long name. */

const switches = `s,silent S,show-error I,head i,include f,fail fail-with-body L,location v,verbose k,insecure G,get
  O,remote-name no-progress-meter retry-connrefused retry-all-errors V,version h,help`;
const withValue = `o,output X,request d,data data-ascii data-binary data-raw data-urlencode json H,header w,write-out
  m,max-time connect-timeout A,user-agent unix-socket u,user cacert resolve url retry retry-delay retry-max-time D,dump-header`;

/** These are accepted, but change nothing in a lab. */
const switchesWithoutEffect = '4,ipv4 compressed g,globoff http1.1 http2';
const withValueWithoutEffect = 'noproxy';

const notEmulated = `abstract-unix-socket alt-svc anyauth a,append aws-sigv4 basic capath E,cert cert-status cert-type ciphers
  compressed-ssh K,config connect-to C,continue-at b,cookie c,cookie-jar create-dirs create-file-mode crlf crlfile
  curves delegation digest q,disable disable-eprt disable-epsv disallow-username-in-url dns-interface dns-ipv4-addr
  dns-ipv6-addr dns-servers doh-cert-status doh-insecure doh-url egd-file engine etag-compare
  etag-save expect100-timeout fail-early false-start F,form form-escape form-string ftp-account
  ftp-alternative-to-user ftp-create-dirs ftp-method ftp-pasv P,ftp-port ftp-pret ftp-skip-pasv-ip ftp-ssl-ccc
  ftp-ssl-ccc-mode ftp-ssl-control happy-eyeballs-timeout-ms haproxy-protocol hostpubmd5 hostpubsha256 hsts http0.9 0,http1.0
  http2-prior-knowledge http3 http3-only ignore-content-length interface 6,ipv6 j,junk-session-cookies
  keepalive-time key key-type krb libcurl limit-rate l,list-only local-port location-trusted login-options mail-auth
  mail-from mail-rcpt mail-rcpt-allowfails M,manual max-filesize max-redirs metalink negotiate n,netrc netrc-file
  netrc-optional :,next no-alpn N,no-buffer no-clobber no-keepalive no-npn no-sessionid ntlm ntlm-wb oauth2-bearer
  output-dir Z,parallel parallel-immediate parallel-max pass path-as-is pinnedpubkey post301 post302 post303
  preproxy #,progress-bar proto proto-default proto-redir x,proxy proxy-anyauth proxy-basic proxy-cacert
  proxy-capath proxy-cert proxy-cert-type proxy-ciphers proxy-crlfile proxy-digest proxy-header proxy-insecure
  proxy-key proxy-key-type proxy-negotiate proxy-ntlm proxy-pass proxy-pinnedpubkey proxy-service-name
  proxy-ssl-allow-beast proxy-ssl-auto-client-cert proxy-tls13-ciphers proxy-tlsauthtype proxy-tlspassword
  proxy-tlsuser proxy-tlsv1 U,proxy-user proxy1.0 p,proxytunnel pubkey Q,quote random-file r,range rate raw
  e,referer J,remote-header-name remote-name-all R,remote-time remove-on-error request-target sasl-authzid sasl-ir
  service-name socks4 socks4a socks5 socks5-basic socks5-gssapi socks5-gssapi-nec socks5-gssapi-service
  socks5-hostname Y,speed-limit y,speed-time ssl ssl-allow-beast ssl-auto-client-cert ssl-no-revoke ssl-reqd
  ssl-revoke-best-effort 2,sslv2 3,sslv3 stderr styled-output suppress-connect-headers tcp-fastopen tcp-nodelay
  t,telnet-option tftp-blksize tftp-no-options z,time-cond tls-max tls13-ciphers tlsauthtype tlspassword tlsuser
  1,tlsv1 tlsv1.0 tlsv1.1 tlsv1.2 tlsv1.3 tr-encoding trace trace-ascii trace-time T,upload-file url-query
  B,use-ascii xattr
  eprt epsv ftp-ssl ftp-ssl-reqd`;

interface Option {
  readonly letter: string | undefined;
  readonly name: string;
  readonly kind: 'switch' | 'value' | 'not emulated';
}

const optionsIn = (list: string, kind: Option['kind']): Option[] =>
  list.split(/\s+/).map((entry) => {
    const [, letter, name = ''] = /^(?:(.),)?(.*)/.exec(entry) ?? [];
    return { letter, name, kind };
  });

const table: readonly Option[] = [
  ...optionsIn(`${switches} ${switchesWithoutEffect}`, 'switch'),
  ...optionsIn(`${withValue} ${withValueWithoutEffect}`, 'value'),
  ...optionsIn(notEmulated, 'not emulated'),
];

/** The options that `curl --help` lists. */
export const emulatedOptions: readonly string[] = [...optionsIn(switches, 'switch'), ...optionsIn(withValue, 'value')]
  .toSorted((a, b) => (a.name < b.name ? -1 : 1))
  .map(({ letter, name, kind }) => `${letter ? `-${letter},` : '   '} --${name}${kind === 'value' ? ' <value>' : ''}`);

export const HELP_HINT = "curl: try 'curl --help' or 'curl --manual' for more information\n";

/** A command line that curl refuses. The message is all that it prints. */
export class UsageError extends Error {}

const misused = (word: string, why: string): UsageError => new UsageError(`curl: option ${word}: ${why}\n${HELP_HINT}`);

/** The options of a command line, by their long names. */
export class CurlOptions {
  /** In the order of the command line, where a URL counts as `--url`. */
  #given: (readonly [name: string, value: string])[] = [];

  /** @throws UsageError */
  constructor(args: readonly string[]) {
    const rest = [...args];
    for (let word = rest.shift(); word !== undefined; word = rest.shift())
      if (word === '--') for (const url of rest.splice(0)) this.#given.push(['url', url]);
      else if (word.startsWith('--')) this.#readLong(word, rest);
      else if (word.startsWith('-')) this.#readLetters(word, rest);
      else this.#given.push(['url', word]);
  }

  has(name: string): boolean {
    return this.#given.some(([each]) => each === name);
  }

  value(name: string): string | undefined {
    return this.values(name).at(-1);
  }

  values(name: string): string[] {
    return this.entries([name]).map(([, value]) => value);
  }

  /** Every use of these options, in order. */
  entries(names: readonly string[]): (readonly [name: string, value: string])[] {
    return this.#given.filter(([name]) => names.includes(name));
  }

  /** A long name may be shortened as long as it stays unambiguous, and `--no-NAME` turns a switch off. */
  #readLong(word: string, rest: string[]): void {
    const positive = (name: string): string => name.replace(/^no-/, '');
    const typed = word.slice(2);
    const exact = table.filter(({ name }) => positive(name) === positive(typed));
    const [option, other] =
      exact.length > 0 ? exact : table.filter(({ name }) => positive(name).startsWith(positive(typed)));
    if (!option) throw misused(word, 'is unknown');
    if (other) throw misused(word, 'is ambiguous');
    if (option.kind === 'not emulated' || typed.startsWith('no-') === option.name.startsWith('no-'))
      this.#add(option, word, rest);
    else if (option.kind === 'value') throw misused(word, "used '--no-' for option that isn't a boolean");
    else this.#given = this.#given.filter(([name]) => name !== option.name);
  }

  #readLetters(word: string, rest: string[]): void {
    if (word === '-') throw misused(word, 'is unknown');
    for (let at = 1; at < word.length; at++) {
      const option = table.find(({ letter }) => letter === word[at]);
      if (!option) throw misused(word, 'is unknown');
      const attached = option.kind === 'value' ? word.slice(at + 1) : '';
      this.#add(option, word, attached === '' ? rest : [attached]);
      if (option.kind === 'value') return;
    }
  }

  #add({ name, kind }: Option, word: string, rest: string[]): void {
    if (kind === 'not emulated') throw new UsageError(`curl: option --${name} is not emulated by Swarmbox\n`);
    const value = kind === 'value' ? rest.shift() : '';
    if (value === undefined) throw misused(word, 'requires parameter');
    if (
      ['max-time', 'connect-timeout', 'retry', 'retry-delay', 'retry-max-time'].includes(name) &&
      !/^(\d+\.?\d*|\.\d+)$/.test(value)
    )
      throw misused(word, 'expected a proper numerical parameter');
    this.#given.push([name, value]);
  }
}
