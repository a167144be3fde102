import { limits } from '../../sim/index.ts';
import { goNumber } from '../../api/number.ts';
import type { ContainerSpec, EndpointSpec, ServiceSpec, TaskSpec } from '../../api/index.ts';
import { parseConstraints } from '../scheduler/constraint.ts';
import { isJob } from '../service.ts';
import { expandContainer, type TemplateContext } from '../template.ts';
import { fail, invalid } from '../errors.ts';

/*
 * What is wrong with a service's spec, whatever else the cluster has. The texts, and the order in which they are looked for, are
 * those of moby/swarmkit manager/controlapi.
 */

/** A mistake, or false where there is none. */
type Mistakes = Generator<string | false>;

const MIN_CPU = 1e6;
const MIN_MEMORY = 4 * 1024 * 1024;
const MIN_HEALTH = 1e6;
/** distribution/reference: domain, path components, tag, digest. */
const IMAGE =
  /^(?:[a-zA-Z0-9](?:[a-zA-Z0-9.-]*[a-zA-Z0-9])?(?::\d+)?\/)?[a-z0-9]+(?:(?:\.|_|__|-+)[a-z0-9]+)*(?:\/[a-z0-9]+(?:(?:\.|_|__|-+)[a-z0-9]+)*)*(?::\w[\w.-]{0,127})?(?:@[a-z0-9]+:[0-9a-f]{32,})?$/;

/** A made-up task with which templates are checked; it has no labels. */
const example: TemplateContext = {
  Service: { ID: 'serviceid', Name: 'servicename', Labels: {} },
  Node: { ID: 'nodeid', Hostname: 'nodeHostname', Platform: { Architecture: 'architecture', OS: 'os' } },
  Task: { ID: '', Name: 'taskname', Slot: '1' },
};

/** Throws InvalidArgument for the first mistake. */
function refuse(mistakes: Mistakes): void {
  for (const mistake of mistakes) if (mistake !== false) invalid(mistake);
}

/** Throws a SwarmError for a name that services and networks cannot have. */
export const checkName = (name: string): void => refuse(inName(name));

/** Throws a SwarmError for an invalid spec. */
export const checkSpec = (spec: ServiceSpec): void => refuse(inService(spec));

function* inName(name: string): Mistakes {
  yield name === '' && 'meta: name must be provided';
  yield !/^[a-zA-Z0-9](?:[-_A-Za-z0-9]*[A-Za-z0-9])?$/.test(name) && 'name must be valid as a DNS name component';
  yield name.length > 63 && 'name must be 63 characters or fewer';
}

function* inService(spec: ServiceSpec): Mistakes {
  const { Name, TaskTemplate, Mode, UpdateConfig: update, EndpointSpec: endpoint = {} } = spec;
  yield* inName(Name);
  yield* inTask(TaskTemplate);

  const { Replicas = 0 } = Mode.Replicated ?? {};
  const { MaxConcurrent = 0, TotalCompletions = 0 } = Mode.ReplicatedJob ?? {};
  yield Replicas < 0 && 'Number of replicas must be non-negative';
  yield MaxConcurrent < 0 && 'Maximum concurrent jobs must not be negative';
  yield TotalCompletions < 0 && 'Total completed jobs must not be negative';
  yield (
    Math.max(Replicas, TotalCompletions) > limits.tasks &&
    `more than ${String(limits.tasks)} tasks of a service are not emulated by Swarmbox`
  );

  if (update) {
    const { Delay = 0, Monitor = 0, MaxFailureRatio: ratio } = update;
    yield isJob(spec) && 'Jobs may not have an update config';
    yield Delay < 0 && 'TaskSpec: update-delay cannot be negative';
    yield Monitor < 0 && 'TaskSpec: update-monitor cannot be negative';
    yield (ratio < 0 || ratio > 1) && 'TaskSpec: update-maxfailureratio cannot be less than 0 or bigger than 1';
  }
  yield* inPorts(endpoint);
}

