import type { ConfigSpec, ContainerCreate, ContainerSpec, FileTarget, HostConfig, Mount } from '../../api/index.ts';
import { decodeUtf8 } from '../../sim/utf8.ts';
import { ControllerError, type Dependencies } from '../../swarm/executor.ts';
import type { Task } from '../../swarm/objects.ts';
import { expandContainer, expandTemplate, type TemplateContext } from '../../swarm/template.ts';
import type { TaskFile } from '../containers/container.ts';
import { predefined } from '../networks/network.ts';
import { taskName } from './membership.ts';

/** The container of a task (models moby daemon/cluster/executor/container/container.go). */
export function containerOf(task: Task, hostname: string): { name: string; body: ContainerCreate } {
  const spec = filled(task, hostname);
  const name = taskName(task);
  const limits = task.spec.Resources?.Limits;
  const driver = task.spec.LogDriver;
  const ports = (task.endpoint?.ports ?? []).filter((port) => port.PublishMode === 'host');
  const mounts = spec.Mounts ?? [];
  const HostConfig: HostConfig = {
    NetworkMode: networkMode(task),
    Isolation: spec.Isolation ?? 'default',
    RestartPolicy: { Name: '', MaximumRetryCount: 0 },
    PortBindings: Object.fromEntries(
      ports.map((port) => [
        `${port.TargetPort}/${port.Protocol ?? 'tcp'}`,
        [{ HostIp: '', HostPort: String(port.PublishedPort ?? '') }],
      ]),
    ),
    ...(mounts.length > 0 ? { Mounts: mounts } : {}),
    ...(limits?.MemoryBytes ? { Memory: limits.MemoryBytes } : {}),
    ...(limits?.NanoCPUs ? { NanoCpus: limits.NanoCPUs } : {}),
    ...(limits?.Pids ? { PidsLimit: limits.Pids } : {}),
    ...(driver ? { LogConfig: { Type: driver.Name ?? '', Config: driver.Options ?? {} } } : {}),
    ...(spec.Groups ? { GroupAdd: spec.Groups } : {}),
    ...(spec.OomScoreAdj ? { OomScoreAdj: spec.OomScoreAdj } : {}),
    ...(spec.ReadOnly ? { ReadonlyRootfs: true } : {}),
    ...(spec.Init === undefined ? {} : { Init: spec.Init }),
    ...(spec.CapabilityAdd ? { CapAdd: spec.CapabilityAdd } : {}),
    ...(spec.CapabilityDrop ? { CapDrop: spec.CapabilityDrop } : {}),
    ...(spec.Sysctls ? { Sysctls: spec.Sysctls } : {}),
    Ulimits: spec.Ulimits ?? [],
    ...(spec.DNSConfig?.Nameservers ? { Dns: spec.DNSConfig.Nameservers } : {}),
    ...(spec.DNSConfig?.Search ? { DnsSearch: spec.DNSConfig.Search } : {}),
    ...(spec.DNSConfig?.Options ? { DnsOptions: spec.DNSConfig.Options } : {}),
    // The swarm writes hosts as `ip name`, the engine wants `name:ip`.
    ...(spec.Hosts
      ? { ExtraHosts: spec.Hosts.map((entry) => entry.split(/\s+/)).map(([ip = '', host = '']) => `${host}:${ip}`) }
      : {}),
  };
  const body: ContainerCreate = {
    Image: spec.Image ?? '',
    Hostname: spec.Hostname ?? '',
    User: spec.User ?? '',
    Tty: spec.TTY ?? false,
    OpenStdin: spec.OpenStdin ?? false,
    Env: spec.Env ?? [],
    Cmd: spec.Args ?? null,
    Entrypoint: spec.Command?.length ? spec.Command : null,
    WorkingDir: spec.Dir ?? '',
    ExposedPorts: Object.fromEntries(ports.map((port) => [`${port.TargetPort}/${port.Protocol ?? 'tcp'}`, {}])),
    Labels: {
      ...spec.Labels,
      'com.docker.swarm.node.id': task.nodeId,
      'com.docker.swarm.service.id': task.serviceId,
      'com.docker.swarm.service.name': task.serviceName,
      'com.docker.swarm.task': '',
      'com.docker.swarm.task.id': task.id,
      'com.docker.swarm.task.name': name,
    },
    ...(spec.StopSignal ? { StopSignal: spec.StopSignal } : {}),
    ...(spec.Healthcheck ? { Healthcheck: spec.Healthcheck } : {}),
    HostConfig,
  };
  return { name, body };
}

/** A network of the host decides only if it is the task's first one; that of published ports precedes all others. */
function networkMode({ spec, networks }: Task): string {
  const first = networks[0]?.network.spec.Ingress ? '' : (spec.Networks?.[0]?.Target ?? '');
  return predefined.includes(first) ? first : 'default';
}

