import { NetError, type HttpResponse, type Process } from '../../../host/index.ts';
import { basicOf, knowsUser } from '../../../programs/passwords/index.ts';
import { changeHeaders, inContext, rangeOf, refusal, text, type Call, type Middleware } from '../handler.ts';
import { BadOption, type Options } from '../options.ts';
import { readNamedFile } from '../settings.ts';
import { send } from '../transport.ts';

/* Middlewares that decide who gets in. */

/** How `ipStrategy` finds a client's address: the connection's, or one in `X-Forwarded-For`. */
export function clientAddress(strategy: Options): (call: Call) => string {
  const depth = strategy.number('depth');
  const isExcluded = rangeOf(strategy.list('excludedIPs'));
  const hops = ({ request }: Call): string[] =>
    (request.headers['x-forwarded-for'] ?? '').split(',').map((address) => address.trim());
  if (depth > 0) return (call) => hops(call).at(-depth) ?? '';
  if (strategy.list('excludedIPs').length > 0) return (call) => hops(call).findLast((hop) => !isExcluded(hop)) ?? '';
  return ({ from }) => from;
}

function allowing(options: Options, name: string, status: number): Middleware {
  const ranges = options.list('sourceRange');
  if (ranges.length === 0) throw new BadOption(`sourceRange is empty, ${name} not created`);
  const isAllowed = inContext(`cannot parse CIDRs [${ranges.join(' ')}]`, () => rangeOf(ranges));
  const addressOf = clientAddress(options.section('ipStrategy'));
  const reasons: Readonly<Record<number, string>> = { 401: 'Unauthorized', 403: 'Forbidden', 404: 'Not Found' };
  return function* (call, next) {
    return isAllowed(addressOf(call)) ? yield* next(call) : text(status, reasons[status] ?? '');
  };
}

export const ipAllowList = (options: Options): Middleware =>
  allowing(options, 'IPAllowLister', options.number('rejectStatusCode'));

export const ipWhiteList = (options: Options): Middleware => allowing(options, 'IPWhiteLister', 403);

export function basicAuth(options: Options, self: Process): Middleware {
  const path = options.text('usersFile');
  const lines = (path === '' ? '' : readNamedFile(self, path)).split('\n').map((line) => line.trim());
  const users = [...lines.filter((line) => line !== '' && !line.startsWith('#')), ...options.list('users')];
  const malformed = users.find((user) => user.split(':').length !== 2);
  if (malformed !== undefined) throw new BadOption(`error parsing BasicUser: ${malformed}`);
  return function* (call, next) {
    const [name, password = ''] = basicOf(call.request.headers['authorization']) ?? [];
    if (name === undefined || !knowsUser(users.join('\n'), name, password))
      return text(401, '401 Unauthorized\n', { 'www-authenticate': `Basic realm="${options.text('realm')}"` });
    const changes: [string, string][] = [];
    if (options.text('headerField') !== '') changes.push([options.text('headerField'), name]);
    if (options.flag('removeHeader')) changes.push(['authorization', '']);
    return yield* next({ ...call, request: changeHeaders(call.request, changes) });
  };
}

/** Stand-ins answer 200 to everyone, with a page that names Swarmbox. That must not count as a login. */
const isStandIn = ({ body }: HttpResponse): boolean => typeof body === 'string' && body.includes('Swarmbox');

export function forwardAuth(options: Options, self: Process): Middleware {
  const [, origin = '', host = '', path = ''] = /^(\w+:\/\/([^/?]*))?(.*)$/s.exec(options.text('address')) ?? [];
  const wanted = options.list('authRequestHeaders').map((name) => name.toLowerCase());
  return function* (call, next) {
    const { method, target, tls, headers } = call.request;
    const trusted: typeof headers = options.flag('trustForwardHeader') ? headers : {};
    const question = {
      ...Object.fromEntries(Object.entries(headers).filter(([name]) => wanted.length === 0 || wanted.includes(name))),
      host,
      'x-forwarded-for': [trusted['x-forwarded-for'], call.from].filter(Boolean).join(', '),
      'x-forwarded-host': trusted['x-forwarded-host'] ?? headers['host'] ?? '',
      'x-forwarded-method': trusted['x-forwarded-method'] ?? method,
      'x-forwarded-proto': trusted['x-forwarded-proto'] ?? (tls === undefined ? 'http' : 'https'),
      'x-forwarded-uri': trusted['x-forwarded-uri'] ?? target,
    };
    let verdict: HttpResponse;
    try {
      const request = { method: 'GET', target: path || '/', headers: question };
      verdict = yield* send(self, origin, request, options.flag('tls.insecureSkipVerify'));
    } catch (error) {
      if (!(error instanceof NetError)) throw error;
      return { status: 500, headers: {} };
    }
    if (verdict.status < 200 || verdict.status >= 300) return verdict;
    if (isStandIn(verdict)) return refusal({ name: `the authentication server ${host}`, blocks: true });
    const copied = options
      .list('authResponseHeaders')
      .map((name) => [name, verdict.headers[name.toLowerCase()] ?? ''] as const);
    return yield* next({ ...call, request: changeHeaders(call.request, copied) });
  };
}