function* inTask({ Resources, RestartPolicy, Placement, ContainerSpec: container }: TaskSpec): Mistakes {
  for (const { NanoCPUs: cpus = 0, MemoryBytes: memory = 0 } of [
    Resources?.Limits ?? {},
    Resources?.Reservations ?? {},
  ]) {
    yield cpus !== 0 && cpus < MIN_CPU && `invalid cpu value ${goNumber(cpus / 1e9)}: Must be at least 0.001`;
    yield memory !== 0 && memory < MIN_MEMORY && `invalid memory value ${String(memory)}: Must be at least 4MiB`;
  }
  yield (RestartPolicy?.Delay ?? 0) < 0 && 'TaskSpec: restart-delay cannot be negative';
  yield (RestartPolicy?.Window ?? 0) < 0 && 'TaskSpec: restart-window cannot be negative';
  try {
    parseConstraints(Placement?.Constraints);
  } catch (error) {
    fail('Unknown', (error as Error).message);
  }
  if (container) yield* inContainer(container);
  else yield 'TaskSpec: missing runtime';
}

function* inContainer(spec: ContainerSpec): Mistakes {
  const { Secrets = [], Configs = [] } = spec;
  yield* inReferences(
    'secret',
    Secrets.map(({ SecretID, SecretName, ...rest }) => ({ id: SecretID, name: SecretName, ...rest })),
  );
  yield* inReferences(
    'config',
    Configs.map(({ ConfigID, ConfigName, ...rest }) => ({ id: ConfigID, name: ConfigName, ...rest })),
  );

  let filled = spec;
  try {
    filled = expandContainer(spec, example);
  } catch (error) {
    yield (error as Error).message;
  }
  const { Image = '', Mounts = [], Healthcheck: health = {} } = filled;
  yield Image === '' && 'ContainerSpec: image reference must be provided';
  yield !IMAGE.test(Image) && `ContainerSpec: "${Image}" is not a valid repository/tag`;
  const targets = Mounts.map(({ Target }) => Target);
  const twice = targets.find((target, i) => targets.indexOf(target) < i);
  yield twice !== undefined && `ContainerSpec: duplicate mount point: ${twice}`;
  for (const field of ['Interval', 'Timeout', 'StartPeriod', 'StartInterval'] as const) {
    const { [field]: span = 0 } = health;
    yield span !== 0 && span < MIN_HEALTH && `ContainerSpec: ${field} in HealthConfig cannot be less than 1ms`;
  }
  yield (health.Retries ?? 0) < 0 && 'ContainerSpec: Retries in HealthConfig cannot be negative';
}

/** A secret or config that a container asks for. A config without a file may be for the runtime. */
interface Reference {
  readonly id: string;
  readonly name: string;
  readonly File?: { readonly Name: string } | undefined;
  readonly Runtime?: unknown;
}

function* inReferences(kind: 'secret' | 'config', references: readonly Reference[]): Mistakes {
  const byTarget = new Map<string, string>();
  for (const { id, name, File, ...others } of references) {
    yield (id === '' || name === '') && `malformed ${kind} reference`;
    if (File?.Name === undefined && 'Runtime' in others) continue;
    yield File?.Name === undefined && `malformed ${kind} reference, no target provided`;
    const { Name: target = '' } = File ?? {};
    yield target === '' && `malformed file ${kind} reference, invalid target file name provided`;
    const other = byTarget.get(target);
    yield other !== undefined && `${kind} references '${other}' and '${name}' have a conflicting target: '${target}'`;
    byTarget.set(target, name);
  }
}

function* inPorts({ Mode, Ports = [] }: EndpointSpec): Mistakes {
  yield (
    Mode === 'dnsrr' &&
    Ports.some(({ PublishMode }) => PublishMode !== 'host') &&
    "EndpointSpec: port published with ingress mode can't be used with dnsrr mode"
  );
  const published = Ports.flatMap(({ PublishedPort, Protocol = 'tcp' }) =>
    PublishedPort ? [`${String(PublishedPort)}/${Protocol}`] : [],
  );
  yield new Set(published).size < published.length && 'EndpointSpec: duplicate published ports provided';
}
