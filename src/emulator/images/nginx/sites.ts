import type { FileSystem, Process, User } from '../../host/index.ts';
import { isPair, publicKeyOf, readCertificates } from '../../text/certificate.ts';
import type { Unsupported } from './check.ts';
import { all, BadConfiguration, descendants, find, type Block, type Directive } from './config.ts';
import { patternOf } from './patterns.ts';
import { Resolvers } from './resolver.ts';
import { Upstream, type Backend } from './upstream.ts';
import type { Visit } from './variables.ts';
import { workerUser } from './worker.ts';

/* The servers of a configuration with their locations, and the servers that they forward to. */

export interface Site {
  readonly ports: readonly number[];
  /** The ports on which it is the default server. */
  readonly defaultPorts: readonly number[];
  /** The ports on which it listens on the loopback address alone. */
  readonly localPorts: readonly number[];
  /** The ports with TLS, and the certificate (PEM). */
  readonly secure: readonly number[];
  readonly certificate: string | undefined;
  readonly names: readonly string[];
  /** Its own directives, then those of `http`. */
  readonly blocks: readonly Block[];
}

export interface Configuration {
  readonly sites: readonly Site[];
  /** By the scheme and name in `proxy_pass`: `http://app`. nginx looks up their addresses only when it starts. */
  readonly upstreams: ReadonlyMap<string, Upstream>;
  readonly resolvers: Resolvers;
  readonly worker: User;
  readonly unsupported: ReadonlyMap<Directive, readonly Unsupported[]>;
}

const portOf = (listen: Directive): number => Number(/(?:^|:)(\d+)$/.exec(listen.args[0] ?? '')?.[1] ?? 80);

