import { entry, type Entry } from './decode.ts';
import type { Unsupported } from './options.ts';

/*
 * Traefik 1 has other flags and labels. The common ones are translated to those of Traefik 3, and all others are
 * reported as not emulated, misspelled ones included.
 */

/** The release whose options the translations use. */
export const TRANSLATED_TO = 305;

interface Translation {
  readonly entries: readonly Entry[];
  readonly unsupported: readonly Unsupported[];
}

/** Matches the names of options that restrict who gets in. */
export const restrictsAccess = /auth|whitelist|\bca\b/i;

const unsupportedAs = (name: string): Unsupported => ({ name, blocks: restrictsAccess.test(name) });

const plainFlags: Readonly<Record<string, string>> = {
  accesslog: 'accessLog',
  'accesslog.filepath': 'accessLog.filePath',
  api: 'api.insecure',
  'api.dashboard': 'api.dashboard',
  loglevel: 'log.level',
  l: 'log.level',
  ping: 'ping',
  web: 'api.insecure',
};

/** `Name:http Address::80 Redirect.EntryPoint:https`. */
function entryPoint(text: string): Translation {
  const fields = text
    .split(/\s+/)
    .filter(Boolean)
    .map((word) => /^([^:]*):?(.*)$/.exec(word.replace(/^["']|["']$/g, ''))?.slice(1) ?? []);
  const name = fields.find(([key]) => key?.toLowerCase() === 'name')?.[1] ?? 'http';
  const entries: Entry[] = [];
  const unsupported: Unsupported[] = [];
  for (const [key = '', value = ''] of fields) {
    const set = (option: string, to = value): number => entries.push(entry(`entryPoints.${name}.${option}`, to));
    if (/^address$/i.test(key)) set('address');
    else if (/^redirect\.entrypoint$/i.test(key)) set('http.redirections.entryPoint.to');
    else if (/^tls$/i.test(key)) {
      set('http.tls', 'true');
      if (value !== '') unsupported.push(unsupportedAs(`TLS:${value}`));
    } else if (!/^name$/i.test(key)) unsupported.push(unsupportedAs(`${key} of the entry point ${name}`));
  }
  return { entries, unsupported };
}

/** Translates a command line. */
export function translateFlags(words: readonly string[]): Translation & { readonly domain: string } {
  const flags = words.flatMap((word, i) => {
    const [, name, value] = /^--?([^=]+)(?:=(.*))?$/s.exec(word) ?? [];
    const next = words[i + 1]?.startsWith('-') === false ? words[i + 1] : undefined;
    return name === undefined ? [] : [{ name, key: name.toLowerCase(), value: value ?? next ?? 'true' }];
  });
  const valueOf = (wanted: string): string | undefined => flags.findLast(({ key }) => key === wanted)?.value;
  const provider = `providers.${/^(true|1)$/i.test(valueOf('docker.swarmmode') ?? '') ? 'swarm' : 'docker'}`;
  const entries: Entry[] = [];
  const unsupported: Unsupported[] = [];
  for (const { name, key, value } of flags) {
    const plain = plainFlags[key];
    if (plain !== undefined) entries.push(entry(plain, value));
    else if (key === 'docker') entries.push(entry(provider, value));
    else if (/^docker\.(domain|swarmmode)$/.test(key)) entries.unshift(entry(provider, 'true'));
    else if (/^docker\.(endpoint|exposedbydefault|network|watch)$/.test(key))
      entries.push(entry(key.replace('docker', provider), value));
    else if (key === 'entrypoints') {
      const point = entryPoint(value);
      entries.push(...point.entries);
      unsupported.push(...point.unsupported);
    } else if (!/^(defaultentrypoints|checknewversion|sendanonymoususage)$/.test(key))
      unsupported.push(unsupportedAs(`--${name}`));
  }
  const points = new Set(entries.flatMap(([[root, name]]) => (root === 'entryPoints' ? [name] : [])));
  for (const name of (valueOf('defaultentrypoints') ?? 'http').split(','))
    if (points.has(name)) entries.push(entry(`entryPoints.${name}.asDefault`, 'true'));
  return { entries, unsupported, domain: valueOf('docker.domain') ?? '' };
}

/** The middleware that a label turns on, and its option. */
const middlewareLabels: Readonly<Record<string, string>> = {
  'frontend.whitelist.sourcerange': 'ipWhiteList.sourceRange',
  'frontend.whitelistsourcerange': 'ipWhiteList.sourceRange',
  'frontend.auth.basic': 'basicAuth.users',
  'frontend.auth.basic.users': 'basicAuth.users',
  'frontend.auth.basic.usersfile': 'basicAuth.usersFile',
};

const plainLabels: Readonly<Record<string, string>> = {
  'frontend.entrypoints': 'routers.*.entryPoints',
  'frontend.priority': 'routers.*.priority',
  'frontend.passhostheader': 'services.*.loadBalancer.passHostHeader',
  'backend.loadbalancer.stickiness': 'services.*.loadBalancer.sticky.cookie',
  port: 'services.*.loadBalancer.server.port',
  protocol: 'services.*.loadBalancer.server.scheme',
};

/**
 * Translates the labels of a service or container, given without `traefik.`.
 *
 * @param name of the router and the service that they become
 * @param domain the value of `--docker.domain`
 */
export function translateLabels(labels: readonly Entry[], name: string, domain: string): Translation {
  const values = new Map(labels.map(([path, value]) => [path.join('.').toLowerCase(), String(value)]));
  const entries: Entry[] = [];
  const unsupported: Unsupported[] = [];
  const middlewares = new Set<string>();
  const set = (option: string, value: string): number =>
    entries.push(entry(`http.${option.replace('*', name)}`, value));
  const use = (option: string, value: string): void => {
    const middleware = `${name}-${option.replace(/\..*/, '')}`;
    middlewares.add(middleware);
    set(`middlewares.${middleware}.${option}`, value);
  };
  for (const [key, value] of values) {
    const [plain, middleware] = [plainLabels[key], middlewareLabels[key]];
    if (plain !== undefined) set(plain, value);
    else if (middleware !== undefined) use(middleware, value);
    else if (key === 'backend.loadbalancer.swarm') entries.push(entry('swarm.lbSwarm', value));
    else if (key === 'docker.network') entries.push(entry('swarm.network', value), entry(key, value));
    else if (key === 'enable') entries.push(entry(key, value));
    // Traefik 1 itself ignores the labels of later versions.
    else if (!/^(domain|frontend\.rule|(http|tcp|udp|swarm)\..*)$/.test(key))
      unsupported.push(unsupportedAs(`traefik.${key}`));
  }
  const host = [name.toLowerCase(), values.get('domain') ?? domain].filter(Boolean).join('.');
  const rule = values.get('frontend.rule') ?? `Host:${host}`;
  const prefixes = /\bPath(?:Prefix)?Strip\s*:([^;]*)/i.exec(rule)?.[1];
  if (prefixes !== undefined) use('stripPrefix.prefixes', prefixes);
  set('routers.*.rule', rule);
  set('routers.*.middlewares', [...middlewares].join(','));
  return { entries, unsupported };
}
