import type { Co } from '../../sim/index.ts';
import { readInput } from '../local-files.ts';
import { substitute, type Lookup } from '../compose-file/interpolate.ts';
import { serviceFields } from '../compose-file/fields.ts';
import { load } from '../compose-file/load.ts';
import { settingsIn, type Setting } from '../compose-file/settings.ts';
import type { Compose } from '../compose-file/types.ts';
import { isDict, type Dict, type Value } from '../../text/yaml/value.ts';
import { Failure, messageOf } from '../failure.ts';
import type { Flag } from '../flags/declare.ts';
import type { Call } from '../command.ts';
import { asFiles, inlineFilesIn, kinds, type InlineFiles } from './inline-files.ts';
import { flagKeys, ignoredKeys, nestedSettings } from './keys.ts';
import { activeProfiles, obsoleteVersion, parseFile, projectName, sourcesOf, warn } from './sources.ts';

type ComposeService = Compose['services'][string];
type Port = NonNullable<ComposeService['ports']>[number];

/** The options for building a service's image. */
export interface Building {
  /** An absolute path. */
  readonly context: string;
  readonly dockerfile: string;
  readonly args: Readonly<Record<string, string | null>>;
  readonly target: string;
}

/** Another service that a service waits for before it starts. */
export interface Dependency {
  readonly service: string;
  /** `service_started`, `service_healthy` or `service_completed_successfully`. */
  readonly condition: string;
  readonly required: boolean;
}

export interface ProjectService {
  readonly name: string;
  readonly spec: ComposeService;
  readonly build: Building | undefined;
  /** The name in the file, or `<project>-<service>`. */
  readonly image: string;
  readonly needs: readonly string[];
  readonly waits: readonly Dependency[];
  readonly profiles: readonly string[];
  readonly scale: number;
  readonly containerName: string | undefined;
  /** The values of its keys that stand for flags of `docker create`. */
  readonly settings: readonly Setting<Flag>[];
  /** Those of its keys that are only warned of. */
  readonly ignored: readonly Setting[];
  /** The address on which a published port listens; '' for all. */
  readonly addressOf: (port: Port) => string;
}

/** A Compose file in the form that `docker compose` uses, for the containers of one machine. */
export interface Project {
  readonly name: string;
  readonly directory: string;
  readonly files: readonly string[];
  /** The services, in the order of their dependencies. */
  readonly services: readonly ProjectService[];
  /** Services whose profile is inactive. */
  readonly asleep: readonly string[];
  readonly compose: Compose;
  readonly inline: InlineFiles;
}

/** Keys that `docker compose` uses, but the format for swarms lacks. */
const beyond = ['profiles', 'scale', 'develop', ...Object.keys({ ...flagKeys, ...ignoredKeys })].filter(
  (key) => !key.includes('.') && !(key in serviceFields),
);

const listed = (value: Value | undefined): readonly Value[] =>
  Array.isArray(value) ? (value as readonly Value[]) : [];

const ADDRESS = /^(\d+\.\d+\.\d+\.\d+):(?=.*:)/;

/**
 * A published port as the format for swarms has it: without the address on which to listen, and with numbers that are not
 * texts.
 */
function withoutAddress(port: Value): Value {
  if (typeof port === 'string') return port.replace(ADDRESS, '');
  if (!isDict(port)) return port;
  const { host_ip: _, ...rest } = port;
  const isNumber = (value: Value): boolean => typeof value === 'string' && /^\d+$/.test(value);
  return Object.fromEntries(Object.entries(rest).map(([key, value]) => [key, isNumber(value) ? Number(value) : value]));
}

/** The address on which a published port listens; '' for all. */
function addressOf(ports: readonly Value[], { target = 0, published = 0 }: Port): string {
  const within = (range: string, port: number): boolean => {
    const [low = 0, high = low] = range.split('-').map(Number);
    return range === '' || (port >= low && port <= high);
  };
  for (const port of ports)
    if (typeof port === 'string') {
      const [address = '', outer = '', inner = ''] = port.replace(/\/\w+$/, '').split(':');
      if (ADDRESS.test(port) && within(outer, published) && within(inner, target)) return address;
    } else if (isDict(port) && Number(port['target']) === target && typeof port['host_ip'] === 'string')
      if (port['published'] === undefined || Number(port['published']) === published) return port['host_ip'];
  return '';
}