/** Whether a `listen` is for TCP over IPv4, the only kind of port in a lab. */
const isReachable = ({ args }: Directive): boolean =>
  !args.includes('quic') && (!/^(\[|unix:)/.test(args[0] ?? '') || args.includes('ipv6only=off'));

function siteOf(files: FileSystem, server: Directive, http: Block): Site {
  const own = server.block ?? [];
  const listens = all('listen', own).filter(isReachable);
  const blocks = [own, http];
  const secure = listens.filter(({ args }) => args.includes('ssl'));
  const open = listens.filter(({ args }) => !/^(127\.|localhost\b)/.test(args[0] ?? '')).map(portOf);
  return {
    ports: find('listen', own) ? listens.map(portOf) : [80],
    defaultPorts: listens.filter(({ args }) => args.some((word) => word.startsWith('default'))).map(portOf),
    localPorts: listens.map(portOf).filter((port) => !open.includes(port)),
    secure: secure.map(portOf),
    certificate: secure[0] && certificateOf(files, blocks, secure[0]),
    names: all('server_name', own).flatMap(({ args }) => args),
    blocks,
  };
}

/** `HOST[:PORT]` of a `proxy_pass`. */
export const targetOf = (url: string): string => /^https?:\/\/([^/]+)/.exec(url)?.[1] ?? '';

/** The scheme and name of a `proxy_pass`, by which its upstream is known. */
export const originOf = (url: string): string => url.replace(/^(\w+:\/\/[^/]*).*/s, '$1');

function upstreamsOf({ space }: Process, http: Block): Map<string, Upstream> {
  const backendsOf = ([name = '', ...words]: readonly string[], place: string, defaultPort = 80): Backend[] => {
    const [host = '', port = defaultPort] = name.split(':');
    const addresses = host === 'unix' ? [] : space.lookup(host);
    if (!addresses && !words.includes('resolve'))
      throw new BadConfiguration(`host not found in upstream "${name}" in ${place}`);
    const weight = Number(words.find((word) => word.startsWith('weight='))?.slice('weight='.length) ?? 1);
    const isBackup = words.includes('backup');
    return (words.includes('down') ? [] : (addresses ?? [])).map((address) => ({
      address,
      port: Number(port),
      weight,
      isBackup,
    }));
  };
  const upstreams = new Map<string, Upstream>();
  for (const { args, block = [] } of all('upstream', http)) {
    const upstream = new Upstream(all('server', block).flatMap((server) => backendsOf(server.args, server.place)));
    for (const scheme of ['http', 'https']) upstreams.set(`${scheme}://${args[0] ?? ''}`, upstream);
  }
  for (const { args, place } of all('proxy_pass', descendants(http))) {
    const [origin, scheme, target = ''] = /^(https?):\/\/([^/]+)/.exec(args[0] ?? '') ?? [];
    if (origin !== undefined && !target.includes('$') && !upstreams.has(origin))
      upstreams.set(origin, new Upstream(backendsOf([target], place, scheme === 'https' ? 443 : 80)));
  }
  return upstreams;
}

/** Interprets directives that have been checked, and looks up the host names in them. Throws BadConfiguration. */
export function configurationOf(
  self: Process,
  directives: Block,
  unsupported: Configuration['unsupported'],
): Configuration {
  const worker = workerUser(self, directives);
  const http = find('http', directives)?.block ?? [];
  const upstreams = upstreamsOf(self, http);
  const sites = all('server', http).map((server) => siteOf(self.space.files, server, http));
  return { sites, upstreams, resolvers: new Resolvers(), worker, unsupported };
}

function textOf(files: FileSystem, path: string, what: string): string {
  if (files.exists(path)) return files.readFile(path);
  throw new BadConfiguration(
    `cannot load ${what} "${path}": BIO_new_file() failed (SSL: error:80000002:system library::No such file or directory:calling fopen(${path}, r) error:10000080:BIO routines::no such file)`,
  );
}

/** The certificate of a server with TLS. Throws BadConfiguration if it or its key cannot be used. */
function certificateOf(files: FileSystem, blocks: readonly Block[], listen: Directive): string {
  const [path, keyPath] = ['ssl_certificate', 'ssl_certificate_key'].map((name) =>
    find(name, ...blocks)?.args[0]?.replace(/^(?!\/)/, '/etc/nginx/'),
  );
  if (path === undefined)
    throw new BadConfiguration(`no "ssl_certificate" is defined for the "listen ... ssl" directive in ${listen.place}`);
  if (keyPath === undefined)
    throw new BadConfiguration(`no "ssl_certificate_key" is defined for certificate "${path}"`);
  const certificate = textOf(files, path, 'certificate');
  if (readCertificates(certificate).length === 0)
    throw new BadConfiguration(
      `cannot load certificate "${path}": PEM_read_bio_X509_AUX() failed (SSL: error:0480006C:PEM routines::no start line:Expecting: TRUSTED CERTIFICATE)`,
    );
  const key = textOf(files, keyPath, 'certificate key');
  if (publicKeyOf(key) === undefined)
    throw new BadConfiguration(
      `cannot load certificate key "${keyPath}": PEM_read_bio_PrivateKey() failed (SSL: error:1E08010C:DECODER routines::unsupported:No supported data to decode. Input type: PEM)`,
    );
  if (!isPair(certificate, key))
    throw new BadConfiguration(
      `SSL_CTX_use_PrivateKey("${keyPath}") failed (SSL: error:05800074:x509 certificate routines::key values mismatch)`,
    );
  return certificate;
}

/** How well a server's name fits a host: exact names, then wildcards by their length, then regular expressions. */
function fit(name: string, host: string): number {
  if (name.startsWith('~')) return patternOf(name.slice(1), false, { place: '' }).test(host) ? 1 : 0;
  const own = name.toLowerCase();
  if (own === host || own === `.${host}`) return Infinity;
  if (/^\*?\./.test(own)) return host.endsWith(own.replace('*', '')) ? 1000 + own.length : 0;
  return own.endsWith('.*') && host.startsWith(own.slice(0, -1)) ? own.length : 0;
}

/** The server for a port and host name; if none has the name, the port's default server or its first one. */
export function siteFor({ sites }: Configuration, port: number, host: string): Site | undefined {
  const there = sites.filter(({ ports }) => ports.includes(port));
  const fits = there.map(({ names }) => Math.max(0, ...names.map((name) => fit(name, host.toLowerCase()))));
  const best = Math.max(0, ...fits);
  return best > 0
    ? there[fits.indexOf(best)]
    : (there.find(({ defaultPorts }) => defaultPorts.includes(port)) ?? there[0]);
}

interface Location {
  /** `''` for a prefix, or `=`, `^~`, `~`, `~*`. */
  readonly modifier: string;
  readonly path: string;
  readonly block: Block;
}

const locationsIn = (block: Block): Location[] =>
  all('location', block).map((location) => {
    const [, modifier = '', path = ''] = /^(=|\^~|~\*?)?(.*)$/s.exec(location.args.join('')) ?? [];
    return { modifier, path, block: location.block ?? [] };
  });

const isPattern = ({ modifier }: Location): boolean => modifier.startsWith('~');

/** The nested locations for a URI, the innermost first: an exact match, else the first pattern, else the longest prefix. */
function search(visit: Visit, block: Block): Location[] {
  const locations = locationsIn(block);
  const exact = locations.find(({ modifier, path }) => modifier === '=' && path === visit.uri);
  if (exact) return [exact];
  const [prefix] = locations
    .filter(({ modifier, path }) => (modifier === '' || modifier === '^~') && visit.uri.startsWith(path))
    .sort((a, b) => b.path.length - a.path.length);
  const byPrefix = prefix ? [...search(visit, prefix.block), prefix] : [];
  if (prefix?.modifier === '^~' || byPrefix.some((each) => isPattern(each) || each.modifier === '=')) return byPrefix;
  const pattern = locations.find(
    (each) => isPattern(each) && visit.matches(each.path, each.modifier === '~*', visit.uri),
  );
  return pattern ? [...search(visit, pattern.block), pattern] : byPrefix;
}

/** Where nginx sends a request for `/api` if only `location /api/` exists and has `proxy_pass`; else undefined. */
export function slashRedirect({ uri, args, self }: Visit, { blocks: [own = []] }: Site): string | undefined {
  const prefixes = locationsIn(own).filter((each) => !isPattern(each));
  const isProxied = prefixes.some(({ path, block }) => path === `${uri}/` && find('proxy_pass', block));
  if (!isProxied || prefixes.some(({ path }) => path === uri)) return undefined;
  return self.host.olderRules?.has('servers are lenient') ? undefined : `${uri}/${args && `?${args}`}`;
}

/** Moves a visit to the location for its URI, or to a named one. Returns false if there is none with this name. */
export function enterLocation(visit: Visit, site: Site, name?: string): boolean {
  const [own = []] = site.blocks;
  const found = name === undefined ? search(visit, own) : locationsIn(own).filter(({ path }) => path === name);
  visit.blocks = [...found.map(({ block }) => block), ...site.blocks];
  visit.prefix = found[0] && isPattern(found[0]) ? undefined : (found[0]?.path ?? '');
  return name === undefined || found.length > 0;
}
