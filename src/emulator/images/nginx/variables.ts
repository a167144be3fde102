import { utf8Length, type HttpRequest, type HttpResponse, type Process } from '../../host/index.ts';
import { basicOf } from '../../programs/passwords/index.ts';
import { accessTime, clockTime, dateOf } from '../shared/dates.ts';
import { all, find, type Block, type Directive } from './config.ts';
import { patternOf } from './patterns.ts';

export interface Received {
  readonly request: HttpRequest;
  readonly from: string;
  readonly port: number;
}

const VARIABLE = /\$(?:\{(\w+)\}|(\d|\w+))/g;

export const variablesIn = (template: string): string[] =>
  [...template.matchAll(VARIABLE)].map(([, braced, bare]) => braced ?? bare ?? '');

const sizeOf = ({ response }: Visit): number => (typeof response?.body === 'string' ? utf8Length(response.body) : 0);

const builtIn: Readonly<Record<string, (visit: Visit) => string | number | undefined>> = {
  args: ({ args }) => args,
  body_bytes_sent: sizeOf,
  content_length: ({ request }) => request.headers['content-length'],
  content_type: ({ request }) => request.headers['content-type'],
  document_root: (visit) => visit.pathOf(''),
  document_uri: ({ uri }) => uri,
  host: ({ request }) => request.headers['host']?.replace(/:\d+$/, '').toLowerCase(),
  hostname: ({ self }) => self.space.hostname,
  https: ({ request }) => (request.tls === undefined ? '' : 'on'),
  is_args: ({ args }) => (args === '' ? '' : '?'),
  nginx_version: ({ version }) => version,
  proxy_add_x_forwarded_for: ({ request, from }) =>
    [request.headers['x-forwarded-for'], from].filter(Boolean).join(', '),
  proxy_host: ({ upstream }) => upstream.host,
  query_string: ({ args }) => args,
  remote_addr: ({ from }) => from,
  remote_user: ({ request }) => basicOf(request.headers['authorization'])?.[0],
  request: ({ request }) => `${request.method} ${request.target} HTTP/1.1`,
  request_filename: (visit) => visit.pathOf(visit.uri),
  request_method: ({ request }) => request.method,
  request_uri: ({ request }) => request.target,
  scheme: ({ request }) => (request.tls === undefined ? 'http' : 'https'),
  server_addr: ({ self }) => [...self.space.interfaces.values()].at(-1)?.address.replace(/\/.*/, ''),
  server_name: ({ blocks }) => all('server_name', ...blocks)[0]?.args[0],
  server_port: ({ port }) => port,
  server_protocol: () => 'HTTP/1.1',
  status: ({ response }) => response?.status,
  time_iso8601: ({ self: { clock } }) => `${dateOf(clock.now)}T${clockTime(clock.now)}+00:00`,
  time_local: ({ self }) => accessTime(self.clock.now),
  upstream_addr: ({ upstream }) => upstream.address,
  uri: ({ uri }) => uri,
};

const OTHERS =
  /^((upstream|ssl|sent_http|sent_trailer|proxy_protocol|realip|fastcgi|limit|secure_link|tcpinfo|uid|connections?|date|quic)(_\w+)?|request_\w+|(ancient|modern)_browser|binary_remote_addr|bytes_sent|gzip_ratio|http[23]|invalid_referer|is_request_port|msec|msie|pid|pipe|proxy_port|realpath_root|remote_port|slice_range)$/;

/** Whether a variable of nginx's own is emulated; undefined if nginx has none with this name. */
export function supportOfVariable(name: string): boolean | undefined {
  if (Object.hasOwn(builtIn, name) || /^(\d$|(http|arg|cookie)_)/.test(name)) return true;
  return OTHERS.test(name) ? false : undefined;
}

const valueIn = (pairs: string, separator: RegExp, name: string): string | undefined =>
  pairs
    .split(separator)
    .find((pair) => pair.toLowerCase().startsWith(`${name.toLowerCase()}=`))
    ?.slice(name.length + 1);

/** Decodes a path and resolves `.`, `..` and `//`, as nginx does before it looks for a location. */
function normalized(path: string): string {
  const decoded = path.replace(/%([0-7][\da-f])/gi, (_, code: string) => String.fromCharCode(parseInt(code, 16)));
  const names: string[] = [];
  for (const name of decoded.split('/'))
    if (name === '..') names.pop();
    else if (name !== '' && name !== '.') names.push(name);
  return `/${names.join('/')}${names.length > 0 && /\/\.{0,2}$/.test(decoded) ? '/' : ''}`;
}

/** The requests that a server is answering, and all that it has received. */
export interface Traffic {
  active: number;
  total: number;
}