/** Puts the values of variables into all texts of a value. Texts with a mistake stay, since `load` reports it. */
function filled(value: Value, lookup: Lookup): Value {
  if (Array.isArray(value)) return value.map((each: Value) => filled(each, lookup));
  if (isDict(value)) return Object.fromEntries(Object.entries(value).map(([key, each]) => [key, filled(each, lookup)]));
  if (typeof value !== 'string') return value;
  try {
    return substitute(value, lookup);
  } catch {
    return value;
  }
}

const only = (part: Dict, keys: readonly string[]): Dict =>
  Object.fromEntries(Object.entries(part).filter(([key]) => keys.includes(key)));

/** A file with the variables in those parts that are read before `load` fills in all others. */
function filledEarly(content: Dict, lookup: Lookup): Dict {
  const own = Object.entries(content).map(([key, value]): [string, Value] => {
    if (key === 'secrets' || key === 'configs') return [key, filled(value, lookup)];
    if (key !== 'services' || !isDict(value)) return [key, value];
    const services = Object.entries(value).map(([name, each]): [string, Value] => [
      name,
      isDict(each) ? { ...each, ...(filled(only(each, ['ports', ...beyond]), lookup) as Dict) } : each,
    ]);
    return [key, Object.fromEntries(services)];
  });
  return Object.fromEntries(own);
}

/** A service in version 3 of the format. */
function plain(service: Dict): Dict {
  const { depends_on: needs, ...rest } = service;
  const kept = Object.entries(rest)
    .filter(([key]) => !beyond.includes(key))
    .map(([key, value]): [string, Value] => [
      key,
      key === 'ports' && value !== null ? listed(value).map(withoutAddress) : value,
    ]);
  return { ...Object.fromEntries(kept), ...(needs ? { depends_on: isDict(needs) ? Object.keys(needs) : needs } : {}) };
}

/** Loads the project of a command line. Throws Failure. */
export function* projectOf(call: Call): Co<Project> {
  const { self } = call;
  const { paths, directory } = yield* sourcesOf(call);
  const raw: Dict[] = [];
  for (const path of paths)
    raw.push(filledEarly(parseFile(yield* readInput(call.self, path)), (name) => self.env.get(name)));
  for (const [i, content] of raw.entries())
    if ('version' in content) yield* warn(call, obsoleteVersion(paths[i] ?? ''));
  for (const content of raw)
    for (const key of ['include', 'extends'])
      if (
        key in content ||
        (isDict(content['services']) && Object.values(content['services']).some((each) => isDict(each) && key in each))
      )
        throw new Failure(`\`${key}\` in a Compose file is not emulated by Swarmbox`);
  const known = raw.map((content) => {
    const services = isDict(content['services']) ? content['services'] : {};
    const { name: _, ...rest } = content;
    const entries = Object.entries(services).map(
      ([key, value]) => [key, isDict(value) ? plain(value) : value] as const,
    );
    const sections = kinds.filter((kind) => kind in rest).map((kind) => [kind, asFiles(rest[kind] ?? null)] as const);
    return { ...rest, ...Object.fromEntries(sections), version: '3.13', services: Object.fromEntries(entries) };
  });
  let compose: Compose;
  try {
    compose = yield* load(
      call,
      known.map((content, i) => ({ name: paths[i] ?? '', content })),
      directory,
      true,
      true,
    );
  } catch (error) {
    if (error instanceof Failure) throw error;
    throw new Failure(messageOf(error));
  }
  const name = projectName(call, textIn(raw, 'name'), directory);
  const services = Object.entries(compose.services).map(([key, spec]) =>
    serviceOf(
      name,
      directory,
      key,
      spec,
      raw.map((content) => serviceIn(content, key)),
    ),
  );
  const awake = services.filter((each) => isAwake(call, each));
  if (awake.length === 0) throw new Failure('no service selected');
  const asleep = services.filter((each) => !awake.includes(each)).map((each) => each.name);
  return { name, directory, files: paths, compose, inline: inlineFilesIn(raw), services: inOrder(awake), asleep };
}

/** Whether a service has no profile or an active one, or is named on the command line. */
function isAwake(call: Call, { name, profiles }: ProjectService): boolean {
  const active = activeProfiles(call);
  return (
    profiles.length === 0 ||
    call.args.includes(name) ||
    active.includes('*') ||
    profiles.some((each) => active.includes(each))
  );
}

