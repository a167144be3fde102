import type { PortConfig, UpdateConfig } from '../../../src/emulator/api/index.ts';
import { machineMemory, type Image } from '../swarm/engine.ts';
import type { ServicePlan } from '../swarm/operations.ts';

/* Turns the fuzzer's service specs into flags of `docker service create` and `docker service update`. */

type Spec = ServicePlan['spec'];

interface Workload {
  readonly image: string;
  readonly args?: string;
  readonly health?: string;
}

/** The recorder's images that behave like the fuzzer's. A task's image tells which one it has. */
const workloads: Record<Image, Workload> = {
  steady: { image: 'nginx:latest' },
  slow: {
    image: 'nginx:1.25',
    health: '--health-cmd true --health-interval 1h --health-start-period 1h --health-start-interval 6s',
  },
  // As process 1, sleep ignores SIGTERM.
  stubborn: { image: 'busybox:latest', args: 'sleep 3600' },
  // The hosts have to pull this one.
  hiccup: { image: 'nginx:alpine' },
  crash: { image: 'crashy:latest' },
  done: { image: 'alpine:latest', args: 'sleep 3' },
  missing: { image: 'missing:latest' },
  sick: { image: 'crashy:unhealthy' },
};

const workloadOf = (image: string | undefined): Workload => workloads[image as Image];

/** Whether the tasks of one of the recorder's images end by themselves. */
export const isShortLived = (image: string): boolean =>
  (['crash', 'done', 'missing', 'sick'] as const).some((name) => workloads[name].image === image);

/** Real containers are expensive, so services get a third of the fuzzer's replicas. */
export const fewer = (replicas: number): number => Math.ceil(replicas / 3);

const flag = (name: string, value: string | number | undefined): string[] =>
  value === undefined ? [] : [`--${name} ${value}`];

const duration = (nanoseconds: number | undefined): string | undefined =>
  nanoseconds === undefined ? undefined : `${nanoseconds / 1e9}s`;

const rolloutFlags = (prefix: 'update' | 'rollback', config: UpdateConfig | undefined): string[] => [
  ...flag(`${prefix}-parallelism`, config?.Parallelism),
  ...flag(`${prefix}-delay`, duration(config?.Delay)),
  ...flag(`${prefix}-failure-action`, config?.FailureAction),
  ...flag(`${prefix}-monitor`, duration(config?.Monitor)),
  ...flag(`${prefix}-max-failure-ratio`, config?.MaxFailureRatio),
  ...flag(`${prefix}-order`, config?.Order),
];

const port = ({ TargetPort, PublishedPort, PublishMode, Protocol }: PortConfig): string =>
  Object.entries({ target: TargetPort, published: PublishedPort, mode: PublishMode, protocol: Protocol })
    .flatMap(([key, value]) => (value === undefined ? [] : `${key}=${value}`))
    .join(',');

/** The flags that can be repeated. An update adds `-add` or `-rm` to their names. */
const listFlags = ({ TaskTemplate: { Placement }, EndpointSpec }: Spec, suffix: string): string[] => [
  ...(Placement?.Constraints ?? []).flatMap((constraint) => flag(`constraint${suffix}`, `'${constraint}'`)),
  ...(Placement?.Preferences ?? []).flatMap(({ Spread }) =>
    flag(`placement-pref${suffix}`, `spread=${Spread?.SpreadDescriptor ?? ''}`),
  ),
  ...(EndpointSpec?.Ports ?? []).flatMap((config) => flag(`publish${suffix}`, port(config))),
];

function commonFlags({ TaskTemplate, UpdateConfig, RollbackConfig, EndpointSpec }: Spec): string[] {
  const { RestartPolicy: restart, Resources } = TaskTemplate;
  const memory = Resources?.Reservations?.MemoryBytes;
  return [
    ...flag('restart-condition', restart?.Condition),
    // Without a delay, a task that is rejected would be replaced in a busy loop.
    ...flag('restart-delay', duration(restart?.Delay === 0 ? 2e9 : restart?.Delay)),
    ...flag('restart-max-attempts', restart?.MaxAttempts),
    ...flag('restart-window', duration(restart?.Window)),
    // Real and emulated hosts differ in size, so a task reserves the same share of each.
    ...flag('reserve-memory', memory && `$(($MEMORY / ${machineMemory / memory}))`),
    ...flag('endpoint-mode', EndpointSpec?.Mode),
    ...rolloutFlags('update', UpdateConfig),
    ...rolloutFlags('rollback', RollbackConfig),
  ];
}

function sizeFlags({ Mode: { Replicated, ReplicatedJob }, TaskTemplate }: Spec): string[] {
  const replicas = Replicated?.Replicas ?? ReplicatedJob?.TotalCompletions;
  if (replicas === undefined) return [];
  return [
    ...flag('replicas', fewer(replicas)),
    ...flag('max-concurrent', ReplicatedJob?.MaxConcurrent),
    ...flag('replicas-max-per-node', TaskTemplate.Placement?.MaxReplicas),
  ];
}

export function modeOf({ Mode }: Spec): string {
  if (Mode.Replicated) return 'replicated';
  if (Mode.Global) return 'global';
  return Mode.ReplicatedJob ? 'replicated-job' : 'global-job';
}

/** The flags, image and arguments that create a service. */
export function createFlags(spec: Spec, network: string | undefined): string {
  const { image, args = [], health = [] } = workloadOf(spec.TaskTemplate.ContainerSpec?.Image);
  const flags = [flag('mode', modeOf(spec)), sizeFlags(spec), commonFlags(spec), listFlags(spec, '')];
  return [...flags, flag('network', network), health, image, args].flat().join(' ');
}

/** The flags that give a service another of the fuzzer's images. */
export function imageFlags(name: string | undefined): string {
  const {
    image,
    args = '',
    health = "--health-cmd '' --health-interval 0s --health-start-period 0s",
  } = workloadOf(name);
  return `--image ${image} --args '${args}' ${health}`;
}

/** The flags that apply a spec to a service. Settings that the new spec leaves out keep their values, except lists. */
export function updateFlags(before: Spec, spec: Spec, network: string | undefined): string {
  const size = modeOf(before) === modeOf(spec) ? sizeFlags(spec) : [];
  const lists = [...listFlags(before, '-rm'), ...listFlags(spec, '-add'), ...flag('network-add', network)];
  return [imageFlags(spec.TaskTemplate.ContainerSpec?.Image), ...size, ...commonFlags(spec), ...lists].join(' ');
}
