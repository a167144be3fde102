import { NetError, type HttpRequest } from '../../host/index.ts';
import type { Co } from '../../sim/index.ts';
import { parseRange } from '../shared/address-ranges.ts';
import { all, find } from './config.ts';
import { page, type Reply } from './pages.ts';
import { originOf, targetOf, type Configuration } from './sites.ts';
import type { Upstream } from './upstream.ts';
import type { Visit } from './variables.ts';

const errorNumbers: Readonly<Record<string, number>> = {
  'connection refused': 111,
  'no route to host': 113,
  'connection timed out': 110,
};

/** The URI for the upstream. A path in `proxy_pass` replaces the location's, or the whole URI if it has variables. */
function uriFor(visit: Visit, template: string): string {
  const path = /^https?:\/\/[^/]+(\/.*)$/s.exec(visit.expand(template))?.[1];
  const query = visit.args && `?${visit.args}`;
  if (path !== undefined && template.includes('$')) return path;
  if (path !== undefined && visit.prefix !== undefined) return path + visit.uri.slice(visit.prefix.length) + query;
  return visit.isInternal ? visit.uri + query : visit.request.target;
}

/** Looks up a name that came from a variable. Returns the line for the error log if that fails. */
function resolve(visit: Visit, { resolvers }: Configuration, target: string, defaultPort: number): Upstream | string {
  const [host = '', port = defaultPort] = target.split(':');
  const resolver = find('resolver', ...visit.blocks);
  if (!parseRange(host) && !resolver) return `no resolver defined to resolve ${host}`;
  return (
    resolvers.resolve(visit.self, resolver, host, Number(port)) ?? `${host} could not be resolved (3: Host not found)`
  );
}

/** `proxy_redirect default`: a redirect to the address in `proxy_pass` becomes one to the location. */
function ownRedirect(visit: Visit, template: string, location: string): string {
  const isOff = visit.setting('proxy_redirect') === 'off' || visit.self.host.olderRules?.has('servers are lenient');
  const [theirs, ours] = template === originOf(template) ? [`${template}/`, '/'] : [template, visit.prefix ?? '/'];
  return isOff || !location.startsWith(theirs) ? location : visit.absolute(ours + location.slice(theirs.length));
}

/** Forwards a request as `proxy_pass` says, and tries the next server if one cannot be reached. */
export function* proxied(visit: Visit, configuration: Configuration, template: string): Co<Reply> {
  visit.proxiedBy ??= visit.blocks;
  const url = visit.expand(template);
  const isSecure = url.startsWith('https:');
  const target = targetOf(url);
  const upstream =
    configuration.upstreams.get(originOf(url)) ?? resolve(visit, configuration, target, isSecure ? 443 : 80);
  if (typeof upstream === 'string') return page(502, upstream);
  visit.upstream.host = target;
  const { method, body } = visit.request;
  const headers = new Map(Object.entries({ ...visit.request.headers, host: target, connection: 'close' }));
  for (const { args } of all('proxy_set_header', ...visit.blocks)) {
    const [name, value] = [args[0]?.toLowerCase() ?? '', visit.expand(args[1] ?? '')];
    if (value === '') headers.delete(name);
    else headers.set(name, value);
  }
  const request: HttpRequest = {
    method,
    target: uriFor(visit, template),
    headers: Object.fromEntries(headers),
    ...(body === undefined ? {} : { body }),
    ...(isSecure ? { tls: '' } : {}),
  };
  const hidden = all('proxy_hide_header', ...visit.blocks).map(({ args }) => args[0]?.toLowerCase());
  let failure = page(502, 'no live upstreams while connecting to upstream');
  for (const { address, port } of upstream.attempts()) {
    visit.upstream.address = `${address}:${port}`;
    const failed = (status: number, text: string): Reply => ({
      ...page(status),
      error: { text, upstream: `, upstream: "${isSecure ? 'https' : 'http'}://${address}:${port}${request.target}"` },
    });
    try {
      const response = yield* visit.self.request(`tcp://${address}:${port}`, request);
      const shown = Object.entries(response.headers)
        .filter(([name]) => !hidden.includes(name))
        .map(([name, value]) => [name, name === 'location' ? ownRedirect(visit, template, value) : value] as const);
      if (response.status !== 0) return { response: { ...response, headers: Object.fromEntries(shown) } };
      failure = failed(502, 'SSL_do_handshake() failed while SSL handshaking to upstream');
    } catch (error) {
      if (!(error instanceof NetError)) throw error;
      const code = errorNumbers[error.fault] ?? 104;
      const reason = error.fault.replace(/^\w/, (letter) => letter.toUpperCase());
      failure = failed(code === 110 ? 504 : 502, `connect() failed (${code}: ${reason}) while connecting to upstream`);
    }
  }
  return failure;
}
