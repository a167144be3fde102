import { unescape } from '../../bash/echo.ts';
import { utf8Length, type Process } from '../../host/index.ts';
import { second, type Co } from '../../sim/index.ts';
import { encodeUtf8 } from '../../sim/utf8.ts';
import { encodeBase64 } from '../../text/base64.ts';
import { headersIn, headOf } from '../../text/http.ts';
import { oneOf, program } from '../shared/options.ts';
import { parseUrl, withTimeout, type Address, type Fault } from './client.ts';
import { dataOf } from './curl-data.ts';
import { ask } from './curl-exchange.ts';
import { CurlOptions, emulatedOptions, HELP_HINT, UsageError } from './curl-options.ts';
import { authoritiesIn } from './tls.ts';

/** curl's exit codes and messages. */
function failure(fault: Fault | 'too slow' | 'no answer', address: Address, waited: number): [number, string] {
  const after = `after ${Math.round(waited / 1000)} ms`;
  switch (fault) {
    case 'no such host':
      return [6, `Could not resolve host: ${address.host}`];
    case 'connection reset by peer':
      return [56, 'Recv failure: Connection reset by peer'];
    case 'no TLS':
      return [35, 'OpenSSL/3.0.17: error:0A00010B:SSL routines::wrong version number'];
    case 'too slow':
      return [28, `Connection timed out after ${Math.round(waited / 1000)} milliseconds`];
    case 'no answer':
      return [28, `Operation timed out after ${Math.round(waited / 1000)} milliseconds with 0 bytes received`];
    case 'connection timed out':
      return [28, `Failed to connect to ${address.host} port ${address.port} ${after}: Couldn't connect to server`];
    default:
      return [7, `Failed to connect to ${address.host} port ${address.port} ${after}: Couldn't connect to server`];
  }
}

const hasConnected = ({ space: { plug }, hostPid }: Process): boolean =>
  plug.flows.some(({ pid, legs, ends }) => pid === hostPid && legs[0]?.from === plug && ends.length > 0);

function requestOf(
  options: CurlOptions,
  body: string | undefined,
): { method: string; headers: Record<string, string>; body?: string } {
  const hasData = body !== undefined;
  const headers: Record<string, string> = { 'user-agent': options.value('user-agent') ?? 'curl/7.88.1', accept: '*/*' };
  if (options.has('json')) headers['content-type'] = headers['accept'] = 'application/json';
  else if (hasData) headers['content-type'] = 'application/x-www-form-urlencoded';
  const user = options.value('user');
  if (user !== undefined) headers['authorization'] = `Basic ${encodeBase64(encodeUtf8(user))}`;
  Object.assign(headers, headersIn(options.values('header')));
  const method = options.value('request') ?? (options.has('head') ? 'HEAD' : hasData ? 'POST' : 'GET');
  return { method, headers, ...(hasData ? { body } : {}) };
}

/** Text that curl adds when it rejects a certificate. */
const DISTRUST = `More details here: https://curl.se/docs/sslcerts.html

curl failed to verify the legitimacy of the server and therefore could not
establish a secure connection to it. To learn more about this situation and
how to fix it, please visit the web page mentioned above.`;

/** `--resolve HOST:PORT:ADDRESS`: an address to use in place of the name server's answer. */
function addressFor(address: Address, resolve: readonly string[]): Address {
  const [, ip] =
    resolve
      .map((each) => /^(.*:\d+):(.*)$/.exec(each)?.slice(1) ?? [])
      .find(([at]) => at === `${address.host}:${address.port}`) ?? [];
  return ip === undefined ? address : { ...address, ip };
}

const METER =
  '  % Total    % Received % Xferd  Average Speed   Time    Time     Time  Current\n                                 Dload  Upload   Total   Spent    Left  Speed\n';

