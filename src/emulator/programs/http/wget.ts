import { utf8Length, type Process } from '../../host/index.ts';
import { second, type Co } from '../../sim/index.ts';
import { headersIn, headOf, reasonOf } from '../../text/http.ts';
import { strftime } from '../../text/strftime.ts';
import { isBusybox } from '../shared/busybox.ts';
import { Failure, NotEmulated, program, readOptions } from '../shared/options.ts';
import { below } from '../shared/paths.ts';
import { parseUrl, sendRequest, withTimeout, type Address, type Answer } from './client.ts';
import { authoritiesIn, distrust, greet, mismatch } from './tls.ts';

/** wget's message for a network error, in which BusyBox and GNU differ. */
function faultMessage(self: Process, address: Address, ip: string | undefined, fault: string): string {
  if (fault === 'no TLS')
    return isBusybox(self)
      ? 'wget: error getting response: Connection reset by peer\n'
      : 'connected.\nOpenSSL: error:0A00010B:SSL routines::wrong version number\nUnable to establish SSL connection.\n';
  const first = fault.charAt(0).toUpperCase() + fault.slice(1);
  if (isBusybox(self)) {
    if (fault === 'no such host') return `wget: bad address '${address.host}'\n`;
    const words =
      {
        'no route to host': 'Host is unreachable',
        'network is unreachable': 'Network unreachable',
        'connection timed out': 'Operation timed out',
      }[fault] ?? first;
    return `wget: can't connect to remote host (${ip ?? address.host}): ${words}\n`;
  }
  if (fault === 'no such host') return `wget: unable to resolve host address ‘${address.host}’\n`;
  return `failed: ${first}.\n`;
}

/** What wget says about a server's certificate that it does not accept: with GnuTLS, or Alpine's with OpenSSL. */
function* refusal(self: Process, address: Address, authorities: string | undefined): Co<string | undefined> {
  const chain = yield* greet(self, address);
  // The request meets the same fault, if there is one.
  if (chain === undefined || typeof chain === 'string') return undefined;
  const doubt = distrust(self, chain, authorities === undefined ? undefined : (authoritiesIn(self, authorities) ?? []));
  const { host } = address;
  const isOther = mismatch(chain[0], host) !== undefined;
  if (doubt === undefined && !isOther) return undefined;
  if (isBusybox(self))
    return `ssl_client: ${host}: certificate verification failed: ${doubt ?? 'hostname mismatch'}\nwget: error getting response: Connection reset by peer\n`;
  const problems = [
    ...(doubt === undefined ? [] : [`ERROR: The certificate of ‘${host}’ is not trusted.`]),
    ...(doubt === undefined
      ? []
      : [
          `ERROR: The certificate of ‘${host}’ ${doubt.endsWith('expired') ? 'has expired' : "doesn't have a known issuer"}.`,
        ]),
    ...(isOther ? [`The certificate's owner does not match hostname ‘${host}’`] : []),
  ];
  return `connected.\n${problems.join('\n')}\n`;
}

