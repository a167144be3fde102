import type { Mount } from '../../api/index.ts';
import { Chance } from '../../sim/index.ts';
import type { Call } from '../command.ts';
import { mountsOf } from '../compose-file/convert/mounts.ts';
import type { ServiceVolume } from '../compose-file/types.ts';
import { portsOf } from '../container/config.ts';
import { Failure } from '../failure.ts';
import { Flags } from '../flags/flags.ts';
import { duration } from '../flags/numbers.ts';
import { omitEmpty } from '../format/omit.ts';
import type { Project, ProjectService } from './project.ts';
import { changedBy, flagsFor } from './flag-settings.ts';
import { isInline, targetOf } from './inline-files.ts';
import type { Port, Service } from './model/types.ts';
import { hasOlderRules } from './older-files.ts';
import { sharedMode, sharedWith, type Existing } from './shared.ts';

/** Labels that mark Compose's own objects. */
export const label = (name: string): string => `com.docker.compose.${name}`;
export const version = '2.36.2';

/** The networks of a service, by priority and then by name. */
const networksOf = ({ spec }: ProjectService): string[] =>
  Object.entries(spec.network_mode ? {} : (spec.networks ?? {}))
    .sort(([, a], [, b]) => (b?.priority ?? 0) - (a?.priority ?? 0))
    .map(([key]) => key);

/** The engine's name of a network or volume. */
export function fullName({ name, compose }: Project, kind: 'networks' | 'volumes', key: string): string {
  return compose[kind][key]?.name ?? `${name}_${key}`;
}

/** The keys of all networks that a project's services use. */
export const usedNetworks = (project: Project): string[] => [...new Set(project.services.flatMap(networksOf))].sort();

/** `deploy.restart_policy` takes precedence over `restart`. */
function restartPolicy({ restart = '', deploy }: Service): { Name: string; MaximumRetryCount: number } {
  if (deploy?.restart_policy) {
    const { condition = '', max_attempts: attempts = 0 } = deploy.restart_policy;
    return {
      Name: condition === 'none' ? 'no' : condition === 'any' ? 'always' : condition,
      MaximumRetryCount: attempts,
    };
  }
  const [name = '', count = '0'] = restart.split(':');
  return { Name: name, MaximumRetryCount: Number(count) };
}

/** Seconds of a Go duration. */
const seconds = (text: string | undefined): number | undefined =>
  text === undefined ? undefined : Math.ceil(duration(text) / 1e9);

const nanoseconds = (text: string | undefined): number => (text === undefined ? 0 : duration(text));

/** Secrets and configs are files of this machine, which the container can read, but not write. */
function filesOf(project: Project, { name, spec }: ProjectService, kind: 'secrets' | 'configs'): Mount[] {
  const one = kind.slice(0, -1);
  return (spec[kind] ?? []).flatMap((reference) => {
    const { source = '' } = reference;
    const known = project.compose[kind][source];
    if (!known) throw new Failure(`service "${name}" refers to undefined ${one} ${source}: invalid compose project`);
    if (isInline(known)) return [];
    if (known.external || !known.file) throw new Failure(`unsupported external ${one} ${source}`);
    return [{ Type: 'bind', Source: known.file, Target: targetOf(kind, reference), ReadOnly: true }];
  });
}

/** Tmpfs mounts and anonymous volumes. */
const sourcelessOf = ({ volumes = [] }: Service): ServiceVolume[] =>
  volumes
    .filter(({ source }) => !source)
    .map(({ type, target = '', read_only = false, tmpfs }) => ({
      type,
      target,
      read_only,
      ...(tmpfs && { tmpfs: { size: Number(tmpfs.size ?? 0) } }),
    }));

/** `deploy.resources`, as far as it holds for a container. */
function limitsOf({ deploy }: Service): Record<string, number> {
  const { limits, reservations } = deploy?.resources ?? {};
  const found = {
    NanoCpus: Math.round((limits?.cpus ?? 0) * 1e9),
    Memory: Number(limits?.memory ?? 0),
    PidsLimit: limits?.pids ?? 0,
    MemoryReservation: Number(reservations?.memory ?? 0),
  };
  return Object.fromEntries(Object.entries(found).flatMap(([key, value]) => (value ? [[key, value]] : [])));
}

/**
 * The request that creates a container of a service (models docker/compose pkg/compose/create.go).
 *
 * @param others the containers with which it may share something
 */
