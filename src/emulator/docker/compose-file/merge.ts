import { orderOf } from './fields.ts';
import type { Compose, ComposeService, FileReference, ServiceNetwork, ServicePort, ServiceVolume } from './types.ts';

type Merger = (base: unknown, over: unknown) => unknown;

/** Lists in which an entry replaces an earlier one with the same key. */
const keyed =
  <T>(key: (entry: T) => string | number): Merger =>
  (base, over) => {
    const entries = new Map([...(base as T[]), ...(over as T[])].map((entry) => [key(entry), entry]));
    return [...entries].sort(([a], [b]) => (a < b ? -1 : a > b ? 1 : 0)).map(([, entry]) => entry);
  };

const replaced: Merger = (_, over) => over;
const files = keyed<FileReference>(({ source = '' }) => source);

/** The lists whose entries have a key. */
const keyedLists: Readonly<Record<string, Merger>> = {
  ports: keyed<ServicePort>(({ published = 0 }) => published),
  secrets: files,
  configs: files,
  volumes: keyed<ServiceVolume>(({ target = '' }) => target),
};

/** Fields of a service with a separate rule for merging. */
const rules: Readonly<Record<string, Merger>> = {
  command: replaced,
  entrypoint: replaced,
  ...keyedLists,
  ulimits: (base, over) => ({ ...(base as object), ...(over as object) }),
  networks: (base, over) => {
    const result: Record<string, ServiceNetwork | null> = { ...(base as Record<string, ServiceNetwork | null>) };
    for (const [name, network] of Object.entries(over as Record<string, ServiceNetwork | null>)) {
      const { aliases: _, ...rest } = result[name] ?? {};
      result[name] = network ? { ...network, ...rest, ...network } : (result[name] ?? null);
    }
    return result;
  },
  logging: (base, over) => {
    const [a, b] = [base, over] as NonNullable<ComposeService['logging']>[];
    return a?.driver && b?.driver && a.driver !== b.driver ? b : merged(a, b);
  },
};

const isMap = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** Lists are joined, maps merged key by key, anything else is replaced. */
function merged(base: unknown, over: unknown): unknown {
  if (over === undefined || over === null) return base;
  if (Array.isArray(base) && Array.isArray(over)) return [...(base as unknown[]), ...(over as unknown[])];
  if (!isMap(base) || !isMap(over)) return over;
  const result = { ...base };
  for (const [key, value] of Object.entries(over)) result[key] = key in base ? merged(base[key], value) : value;
  const order = orderOf(base) ?? orderOf(over);
  return order ? Object.fromEntries(order.flatMap((key) => (key in result ? [[key, result[key]]] : []))) : result;
}

function mergedService(base: ComposeService, over: ComposeService): ComposeService {
  const result: Record<string, unknown> = { ...base };
  for (const [key, value] of Object.entries(over)) {
    if (!(key in base)) result[key] = value;
    else result[key] = (rules[key] ?? merged)(result[key], value);
  }
  return result;
}

const durations = new Set(
  'delay interval monitor start_interval start_period stop_grace_period timeout window'.split(' '),
);

/** What `docker stack` does not let win over an earlier file: a duration of 0, `init: false`, and empty variables. */
const loses = (key: string, value: unknown, within: string): boolean =>
  within === 'environment'
    ? value === ''
    : (key === 'init' && value === false) ||
      (durations.has(key) && typeof value === 'string' && /^0+[a-z]+$/.test(value));

/** Leaves out of a service what does not win over its earlier definition. */
function winning<T>(base: unknown, over: T, within = ''): T {
  if (!isMap(base) || !isMap(over)) return over;
  const entries = Object.entries(over).filter(([key, value]) => !(key in base && loses(key, value, within)));
  return Object.fromEntries(entries.map(([key, value]) => [key, winning(base[key], value, key)])) as T;
}

/**
 * A service as `docker stack` merges it into its earlier definition. The earlier lists lose the entries that share a key
 * even if the later file does not mention them: of `443/tcp` and `443/udp`, only one is left (docker/cli#6223).
 */
function asStackOverride(base: ComposeService, over: ComposeService): ComposeService {
  const untouched = Object.keys(keyedLists).filter((key) => key in base);
  return { ...Object.fromEntries(untouched.map((key) => [key, []])), ...winning(base, over) };
}

/** Merges files; later ones take precedence. Models docker/cli compose/loader merge. */
export function merge(files: readonly Compose[]): Compose {
  const [first, ...others] = files;
  let result = first as Compose;
  for (const over of others) {
    const services = { ...result.services };
    for (const [name, service] of Object.entries(over.services)) {
      const base = services[name];
      services[name] = base ? mergedService(base, asStackOverride(base, service)) : service;
    }
    result = {
      ...result,
      services,
      networks: { ...result.networks, ...over.networks },
      volumes: { ...result.volumes, ...over.volumes },
      secrets: { ...result.secrets, ...over.secrets },
      configs: { ...result.configs, ...over.configs },
    };
  }
  return result;
}