/** Downloads files over HTTP. */
export const main = program(function* (self) {
  const options = yield* readOptions(
    self,
    `q|quiet no-verbose O|output-document= P|directory-prefix= T|timeout= t|tries= spider S|server-response header=
    U|user-agent= post-data= no-check-certificate ca-certificate=`,
    {
      args: self.argv.slice(1).map((word) => (word === '-nv' ? '--no-verbose' : word)),
      // The lab has only IPv4 and no proxies or caches, and no download stops halfway.
      inert: '4|inet4-only Y= proxy=? no-proxy no-cache c|continue',
      status: 2,
    },
  );
  const [url] = options.operands;
  if (url === undefined)
    throw new Failure("missing URL\nUsage: wget [OPTION]... [URL]...\n\nTry `wget --help' for more options.");
  const address = parseUrl(url);
  if (!address) throw new Failure(`${url}: Unsupported scheme.`);
  if (options.operands.length > 1) throw new NotEmulated('downloading several URLs at once');
  // BusyBox accepts --no-verbose and --tries, but ignores them.
  const isBrief = options.has('no-verbose') && !isBusybox(self);
  const tries = isBusybox(self) ? 1 : Number(options.value('t') ?? 1) || Infinity;
  const quiet = options.has('q');
  // All requests use the same one of the name's addresses.
  const ip = self.space.lookup(address.host)?.[0];
  if (!quiet && !isBrief && !isBusybox(self))
    yield* self.printError(
      `--${strftime('%F %T', self.clock.now)}--  ${/^\w+:/.test(url) ? url : `http://${url}`}\nConnecting to ${address.host}:${address.port}... `,
    );
  else if (!quiet && !isBrief && ip !== undefined) {
    const named = /^(?:\w+:\/\/)?(?:[^@/]*@)?([^/?#]+)/.exec(url)?.[1] ?? address.host;
    yield* self.printError(`Connecting to ${named} (${ip}:${address.port})\n`);
  }
  const refused =
    address.secure && !options.has('no-check-certificate')
      ? yield* refusal(self, { ...address, ip }, options.value('ca-certificate'))
      : undefined;
  if (refused !== undefined) {
    if (!quiet || isBusybox(self)) yield* self.printError(refused);
    return isBusybox(self) ? 1 : 5;
  }
  const limit = Number(options.value('T') ?? Infinity) * second;
  const body = options.value('post-data');
  const headers = {
    host: address.port === 80 ? address.host : `${address.host}:${address.port}`,
    'user-agent': options.value('U') ?? 'Wget',
    connection: 'close',
    ...(body === undefined ? {} : { 'content-type': 'application/x-www-form-urlencoded' }),
    ...headersIn(options.values('header')),
  };
  const request = body === undefined ? { method: 'GET', headers } : { method: 'POST', headers, body };
  const attempt = (): Co<Answer | undefined> =>
    withTimeout(self, limit, (process) => sendRequest(process, { ...address, ip }, request));
  let answer = yield* attempt();
  for (let n = 1; answer === undefined && n < tries; n++) {
    yield* self.sleep(Math.min(n, 10) * second);
    answer = yield* attempt();
  }
  if (answer === undefined || typeof answer === 'string') {
    if (!quiet || isBusybox(self))
      yield* self.printError(
        answer === undefined ? 'wget: download timed out\n' : faultMessage(self, address, ip, answer),
      );
    return isBusybox(self) ? 1 : 4;
  }
  const { response, text } = answer;
  if (!quiet && !isBrief && !isBusybox(self))
    yield* self.printError(
      `connected.\nHTTP request sent, awaiting response... ${response.status} ${reasonOf(response.status)}\n`,
    );
  if (options.has('S')) yield* self.printError(`  ${headOf(response, text).trimEnd().replaceAll('\r\n', '\n  ')}\n`);
  if (response.status >= 400) {
    if (isBusybox(self))
      yield* self.printError(`wget: server returned error: HTTP/1.1 ${response.status} ${reasonOf(response.status)}\n`);
    else if (!quiet)
      yield* self.printError(
        `${strftime('%F %T', self.clock.now)} ERROR ${response.status}: ${reasonOf(response.status)}.\n`,
      );
    return isBusybox(self) ? 1 : 8;
  }
  if (options.has('spider')) return 0;
  const folder = options.value('P');
  if (folder !== undefined) self.disk.mkdir(self.resolve(folder), { parents: true });
  const name = address.target.split('?')[0]?.split('/').pop() || 'index.html';
  const target = options.value('O') ?? (folder === undefined ? name : below(folder, name));
  if (target === '-') yield* self.print(text);
  else {
    const file = yield* self.open(target, 'w');
    yield* file.write(text);
    file.close();
    if (!quiet)
      yield* self.printError(
        isBusybox(self)
          ? `saving to '${target}'\n${target.padEnd(20)} 100% |${'*'.repeat(32)}| ${String(utf8Length(text)).padStart(5)}  0:00:00 ETA\n'${target}' saved\n`
          : `‘${target}’ saved [${utf8Length(text)}]\n`,
      );
  }
  return 0;
});