export function containerOf(
  call: Call,
  project: Project,
  service: ProjectService,
  number: number,
  others: Existing,
): Record<string, unknown> {
  const { spec, name, image } = service;
  const { healthcheck: health } = spec;
  const networks = networksOf(service);
  const isOlder = hasOlderRules(call);
  const flags = isOlder
    ? new Flags()
    : flagsFor({ name, spec: { ...spec, ...(spec.ipc && { ipc: sharedMode(project, spec.ipc, others) }) } });
  const aliases = (key: string): string[] => [
    `${project.name}-${name}-${number}`,
    name,
    ...(spec.networks?.[key]?.aliases ?? []),
  ];
  const endpoint = (key: string, i: number): [string, unknown] => [
    fullName(project, 'networks', key),
    omitEmpty({
      Aliases: aliases(key),
      IPAMConfig: isOlder ? undefined : omitEmpty({ IPv4Address: spec.networks?.[key]?.ipv4_address }),
      MacAddress: i === 0 ? flags.text('mac-address') : '',
    }),
  ];
  const ports = (spec.ports ?? []).map((port) => ({ key: `${port.target ?? 0}/${port.protocol}`, port }));
  const portsByKey = new Map(ports.map(({ key }) => [key, [] as Port[]]));
  for (const { key, port } of ports) portsByKey.get(key)!.push(port);
  const body = {
    Image: image,
    Hostname: spec.hostname ?? '',
    ...omitEmpty({ Domainname: flags.text('domainname') }),
    User: spec.user ?? '',
    Tty: spec.tty ?? false,
    OpenStdin: spec.stdin_open ?? false,
    WorkingDir: spec.working_dir ?? '',
    ...(spec.command ? { Cmd: spec.command } : {}),
    ...(spec.entrypoint ? { Entrypoint: spec.entrypoint } : {}),
    Env: Object.entries(spec.environment ?? {})
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .map(([key, value]) => (value === null ? key : `${key}=${value}`)),
    ExposedPorts: { ...portsOf(flags).exposed, ...Object.fromEntries(ports.map(({ key }) => [key, {}])) },
    ...(spec.stop_signal ? { StopSignal: spec.stop_signal } : {}),
    ...(spec.stop_grace_period ? { StopTimeout: seconds(spec.stop_grace_period) } : {}),
    ...(health
      ? {
          Healthcheck: {
            Test: health.disable ? ['NONE'] : (health.test ?? []),
            Interval: nanoseconds(health.interval),
            Timeout: nanoseconds(health.timeout),
            StartPeriod: nanoseconds(health.start_period),
            ...omitEmpty({ StartInterval: flags.number('health-start-interval') }),
            Retries: health.retries ?? 0,
          },
        }
      : {}),
    HostConfig: {
      ...changedBy(call, flags),
      ...sharedWith(project, spec, others),
      NetworkMode: spec.network_mode
        ? sharedMode(project, spec.network_mode, others)
        : fullName(project, 'networks', networks[0] ?? 'default'),
      PortBindings: Object.fromEntries(
        [...portsByKey].map(([key, same]) => [
          key,
          same.map((port) => ({
            HostIp: port.host_ip ?? '',
            HostPort: port.published === '0' ? '' : (port.published ?? ''),
          })),
        ]),
      ),
      RestartPolicy: restartPolicy(spec),
      Binds: (spec.volumes ?? []).flatMap((volume) => {
        if (volume.type === 'tmpfs' || !volume.target) return [];
        const source =
          volume.type === 'volume' && volume.source ? fullName(project, 'volumes', volume.source) : volume.source;
        return source ? [`${source}:${volume.target}:${volume.read_only ? 'ro' : 'rw'}`] : [];
      }),
      Mounts: [
        ...filesOf(project, service, 'secrets'),
        ...filesOf(project, service, 'configs'),
        ...mountsOf(project.name, isOlder ? [] : sourcelessOf(spec), {}),
      ],
      CapAdd: spec.cap_add ?? null,
      CapDrop: spec.cap_drop ?? null,
      Dns: spec.dns ?? null,
      DnsSearch: spec.dns_search ?? null,
      ExtraHosts: spec.extra_hosts?.map((line) => line.replace('=', ':')) ?? null,
      ReadonlyRootfs: spec.read_only ?? false,
      ...(spec.init ? { Init: true } : {}),
      ...limitsOf(spec),
    },
    NetworkingConfig: { EndpointsConfig: Object.fromEntries(networks.map(endpoint)) },
  };
  return {
    ...body,
    Labels: {
      ...spec.labels,
      [label('project')]: project.name,
      [label('service')]: name,
      [label('container-number')]: String(number),
      [label('oneoff')]: 'False',
      [label('config-hash')]: new Chance('compose').hex('config', JSON.stringify([body, number])),
      [label('depends_on')]: service.waits
        .map((need) => `${need.service}:${need.condition}:${need.restart ?? false}`)
        .join(','),
      [label('project.config_files')]: project.files.join(','),
      [label('project.working_dir')]: project.directory,
      [label('version')]: version,
    },
  };
}
