import type { Mount } from '../../api/index.ts';
import { Chance } from '../../sim/index.ts';
import type { Call } from '../command.ts';
import { mountsOf } from '../compose-file/convert/mounts.ts';
import { portsOf } from '../container/config.ts';
import { Failure } from '../failure.ts';
import { Flags } from '../flags/flags.ts';
import { duration } from '../flags/numbers.ts';
import { omitEmpty } from '../format/omit.ts';
import type { Project, ProjectService } from './file.ts';
import { changedBy, flagsFor } from './flag-settings.ts';

/** Labels that mark Compose's own objects. */
export const label = (name: string): string => `com.docker.compose.${name}`;
export const version = '2.36.2';

/** The networks of a service, by default that of the project. */
const networksOf = ({ spec }: ProjectService): string[] =>
  hasMode(spec) ? [] : spec.networks ? Object.keys(spec.networks) : ['default'];

const hasMode = (spec: ProjectService['spec']): spec is typeof spec & { network_mode: string } =>
  'network_mode' in spec && typeof spec.network_mode === 'string';

/** The engine's name of a network or volume. */
export function fullName({ name, compose }: Project, kind: 'networks' | 'volumes', key: string): string {
  return compose[kind][key]?.name ?? `${name}_${key}`;
}

/** The keys of all networks that a project's services use. */
export const usedNetworks = (project: Project): string[] => [...new Set(project.services.flatMap(networksOf))].sort();

const restartPolicy = (text = ''): { Name: string; MaximumRetryCount: number } => {
  const [name = '', count = '0'] = text.split(':');
  return { Name: name, MaximumRetryCount: Number(count) };
};

/** Seconds of a Go duration. */
const seconds = (text: string | undefined): number | undefined =>
  text === undefined ? undefined : Math.ceil(duration(text) / 1e9);

const nanoseconds = (text: string | undefined): number => (text === undefined ? 0 : duration(text));

/** Secrets and configs are files of this machine, which the container can read, but not write. */
function filesOf(project: Project, { name, spec }: ProjectService, kind: 'secrets' | 'configs'): Mount[] {
  const one = kind.slice(0, -1);
  const files = (spec[kind] ?? []).filter(({ source = '' }) => !project.inline[kind].has(source));
  return files.map(({ source = '', target = source }) => {
    const known = project.compose[kind][source];
    if (!known) throw new Failure(`service "${name}" refers to undefined ${one} ${source}: invalid compose project`);
    if (known.external || !known.file) throw new Failure(`unsupported external ${one} ${source}`);
    const Target = target.startsWith('/') ? target : `${kind === 'secrets' ? '/run/secrets' : ''}/${target}`;
    return { Type: 'bind', Source: known.file, Target, ReadOnly: true };
  });
}

/** `deploy.resources`, as far as it holds for a container. */
function limitsOf({ deploy }: ProjectService['spec']): Record<string, number> {
  const { limits, reservations } = deploy?.resources ?? {};
  const found = {
    NanoCpus: Math.round(Number(limits?.cpus ?? 0) * 1e9),
    Memory: Number(limits?.memory ?? 0),
    PidsLimit: limits?.pids ?? 0,
    MemoryReservation: Number(reservations?.memory ?? 0),
  };
  return Object.fromEntries(Object.entries(found).flatMap(([key, value]) => (value ? [[key, value]] : [])));
}

/** The request that creates a container of a service (models docker/compose pkg/compose/create.go). */
export function containerOf(
  call: Call,
  project: Project,
  service: ProjectService,
  number: number,
): Record<string, unknown> {
  const { spec, name, image } = service;
  const { healthcheck: health } = spec;
  const networks = networksOf(service);
  const isOlder = call.self.host.olderRules?.has('Compose passes on only the common keys');
  const flags = isOlder ? new Flags() : flagsFor(service);
  // A tmpfs or an anonymous volume.
  const sourceless = isOlder ? [] : (spec.volumes ?? []).filter(({ source }) => !source);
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
  const ports = (spec.ports ?? []).map((port) => ({ key: `${port.target ?? 0}/${port.protocol ?? 'tcp'}`, port }));
  const portsByKey = new Map(ports.map(({ key }) => [key, [] as NonNullable<typeof spec.ports>[number][]]));
  for (const { key, port } of ports) portsByKey.get(key)!.push(port);
  const restart = 'restart' in spec ? spec.restart : undefined;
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
    Env: Object.entries(spec.environment ?? {}).map(([key, value]) => (value === null ? key : `${key}=${value}`)),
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
      NetworkMode: hasMode(spec) ? spec.network_mode : fullName(project, 'networks', networks[0] ?? 'default'),
      PortBindings: Object.fromEntries(
        [...portsByKey].map(([key, same]) => [
          key,
          same.map((port) => ({
            HostIp: service.addressOf(port),
            HostPort: port.published ? String(port.published) : '',
          })),
        ]),
      ),
      RestartPolicy: restartPolicy(restart),
      Binds: (spec.volumes ?? []).flatMap((volume) => {
        if (volume.type === 'tmpfs' || !volume.target) return [];
        const source =
          volume.type === 'volume' && volume.source ? fullName(project, 'volumes', volume.source) : volume.source;
        return source ? [`${source}:${volume.target}:${volume.read_only ? 'ro' : 'rw'}`] : [];
      }),
      Mounts: [
        ...filesOf(project, service, 'secrets'),
        ...filesOf(project, service, 'configs'),
        ...mountsOf(project.name, sourceless, {}),
      ],
      CapAdd: spec.cap_add ?? null,
      CapDrop: spec.cap_drop ?? null,
      Dns: spec.dns ?? null,
      DnsSearch: spec.dns_search ?? null,
      ExtraHosts: spec.extra_hosts ?? null,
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
      [label('depends_on')]: service.waits.map((need) => `${need.service}:${need.condition}:false`).join(','),
      [label('project.config_files')]: project.files.join(','),
      [label('project.working_dir')]: project.directory,
      [label('version')]: version,
    },
  };
}