/** The state of a request while nginx works on it, and the values of variables that follow from it. */
export class Visit implements Received {
  readonly self: Process;
  readonly version: string;
  readonly from: string;
  readonly port: number;
  readonly traffic: Traffic;
  request: HttpRequest;
  uri: string;
  args: string;
  /** Whether the URI is no longer the client's. */
  isInternal = false;
  /** The blocks whose directives apply, the innermost first. */
  blocks: readonly Block[];
  /** Those that applied when it was passed on. An error page may have replaced them since. */
  proxiedBy: readonly Block[] | undefined;
  /** The start of the URI that the location matched; undefined for a regular expression. */
  prefix: string | undefined = '';
  readonly upstream: { host?: string; address?: string } = {};
  response: HttpResponse | undefined;
  /** Lines for the error log about failures that didn't end the request. */
  readonly critical: string[] = [];
  /** The values of `set` and of the groups of regular expressions. */
  readonly #values = new Map<string, string>();
  readonly #maps: readonly Directive[];

  constructor(
    self: Process,
    version: string,
    { request, from, port }: Received,
    blocks: readonly Block[],
    traffic: Traffic,
  ) {
    const [, path = '', args = ''] = /^([^?#]*)\??([^#]*)/s.exec(request.target) ?? [];
    this.self = self;
    this.version = version;
    this.request = request;
    this.from = from;
    this.port = port;
    this.traffic = traffic;
    this.uri = normalized(path);
    this.args = args;
    this.blocks = blocks;
    this.#maps = all('map', ...blocks);
  }

  /** The first argument of the innermost directive with a name. */
  setting(name: string): string | undefined {
    return find(name, ...this.blocks)?.args[0];
  }

  set(name: string, value: string): void {
    if (name === 'args') this.args = value;
    else this.#values.set(name, value);
  }

  /** Tests a regular expression, and keeps its groups as variables. */
  matches(source: string, ignoreCase: boolean, text: string): boolean {
    const captures = patternOf(source, ignoreCase, { place: '' }).match(text);
    for (const [name, value] of captures ?? []) this.#values.set(name, value);
    return captures !== undefined;
  }

  /** Replaces the variables in a text. @param empty what stands for a variable without a value */
  expand(template: string, empty = ''): string {
    return template.replace(
      VARIABLE,
      (_, braced?: string, bare?: string) => this.#value(braced ?? bare ?? '') || empty,
    );
  }

  /** The address for a redirect. A path gets the port that nginx listens on, whichever one the client has used. */
  absolute(location: string): string {
    if (!location.startsWith('/') || this.setting('absolute_redirect') === 'off') return location;
    const scheme = this.expand('$scheme');
    if (this.self.host.olderRules?.has('servers are lenient'))
      return `${scheme}://${this.expand('$http_host') || 'localhost'}${location}`;
    const name = this.expand(this.setting('server_name_in_redirect') === 'on' ? '$server_name' : '$host');
    const hasPort = this.setting('port_in_redirect') !== 'off' && this.port !== (scheme === 'https' ? 443 : 80);
    return `${scheme}://${name || this.expand('$server_addr')}${hasPort ? `:${this.port}` : ''}${location}`;
  }

  /** The file for a URI, by `alias` or `root`. */
  pathOf(uri: string): string {
    const alias = this.setting('alias');
    const base = this.expand(
      (alias ?? this.setting('root') ?? 'html').replace(/\$\{?(document_root|request_filename)\}?/g, ''),
    );
    const rest = alias === undefined ? uri : this.prefix === undefined ? '' : uri.slice(this.prefix.length);
    const start = alias === undefined ? base.replace(/\/$/, '') : base;
    return (base.startsWith('/') ? start : `/etc/nginx/${start}`) + rest;
  }

  #value(name: string): string {
    const { headers } = this.request;
    const [, family, key = ''] = /^(http|arg|cookie)_(.*)$/.exec(name) ?? [];
    const own = this.#values.get(name) ?? this.#mapped(name);
    if (own !== undefined) return own;
    if (family === 'http') return headers[key.toLowerCase().replaceAll('_', '-')] ?? '';
    if (family === 'arg') return valueIn(this.args, /&/, key) ?? '';
    if (family === 'cookie') return valueIn(headers['cookie'] ?? '', /;\s*/, key) ?? '';
    return String((Object.hasOwn(builtIn, name) ? builtIn[name]?.(this) : undefined) ?? '');
  }

  /** The value of a `map`, which is computed once for each request. */
  #mapped(name: string): string | undefined {
    const map = this.#maps.find(({ args }) => args[1] === `$${name}`);
    if (!map) return undefined;
    // This ends a map that refers to itself.
    this.#values.set(name, '');
    const key = this.expand(map.args[0] ?? '');
    const rows = map.block ?? [];
    const row =
      rows.find((each) => each.name.toLowerCase() === key.toLowerCase()) ??
      rows.find(
        ({ name: test }) => test.startsWith('~') && this.matches(test.replace(/^~\*?/, ''), test[1] === '*', key),
      ) ??
      rows.find((each) => each.name === 'default');
    const value = this.expand(row?.args[0] ?? '');
    this.#values.set(name, value);
    return value;
  }
}
