import { rfc3339, type Co } from '../../sim/index.ts';
import { readPairs } from '../flags/environment.ts';
import type { Call } from '../command.ts';
import {
  externalName,
  extrasOf,
  fileFields,
  networkFields,
  record,
  serviceFields,
  volumeFields,
  type Fields,
  type Warn,
} from './fields.ts';
import { interpolate, type Lookup } from './interpolate.ts';
import { merge } from './merge.ts';
import { newest } from './schema.ts';
import type { HostEvent } from '../../host/trace-events.ts';
import type { Compose, ComposeFile, ComposeNetwork, ComposeService, ComposeVolume, Section } from './types.ts';
import { validate } from './validate.ts';
import { isDict, type Dict, textOf, type Value } from '../../text/yaml/value.ts';

/** A parsed file and its path as typed. */
export interface Source {
  readonly name: string;
  readonly content: Dict;
}

/** Keys that are refused because a swarm cannot support them, with an alternative for each. */
export const forbidden: Readonly<Record<string, string>> = {
  extends: 'Support for `extends` is not implemented yet.',
  volume_driver:
    'Instead of setting the volume driver on the service, define a volume using the top-level `volumes` option and specify the driver there.',
  volumes_from:
    'To share a volume between services, define it using the top-level `volumes` option and reference it from each service that shares it using the service-level `volumes` option.',
  cpu_quota: 'Set resource limits using deploy.resources',
  cpu_shares: 'Set resource limits using deploy.resources',
  cpuset: 'Set resource limits using deploy.resources',
  mem_limit: 'Set resource limits using deploy.resources',
  memswap_limit: 'Set resource limits using deploy.resources',
};

/** Deprecated keys without effect, with their notices. */
export const deprecated: Readonly<Record<string, string>> = {
  container_name: 'Setting the container name is not supported.',
  expose:
    "Exposing ports is unnecessary - services on the same network can access each other's containers on any port.",
};

/** Keys that a swarm ignores. */
export const unsupported =
  `build cgroupns_mode cgroup_parent devices domainname external_links ipc links mac_address network_mode
  pid privileged restart security_opt shm_size userns_mode`.split(/\s+/);

/** Thrown if a file has forbidden keys. `notices` are by key. */
export class ForbiddenKeys extends Error {
  readonly notices: string;
  constructor(notices: string) {
    super('Configuration contains forbidden properties');
    this.notices = notices;
  }
}

const servicesOf = ({ content }: Source): Dict[] => {
  const services = content['services'];
  return isDict(services) ? Object.values(services).filter(isDict) : [];
};

const used = (sources: readonly Source[], keys: readonly string[]): string[] => {
  const services = sources.flatMap(servicesOf);
  return keys.filter((key) => services.some((service) => key in service)).sort();
};

const notices = (keys: readonly string[], texts: Readonly<Record<string, string>>): string =>
  keys.map((key) => `${key}: ${texts[key] ?? ''}`).join('\n\n');

/** The notice about ignored keys, and the notices about deprecated ones; '' if there are none. */
export function ignored(sources: readonly Source[]): { unsupported: string; deprecated: string } {
  return {
    unsupported: used(sources, unsupported).join(', '),
    deprecated: notices(used(sources, Object.keys(deprecated)), deprecated),
  };
}

/** The version of the format that a file declares. */
export function versionOf({ version }: Dict): string {
  const text = version === undefined ? '' : version === null ? '<nil>' : textOf(version);
  return text === '' || text === '3' ? `3.${newest}` : text;
}

/**
 * Loads Compose files and merges them; later ones take precedence. Throws Error with the client's message. Models
 * docker/cli compose/loader.Load.
 *
 * @param directory base of relative paths
 * @param fill whether variables are replaced
 */
export function* load(call: Call, sources: readonly Source[], directory: string, fill = true): Co<Compose> {
  const version = versionOf((sources[0] as Source).content);
  const reader = new Reader(call, directory, version);
  const loaded: { name: string; file: Compose }[] = [];
  for (const source of sources) {
    const own = versionOf(source.content);
    if (own !== version) throw new Error(`version mismatched between two composefiles : ${version} and ${own}`);
    const keys = used([source], Object.keys(forbidden));
    if (keys.length > 0) throw new ForbiddenKeys(notices(keys, forbidden));
    const content = fill ? interpolate(source.content, reader.lookup) : source.content;
    validate(content, version);
    loaded.push({ name: source.name, file: yield* reader.file(content) });
  }
  return merge(loaded.map(({ file }) => file));
}

class Reader {
  readonly #call: Call;
  readonly #directory: string;
  readonly #minor: number;
  readonly #version: string;
  readonly lookup: Lookup;

  constructor(call: Call, directory: string, version: string) {
    this.#call = call;
    this.#directory = directory;
    this.#version = version;
    this.#minor = Number(version.split('.')[1]);
    this.lookup = (name, path) => {
      const { env, clock } = call.self;
      if (path && !env.has(name))
        clock.trace?.record<HostEvent>({ kind: 'unset-variable', about: 'stacks', name, path });
      return env.get(name);
    };
  }