/** The last value of a top-level key in the files. */
const textIn = (contents: readonly Dict[], key: string): string =>
  contents.reduce((last, { [key]: value }) => (typeof value === 'string' ? value : last), '');

const serviceIn = ({ services }: Dict, key: string): Dict => {
  const service: Value | undefined = isDict(services) ? services[key] : undefined;
  return isDict(service) ? service : {};
};

function serviceOf(
  project: string,
  directory: string,
  name: string,
  spec: ComposeService,
  raw: readonly Dict[],
): ProjectService {
  const { build, depends_on, container_name } = spec as ComposeService & {
    build?: { context?: string; dockerfile?: string; args?: Record<string, string | null>; target?: string };
    depends_on?: string[];
    container_name?: string;
  };
  if (!build && !spec.image)
    throw new Failure(
      `service ${JSON.stringify(name)} has neither an image nor a build context specified: invalid compose project`,
    );
  const context = build?.context ?? '.';
  const ports = raw.flatMap((each) => listed(each['ports']));
  const scale = raw.findLast((each) => typeof each['scale'] === 'number')?.['scale'];
  const path = `services.${name}`;
  // `load` hasn't merged the keys that it doesn't know. Like flags, their lists add up, and otherwise the last one wins.
  const parts = [...raw.map((each) => only(each, beyond)), spec];
  return {
    name,
    spec,
    build: build && {
      context: context.startsWith('/') ? context : `${directory}/${context}`,
      dockerfile: build.dockerfile ?? '',
      args: build.args ?? {},
      target: build.target ?? '',
    },
    image: spec.image ?? `${project}-${name}`,
    needs: depends_on ?? [],
    waits: (depends_on ?? []).map((need) => needIn(raw, need)),
    profiles: raw.flatMap((each) => (Array.isArray(each['profiles']) ? each['profiles'].map(String) : [])),
    scale: typeof scale === 'number' ? scale : (spec.deploy?.replicas ?? 1),
    containerName: container_name,
    settings: parts.flatMap((part) => settingsIn(path, part, flagKeys)),
    ignored: [...parts.flatMap((part) => settingsIn(path, part, ignoredKeys)), ...nestedSettings(path, spec)],
    addressOf: (port) => addressOf(ports, port),
  };
}

/** The last condition in the files for a service that another one depends on. */
function needIn(raw: readonly Dict[], service: string): Dependency {
  const given = raw.findLast((each) => isDict(each['depends_on']) && service in each['depends_on'])?.['depends_on'];
  const need = isDict(given) ? given[service] : undefined;
  const { condition, required } = isDict(need) ? need : {};
  return {
    service,
    condition: typeof condition === 'string' ? condition : 'service_started',
    required: required !== false,
  };
}

/** Sorts services after their dependencies, and otherwise by name. */
function inOrder(services: readonly ProjectService[]): ProjectService[] {
  const done: ProjectService[] = [];
  const visit = (service: ProjectService, path: readonly string[]): void => {
    if (done.includes(service)) return;
    if (path.includes(service.name))
      throw new Failure(`dependency cycle detected: ${[...path, service.name].join(' -> ')}: invalid compose project`);
    for (const need of [...service.needs].sort()) {
      const found = services.find(({ name }) => name === need);
      if (!found)
        throw new Failure(
          `service ${JSON.stringify(service.name)} depends on undefined service ${JSON.stringify(need)}: invalid compose project`,
        );
      visit(found, [...path, service.name]);
    }
    done.push(service);
  };
  for (const service of [...services].sort((a, b) => (a.name < b.name ? -1 : 1))) visit(service, []);
  return done;
}

/** The services of a command line, or all, with their dependencies. Throws Failure. */
export function selected({ services }: Project, names: readonly string[], needs = false): readonly ProjectService[] {
  if (names.length === 0) return services;
  const wanted = new Set<string>();
  const want = (name: string): void => {
    const service = services.find((each) => each.name === name);
    if (!service) throw new Failure(`no such service: ${name}`);
    wanted.add(name);
    if (needs) for (const need of service.needs) if (!wanted.has(need)) want(need);
  };
  for (const name of names) want(name);
  return services.filter(({ name }) => wanted.has(name));
}