/** Repeats a transfer after the errors that curl(1) calls transient, as often as `--retry` allows. */
function* fetchWithRetries(self: Process, url: string, options: CurlOptions, body: string | undefined): Co<number> {
  const deadline = self.clock.now + (Number(options.value('retry-max-time')) || Infinity) * second;
  for (let left = Number(options.value('retry') ?? 0), backoff = 1; ; left--, backoff = Math.min(600, backoff * 2)) {
    const last = { status: 0 };
    const code = yield* fetchOne(self, url, options, body, last);
    const problems = {
      ': timeout': code === 6 || code === 28,
      ': connection refused': code === 7 && options.has('retry-connrefused'),
      ': HTTP error': [408, 429, 500, 502, 503, 504].includes(last.status),
      '(retrying all errors)': code !== 0 && options.has('retry-all-errors'),
    };
    const problem = Object.entries(problems).find(([, applies]) => applies)?.[0];
    if (problem === undefined || left <= 0 || self.clock.now >= deadline) return code;
    const seconds = Number(options.value('retry-delay')) || backoff;
    if (!options.has('silent'))
      yield* self.printError(`Warning: Problem ${problem}. Will retry in ${seconds} seconds. ${left} retries left.\n`);
    yield* self.sleep(seconds * second);
  }
}

function* save(self: Process, file: string, text: string, mode: 'w' | 'a' = 'w'): Co<void> {
  if (file === '-') return yield* self.print(text);
  const out = yield* self.open(file, mode);
  yield* out.write(text);
  out.close();
}

/** Returns curl's exit code, and leaves the HTTP status in `last`. */
function* fetchOne(
  self: Process,
  url: string,
  options: CurlOptions,
  body: string | undefined,
  last: { status: number },
): Co<number> {
  const quiet = options.has('silent');
  const complain = function* (code: number, words: string): Co<number> {
    if (!quiet || options.has('show-error')) yield* self.printError(`curl: (${code}) ${words}\n`);
    return code;
  };
  let address = parseUrl(url);
  if (!address)
    return yield* complain(1, `Protocol "${/^(\w+):/.exec(url)?.[1] ?? ''}" not supported or disabled in libcurl`);
  const request = requestOf(options, body);
  const authorities = options.value('cacert');
  if (address.secure && !options.has('insecure') && authorities !== undefined && !authoritiesIn(self, authorities))
    return yield* complain(77, `error setting certificate file: ${authorities}`);
  const limit =
    Math.min(...['max-time', 'connect-timeout'].map((name) => Number(options.value(name) ?? Infinity))) * second;
  const started = self.clock.now;
  let hops = 0;
  for (;;) {
    const to = addressFor(address, options.values('resolve'));
    const headers = {
      host: to.port === (to.secure ? 443 : 80) ? to.host : `${to.host}:${to.port}`,
      ...request.headers,
    };
    let client = self;
    const answer = yield* withTimeout(self, limit, (process) =>
      ask((client = process), to, { ...request, headers }, options),
    );
    const waited = self.clock.now - started;
    const times = {
      // Names resolve at once.
      namelookup: 0,
      connect: client.connectedAt - started,
      starttransfer: typeof answer === 'object' && 'response' in answer ? answer.firstByteAt - started : 0,
      total: waited,
    };
    if (typeof answer !== 'object') {
      if (options.has('write-out'))
        yield* self.print(writeOut(options.value('write-out') ?? '', 0, '', url, times, hops));
      return yield* complain(...failure(answer ?? (hasConnected(client) ? 'no answer' : 'too slow'), to, waited));
    }
    if ('refusal' in answer) return yield* complain(60, `${answer.refusal}\n${DISTRUST}`);
    const { response, text } = answer;
    const head = headOf(response, text);
    last.status = response.status;
    for (const file of options.values('dump-header')) yield* save(self, file, head, hops > 0 ? 'a' : 'w');
    if (options.has('verbose'))
      yield* self.printError(
        `${head.replace(/\r\n/g, '\n').replace(/^/gm, '< ').replace(/< $/, '')}* Connection #0 to host ${to.host} left intact\n`,
      );
    const location = response.headers['location'];
    if (
      options.has('location') &&
      location !== undefined &&
      response.status >= 300 &&
      response.status < 400 &&
      hops++ < 50
    ) {
      const next: Address | undefined = /^\w+:\/\//.test(location) ? parseUrl(location) : { ...to, target: location };
      if (next) {
        if (options.has('include') || options.has('head')) yield* self.print(head);
        address = next;
        continue;
      }
    }
    if ((options.has('fail') || options.has('fail-with-body')) && response.status >= 400) {
      if (options.has('fail-with-body') && !options.has('output')) yield* self.print(text);
      if (options.has('write-out'))
        yield* self.print(writeOut(options.value('write-out') ?? '', response.status, '', url, times, hops));
      return yield* complain(22, `The requested URL returned error: ${response.status}`);
    }
    const shown = (options.has('head') || options.has('include') ? head : '') + (options.has('head') ? '' : text);
    const file = options.value('output') ?? (options.has('remote-name') ? to.target.split('/').pop() : undefined);
    const meter =
      !quiet && !options.has('no-progress-meter') && (file !== undefined || !self.stdout.terminal) && text !== '';
    if (meter) yield* self.printError(METER + progress(utf8Length(text)));
    yield* save(self, file ?? '-', shown);
    if (options.has('write-out'))
      yield* self.print(writeOut(options.value('write-out') ?? '', response.status, text, url, times, hops));
    return 0;
  }
}

