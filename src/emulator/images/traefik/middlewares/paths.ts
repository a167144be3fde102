import type { HttpResponse } from '../../../host/index.ts';
import { changeHeaders, hostOf, pathOf, patternOf, type Call, type Middleware } from '../handler.ts';
import { BadOption, type Options } from '../options.ts';

/* Middlewares that change a request's path, or redirect it. */

type Change = readonly [path: string, header?: readonly [name: string, value: string]];

/** A middleware that gives requests a new path, and maybe a header that tells the server about the old one. */
const rewriting =
  (change: (path: string) => Change | undefined): Middleware =>
  (call, next) => {
    const old = pathOf(call.request);
    const [path, header] = change(old) ?? [old];
    const request = changeHeaders(call.request, header ? [header] : []);
    return next({ ...call, request: { ...request, target: (path || '/') + request.target.slice(old.length) } });
  };

const rooted = (path: string): string => (path === '' || path.startsWith('/') ? path : `/${path}`);

const without = (path: string, prefix: string | undefined): Change | undefined =>
  prefix === undefined ? undefined : [rooted(path.slice(prefix.length)), ['x-forwarded-prefix', prefix]];

export function addPrefix(options: Options): Middleware {
  const prefix = options.text('prefix');
  if (prefix === '') throw new BadOption('prefix cannot be empty');
  return rewriting((path) => [rooted(prefix + path)]);
}

export const stripPrefix = (options: Options): Middleware =>
  rewriting((path) =>
    without(
      path,
      options.list('prefixes').find((prefix) => path.startsWith(prefix)),
    ),
  );

export function stripPrefixRegex(options: Options): Middleware {
  const patterns = options.list('regex').map((source) => patternOf(source));
  return rewriting((path) =>
    without(
      path,
      patterns.map((pattern) => pattern.match(path)?.get('0')).find((found) => found && path.startsWith(found)),
    ),
  );
}

export const replacePath = (options: Options): Middleware =>
  rewriting((path) => [options.text('path'), ['x-replaced-path', path]]);

export function replacePathRegex(options: Options): Middleware {
  const pattern = patternOf(options.text('regex').trim());
  return rewriting((path) =>
    pattern.test(path)
      ? [pattern.replace(path, options.text('replacement').trim()), ['x-replaced-path', path]]
      : undefined,
  );
}

/** Redirects keep any method but GET. */
function redirect({ request }: Call, location: string, permanent: boolean): HttpResponse {
  const answer = (status: number, body: string): HttpResponse => ({ status, headers: { location }, body });
  if (request.method === 'GET') return permanent ? answer(301, 'Moved Permanently') : answer(302, 'Found');
  return permanent ? answer(308, 'Permanent Redirect') : answer(307, 'Temporary Redirect');
}

export function redirectRegex(options: Options): Middleware {
  const pattern = patternOf(options.text('regex'));
  return function* (call, next) {
    const { tls, headers, target } = call.request;
    const url = `${tls === undefined ? 'http' : 'https'}://${headers['host'] ?? ''}${target}`;
    const location = pattern.replace(url, options.text('replacement'));
    return location === url ? yield* next(call) : redirect(call, location, options.flag('permanent'));
  };
}

const withoutDefaultPort = (origin: string): string => origin.replace(/^(http:.*):80$|^(https:.*):443$/, '$1$2');

export function redirectScheme(options: Options): Middleware {
  const [scheme, port] = [options.text('scheme'), options.text('port')];
  if (scheme === '') throw new BadOption('you must provide a target scheme');
  return function* (call, next) {
    const { headers, target } = call.request;
    const origin = withoutDefaultPort(`${headers['x-forwarded-proto'] ?? 'http'}://${headers['host'] ?? ''}`);
    const wanted = withoutDefaultPort(`${scheme}://${hostOf(call.request)}${port && `:${port}`}`);
    if (wanted === origin.toLowerCase()) return yield* next(call);
    return redirect(call, wanted + target, options.flag('permanent'));
  };
}
