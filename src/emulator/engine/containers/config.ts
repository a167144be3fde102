import type { ContainerCreate, HealthConfig, HostConfig } from '../../api/index.ts';
import { sortedMap } from '../api/body.ts';
import type { Host, ImageUse } from '../../host/index.ts';
import type { Image } from '../images/store.ts';
import type { ContainerConfig, ContainerTask } from './container.ts';
import { checkCapabilities } from './kernel.ts';

const asObject = (keys: readonly string[] = []): Record<string, Record<string, never>> =>
  Object.fromEntries(keys.map((key) => [key, {}]));

/** A health check whose missing, empty and zero fields come from the image's (recording 203). */
function mergeHealth(own: HealthConfig | undefined, base: HealthConfig | undefined): HealthConfig | undefined {
  if (!own || !base) return own ?? base;
  const isSet = ([, value]: [string, unknown]): boolean => (Array.isArray(value) ? value.length > 0 : Boolean(value));
  return { ...base, ...Object.fromEntries(Object.entries(own).filter(isSet)) };
}

/**
 * A container's configuration: what the request leaves out comes from the image (models moby daemon/commit.go merge).
 */
export function mergeConfig(host: Host, body: ContainerCreate, image: Image, id: string): ContainerConfig {
  const base = image.remote.definition.config;
  const env = body.Env ?? [];
  const named = new Set(env.map((pair) => pair.split('=')[0]));
  // `--entrypoint ""` is sent as a list with one empty word, and means that there is no entrypoint. So does Compose's
  // empty list, but it leaves the image's command.
  const none = body.Entrypoint?.length === 1 && body.Entrypoint[0] === '';
  const ownEntrypoint = body.Entrypoint && body.Entrypoint.length > 0;
  const cmd = body.Cmd?.length ? body.Cmd : ownEntrypoint ? null : (base.Cmd ?? null);
  const standsAlone = body.Healthcheck?.Test?.length && host.olderRules?.has('containers are lenient');
  const health = mergeHealth(body.Healthcheck, standsAlone ? undefined : base.Healthcheck);
  const StopSignal = body.StopSignal || base.StopSignal;
  return {
    Hostname: body.Hostname || id.slice(0, 12),
    Domainname: body.Domainname ?? '',
    User: body.User || (base.User ?? ''),
    AttachStdin: body.AttachStdin ?? false,
    AttachStdout: body.AttachStdout ?? false,
    AttachStderr: body.AttachStderr ?? false,
    ExposedPorts: { ...asObject(base.ExposedPorts), ...body.ExposedPorts },
    Tty: body.Tty ?? false,
    OpenStdin: body.OpenStdin ?? false,
    StdinOnce: body.StdinOnce ?? false,
    Env: [...env, ...(base.Env ?? []).filter((pair) => !named.has(pair.split('=')[0] as string))],
    Cmd: cmd,
    ...(health ? { Healthcheck: health } : {}),
    Image: body.Image,
    Volumes:
      base.Volumes || Object.keys(body.Volumes ?? {}).length > 0
        ? { ...asObject(base.Volumes), ...body.Volumes }
        : null,
    WorkingDir: body.WorkingDir || (base.WorkingDir ?? ''),
    Entrypoint: none ? null : (body.Entrypoint ?? base.Entrypoint ?? null),
    Labels: sortedMap({ ...base.Labels, ...body.Labels }),
    ...(StopSignal ? { StopSignal } : {}),
    ...(body.StopTimeout === undefined ? {} : { StopTimeout: body.StopTimeout }),
  };
}

/** What the image's files and programs can depend on before the container starts. */
export function useOf(config: ContainerConfig, host: HostConfig = {}, task?: ContainerTask): ImageUse {
  const exposed = [...Object.keys(config.ExposedPorts), ...Object.keys(host.PortBindings ?? {})].map((port) =>
    parseInt(port),
  );
  return {
    command: [...(config.Entrypoint ?? []), ...(config.Cmd ?? [])],
    workdir: config.WorkingDir || '/',
    user: config.User,
    env: config.Env,
    labels: config.Labels,
    health: config.Healthcheck?.Test ?? [],
    ports: [...new Set([...exposed, ...(task?.endpoint?.ports ?? []).flatMap(({ TargetPort }) => TargetPort ?? [])])],
    hostNetwork: host.NetworkMode === 'host',
  };
}

const least = 6 * 1024 * 1024;

/**
 * Problems of the settings that services can have too (models moby daemon/container.go and daemon_unix.go). The other
 * settings are checked in verify.ts.
 *
 * @param cpus the number of the host's processors
 */
export function* limitProblems(given: HostConfig, cpus: number): Generator<string> {
  const { Memory = 0, NanoCpus = 0, Isolation = '', MemoryReservation: reservation } = given;
  checkCapabilities(given);
  if (!['', 'default'].includes(Isolation.toLowerCase())) yield `invalid isolation '${Isolation}' on linux`;
  if (Memory !== 0 && Memory < least) yield 'Minimum memory limit allowed is 6MB';
  if (Number(reservation) > 0 && Number(reservation) < least) yield 'Minimum memory reservation allowed is 6MB';
  if (Memory > 0 && Number(reservation) > Memory)
    yield 'Minimum memory limit can not be less than memory reservation limit, see usage';
  if (NanoCpus < 0 || NanoCpus > cpus * 1e9)
    yield `range of CPUs is from 0.01 to ${cpus}.00, as there are only ${cpus} CPUs available`;
}