/** The container's spec as the agent uses it: checked, and with its templates filled in. */
function filled(task: Task, hostname: string): ContainerSpec {
  const spec = task.spec.ContainerSpec ?? {};
  spec.Mounts?.forEach(checkMount);
  try {
    return expandContainer(spec, templateContext(task, hostname));
  } catch (error) {
    throw new ControllerError((error as Error).message);
  }
}

/** The agent's own checks (moby executor/container/validate.go). */
function checkMount({ Type, Source = '', Target }: Mount): void {
  const absolute = (path: string): boolean => path.startsWith('/');
  if (!absolute(Target)) throw new ControllerError(`invalid mount target, must be an absolute path: ${Target}`);
  if (Type === 'bind' && !absolute(Source))
    throw new ControllerError(`invalid bind mount source, must be an absolute path: ${Source}`);
  if (Type === 'volume' && absolute(Source))
    throw new ControllerError(`invalid volume mount source, must not be an absolute path: ${Source}`);
  if (Type === 'tmpfs' && Source !== '') throw new ControllerError('invalid tmpfs source, source must be empty');
}

/** What a task's templates can refer to. Without a host name only the node's ID is known. */
function templateContext(task: Task, hostname: string): TemplateContext {
  return {
    Service: { ID: task.serviceId, Name: task.serviceName, Labels: task.serviceLabels ?? {} },
    Node: {
      ID: task.nodeId,
      Hostname: hostname,
      Platform: hostname === '' ? { Architecture: '', OS: '' } : { Architecture: 'x86_64', OS: 'linux' },
    },
    Task: { ID: task.id, Name: taskName(task), Slot: String(task.slot || task.nodeId) },
  };
}

/**
 * Fills in a secret or config that is a template. It can also use `{{secret "target"}}`, `{{config "target"}}` and
 * `{{env "NAME"}}` of the same task. The agent does not pass the node's description here (models moby/swarmkit
 * template/getter.go and moby daemon/cluster/executor/container/executor.go).
 */
const expandPayload = (text: string, task: Task, lookups: Parameters<typeof expandTemplate>[2]): string =>
  expandTemplate(text, templateContext(task, ''), lookups);

type Kind = 'secret' | 'config';

/**
 * The files of a task's secrets (below /run/secrets unless absolute) and configs (below / unless absolute).
 *
 * @param env the container's, its own templates filled in
 */
export function filesOf(task: Task, { secrets, configs }: Dependencies, env: readonly string[]): TaskFile[] {
  const { Secrets = [], Configs = [] } = task.spec.ContainerSpec ?? {};
  const references = {
    secret: Secrets.map(({ File, SecretID }) => ({ File, id: SecretID })),
    config: Configs.map(({ File, ConfigID }) => ({ File, id: ConfigID })),
  };
  const specOf = (kind: Kind, id: string): ConfigSpec | undefined =>
    (kind === 'secret' ? secrets : configs).find((each) => each.id === id)?.spec;
  const plain = ({ Data = '' }: ConfigSpec): string => decodeBase64(Data);

  /** Another file of the task, as a template asks for it. */
  const other =
    (kind: Kind) =>
    (target = ''): string => {
      const spec = specOf(kind, references[kind].find(({ File }) => File?.Name === target)?.id ?? '');
      if (!spec) throw new Error(`${kind} target ${target} not found`);
      return plain(spec);
    };
  const functions = {
    secret: other('secret'),
    config: other('config'),
    env: (name = ''): string => env.find((line) => line.startsWith(`${name}=`))?.slice(name.length + 1) ?? '',
  };

  /**
   * The content is made when the container starts. Only then fails one that has been removed, as after a rollback to an
   * older one, or an invalid template.
   */
  function contentOf(kind: Kind, id: string): string {
    const missing = `unable to get ${kind} from ${kind} store: `;
    const spec = specOf(kind, id);
    if (!spec) throw new Error(`${missing}${kind} ${id} not found`);
    if (!spec.Templating) return plain(spec);
    try {
      if (spec.Templating.Name !== 'golang') throw new Error('unrecognized template type');
      return expandPayload(plain(spec), task, functions);
    } catch (error) {
      const why = `failed to expand templated ${kind} ${id}: ${(error as Error).message}`;
      throw new Error(missing + why, { cause: error });
    }
  }

  const files = (kind: Kind, base: string): TaskFile[] =>
    references[kind].flatMap(({ File: target, id }) =>
      target ? { id, path: pathOf(base, target), content: () => contentOf(kind, id), target } : [],
    );
  return [...files('secret', '/run/secrets'), ...files('config', '')];
}

const pathOf = (base: string, { Name }: FileTarget): string => (Name.startsWith('/') ? Name : `${base}/${Name}`);

/** The text that base64 stands for. */
export const decodeBase64 = (data: string): string =>
  decodeUtf8(Uint8Array.from(atob(data), (char) => char.charCodeAt(0)));
