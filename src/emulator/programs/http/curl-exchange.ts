import type { HttpRequest, Process } from '../../host/index.ts';
import type { Co } from '../../sim/index.ts';
import { sendRequest, type Address, type Answer, type Fault } from './client.ts';
import type { CurlOptions } from './curl-options.ts';
import { AUTHORITIES, authoritiesIn, distrust, greet, handshake, mismatch } from './tls.ts';

/** The problem with a server's certificate. */
export interface Refusal {
  readonly refusal: string;
}

/** Checks the certificate of a server over TLS. Returns nothing if it is trusted, or if `-k` says that it need not be. */
function* checkServer(self: Process, to: Address, options: CurlOptions, made: string): Co<Refusal | Fault | undefined> {
  const chain = yield* greet(self, to);
  if (typeof chain === 'string') return chain;
  if (chain === undefined) {
    if (options.has('verbose')) yield* self.printError(made);
    return undefined;
  }
  const own = options.value('cacert');
  const verdict = {
    file: options.has('insecure') ? undefined : (own ?? AUTHORITIES),
    doubt: distrust(self, chain, own === undefined ? undefined : authoritiesIn(self, own)),
    mismatch: mismatch(chain[0], to.host),
  };
  if (options.has('verbose')) yield* self.printError(made + handshake(chain, to.host, verdict));
  if (verdict.file === undefined) return undefined;
  if (verdict.doubt !== undefined) return { refusal: `SSL certificate problem: ${verdict.doubt}` };
  return verdict.mismatch === undefined ? undefined : { refusal: `SSL: ${verdict.mismatch}` };
}

/** The request as `curl -v` shows it. */
const shown = (to: Address, { method, headers }: Omit<HttpRequest, 'target'>): string =>
  `> ${method} ${to.target} HTTP/1.1\n${Object.entries(headers)
    .map(([k, v]) => `> ${k.replace(/(^|-)[a-z]/g, (c) => c.toUpperCase())}: ${v}\n`)
    .join('')}>\n`;

/** Connects, sends one request and returns the answer. With `-v` it tells what it does. */
export function* ask(
  self: Process,
  to: Address,
  request: Omit<HttpRequest, 'target'>,
  options: CurlOptions,
): Co<Answer | Refusal> {
  const say = function* (text: string): Co<void> {
    if (options.has('verbose')) yield* self.printError(text);
  };
  const { host, port } = to;
  const ip = to.ip ?? self.space.lookup(host)?.[0];
  if (to.ip !== undefined)
    yield* say(`* Added ${host}:${port}:${to.ip} to DNS cache\n* Hostname ${host} was found in DNS cache\n`);
  if (ip !== undefined) yield* say(`*   Trying ${ip}:${port}...\n`);
  const made = `* Connected to ${host} (${ip ?? ''}) port ${port} (#0)\n`;
  if (to.secure) {
    const problem = yield* checkServer(self, to, options, made);
    if (problem !== undefined) {
      yield* say('* Closing connection 0\n');
      return problem;
    }
    yield* say(shown(to, request));
  }
  const answer = yield* sendRequest(self, to, request, options.value('unix-socket'));
  if (!to.secure && typeof answer === 'object') yield* say(made + shown(to, request));
  return answer;
}