  *file(content: Dict): Co<Compose> {
    const services: Section<ComposeService> = {};
    for (const [name, value] of sectionOf(content, 'services')) services[name] = yield* this.#service(value);
    const networks: Section<ComposeNetwork> = {};
    for (const [name, value] of sectionOf(content, 'networks'))
      networks[name] = yield* this.#named<ComposeNetwork>(
        'network',
        name,
        value,
        networkFields,
        5,
        `network ${name}: network`,
      );
    const volumes: Section<ComposeVolume> = {};
    for (const [name, value] of sectionOf(content, 'volumes')) volumes[name] = yield* this.#volume(name, value);
    const files = { secrets: {} as Section<ComposeFile>, configs: {} as Section<ComposeFile> };
    for (const kind of ['secrets', 'configs'] as const)
      for (const [name, value] of sectionOf(content, kind))
        files[kind][name] = yield* this.#payload(kind.slice(0, -1), name, value);
    return { version: this.#version, services, networks, volumes, ...files, extras: extrasOf(content) };
  }

  readonly #warnings: Warn = (message, ignored) => {
    this.#pending.push(message);
    if (ignored)
      this.#call.self.clock.trace?.record<HostEvent>({ kind: 'ignored-address', about: 'stacks', ...ignored });
  };
  #pending: string[] = [];

  *#read<T>(value: Value, fields: Fields): Co<T> {
    const read = record(fields)(value, this.#warnings) ?? {};
    const warnings = this.#pending;
    this.#pending = [];
    for (const message of warnings) yield* warn(this.#call, message);
    return read as T;
  }

  *#service(value: Value): Co<ComposeService> {
    const service = yield* this.#read<ComposeService>(value, serviceFields);
    const environment: Record<string, string | null> = {};
    for (const path of service.env_file ?? [])
      for (const line of yield* readPairs(this.#call, this.#path(path))) {
        const at = line.indexOf('=');
        this.#set(environment, at < 0 ? line : line.slice(0, at), at < 0 ? null : line.slice(at + 1));
      }
    for (const [name, own] of Object.entries(service.environment ?? {})) this.#set(environment, name, own);
    for (const volume of service.volumes ?? []) {
      if (volume.type !== 'bind') continue;
      if (!volume.source) throw new Error('invalid mount config for type "bind": field Source must not be empty');
      const source = volume.source.replace(/^~/, this.lookup('HOME') ?? '~');
      // The path of a Windows client is not changed (docker/cli isAbs).
      volume.source = /^(?:[A-Za-z]:[\\/]|[\\/]{2}[^\\/.]+[\\/][^\\/.]+[\\/])/.test(source)
        ? source
        : this.#path(source);
    }
    const { environment: _, ...rest } = service;
    const whole: ComposeService =
      Object.keys(environment).length > 0 ? { ...rest, environment: sorted(environment) } : rest;
    return { ...inOrder(whole), ...extrasOf(value) };
  }

  /** Gives variables without a value the value from the client's environment. */
  #set(environment: Record<string, string | null>, name: string, value: string | null): void {
    environment[name] = value ? value : (this.lookup(name) ?? value);
  }

  #path(path: string): string {
    return path.startsWith('/') ? path : this.#call.self.resolve(`${this.#directory}/${path}`);
  }

  /** Sets the name of an external object. In the deprecated form, `external` contains it. */
  *#named<T extends { name?: string; external?: boolean }>(
    kind: string,
    name: string,
    value: Value,
    fields: Fields,
    since: number,
    prefix: string,
  ): Co<T> {
    const read = yield* this.#read<T>(value, fields);
    if (!read.external) return read;
    const old = externalName(value);
    if (old !== undefined) {
      const what = prefix.split(': ')[1] ?? kind;
      if (read.name) throw new Error(`${prefix}.external.name and ${what}.name conflict; only use ${what}.name`);
      if (this.#minor >= since)
        yield* warn(this.#call, `${kind} ${name}: ${kind}.external.name is deprecated in favor of ${kind}.name`);
    }
    return { name: read.name ?? old ?? name, ...read, ...extrasOf(value) };
  }

  *#volume(name: string, value: Value): Co<ComposeVolume> {
    const read = yield* this.#named<ComposeVolume>('volume', name, value, volumeFields, 4, `volume ${name}: volume`);
    if (read.external)
      for (const key of ['driver', 'driver_opts', 'labels'] as const)
        if (read[key]) throw new Error(`conflicting parameters "external" and "${key}" specified for volume "${name}"`);
    return read;
  }

  *#payload(kind: string, name: string, value: Value): Co<ComposeFile> {
    const read = yield* this.#named<ComposeFile>(kind, name, value, fileFields, 5, `${kind} ${name}: ${kind}`);
    if (read.external) return read;
    if (read.driver && read.file)
      throw new Error(`${kind} ${name}: ${kind}.driver and ${kind}.file conflict; only use ${kind}.driver`);
    const { name: called, file = '', ...rest } = read;
    return {
      ...(called ? { name: called } : {}),
      ...(read.driver ? {} : { file: this.#path(file) }),
      ...rest,
      ...extrasOf(value),
    };
  }
}

const sectionOf = (content: Dict, key: string): [string, Value][] => {
  const section = content[key];
  return isDict(section) ? Object.entries(section) : [];
};

const sorted = <T>(map: Record<string, T>): Record<string, T> =>
  Object.fromEntries(Object.entries(map).sort(([a], [b]) => (a < b ? -1 : 1)));

/** A service's keys in the order of its fields. */
function inOrder(service: ComposeService): ComposeService {
  const keys = Object.keys(serviceFields) as (keyof ComposeService)[];
  return Object.fromEntries(keys.flatMap((key) => (key in service ? [[key, service[key]]] : [])));
}

/** A warning in the client's log format. */
function* warn({ self }: Call, message: string): Co<void> {
  const time = `${rfc3339(self.clock.now).slice(0, 19)}Z`;
  yield* self.printError(`time="${time}" level=warning msg=${JSON.stringify(message)}\n`);
}