function progress(bytes: number): string {
  const size = String(bytes).padStart(5);
  return `\r100 ${size}  100 ${size}    0     0   ${String(bytes * 100).padStart(5)}      0 --:--:-- --:--:-- --:--:-- ${String(bytes * 100).padStart(5)}\n`;
}

function writeOut(
  format: string,
  status: number,
  text: string,
  url: string,
  times: Record<string, number>,
  hops: number,
): string {
  const values: Readonly<Record<string, string>> = {
    http_code: String(status).padStart(3, '0'),
    response_code: String(status).padStart(3, '0'),
    size_download: String(utf8Length(text)),
    ...Object.fromEntries(
      Object.entries(times).map(([name, span]) => [`time_${name}`, (Math.max(0, span) / second).toFixed(6)]),
    ),
    url_effective: url,
    num_redirects: String(hops),
  };
  return unescape(
    format
      .replace(
        /%\{(\w+)\}/g,
        (_, name: string) => values[oneOf(name, Object.keys(values), 'the --write-out variable ')]!,
      )
      .replace(/%%/g, '%'),
  ).text;
}

/** `--get` appends the data to the query of the URL. */
function withQuery(url: string, data: string | undefined): string {
  const [address = ''] = url.split('#');
  return data ? `${address}${address.includes('?') ? '&' : '?'}${data}` : url;
}

/** Sends a request over HTTP and prints the answer. */
export const main = program(function* (self) {
  let options: CurlOptions;
  try {
    options = new CurlOptions(self.argv.slice(1));
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    yield* self.printError(error.message);
    return 2;
  }
  if (options.has('help')) {
    const list = emulatedOptions.map((line) => ` ${line}\n`).join('');
    yield* self.print(`Usage: curl [options...] <url>\nSwarmbox emulates these options:\n${list}`);
    return 0;
  }
  if (options.has('version')) {
    yield* self.print(
      'curl 7.88.1 (x86_64-pc-linux-gnu) libcurl/7.88.1 OpenSSL/3.0.17\nRelease-Date: 2023-02-20\nProtocols: http\n',
    );
    return 0;
  }
  if (!options.has('url')) {
    yield* self.printError(HELP_HINT);
    return 2;
  }
  const data = yield* dataOf(self, options);
  let status = 0;
  for (const url of options.values('url'))
    status = yield* options.has('get')
      ? fetchWithRetries(self, withQuery(url, data), options, undefined)
      : fetchWithRetries(self, url, options, data);
  return status;
});
