import type { ContainerSpec, Mount, Platform, TaskSpec } from '../../api/index.ts';
import { describedAs } from '../../swarm/control/copy.ts';
import type { CopiedNode, CopiedService, SwarmCopy, TaskOutcome } from '../../swarm/index.ts';
import type { Task } from '../../swarm/objects.ts';
import { same } from '../../swarm/same.ts';
import type { Daemon } from '../daemon.ts';
import { overrideOf } from '../images/public.ts';
import { parseReference } from '../images/reference.ts';
import type { Original, TaskPlan } from './original.ts';
import { exitStatusOf, programsOf, withStandIn } from './stand-in.ts';
import { collectorOf } from '../containers/log-options.ts';

/*
 * Decides how the tasks of an imported swarm run. Whatever is known to work in the original also works in the lab, and only
 * the parts of a spec that have changed since the import are put to the test.
 */

/** One spec of an imported service, with what became of its tasks. */
interface Version {
  readonly spec: TaskSpec;
  readonly outcome: TaskOutcome;
}

const repositoryOf = ({ Image = '' }: ContainerSpec = {}): string => parseReference(Image)?.name ?? Image;

/** What decides which program a container runs, and how. Another tag or other variables leave the program the same. */
function programOf({ ContainerSpec: spec = {} }: TaskSpec): unknown {
  const { Command, Args, Healthcheck, User, Dir, ReadOnly, Configs } = spec;
  return [repositoryOf(spec), Command, Args, Healthcheck?.Test, User, Dir, ReadOnly, Configs];
}

/** Everything that a fix for a failing task could change. */
function settingsOf({ ContainerSpec, Resources, LogDriver, Networks }: TaskSpec): unknown {
  const { StopGracePeriod: _grace, DNSConfig, Mounts = [], ...container } = ContainerSpec ?? {};
  const mounts = Mounts.map((mount) => ({ ...mount, Consistency: undefined }));
  return [container, mounts, DNSConfig ?? {}, Resources?.Limits ?? {}, LogDriver, Networks];
}

const works = ({ outcome }: Version): boolean => outcome.State === 'running' || outcome.State === 'complete';

const versionsOf = ({ Spec, Outcome, PreviousSpec, PreviousOutcome }: CopiedService): Version[] => [
  ...(Outcome ? [{ spec: Spec.TaskTemplate, outcome: Outcome }] : []),
  ...(PreviousSpec && PreviousOutcome ? [{ spec: PreviousSpec.TaskTemplate, outcome: PreviousOutcome }] : []),
];

/** A failure is repeated until any setting changes, since that may be the fix. Success lasts as long as the program does. */
function outcomeOf(service: CopiedService, { spec, nodeId }: Task): TaskOutcome | undefined {
  const versions = versionsOf(service);
  const unchanged = versions.find((version) => same(settingsOf(version.spec), settingsOf(spec)));
  if (unchanged) return (unchanged === versions[0] ? service.FailsOn?.[nodeId] : undefined) ?? unchanged.outcome;
  return versions.find((version) => works(version) && same(programOf(version.spec), programOf(spec)))?.outcome;
}

/** Settings that depend on the host's kernel or operating system. */
const hostSettings = ['Sysctls', 'CapabilityAdd', 'CapabilityDrop', 'Isolation'] as const;

const architectures: Readonly<Record<string, string>> = { x86_64: 'amd64', aarch64: 'arm64' };

/** The knowledge about an original swarm that all its nodes share. */
export class ImportedSwarm {
  readonly #nodes: readonly CopiedNode[];
  readonly #services: ReadonlyMap<string, CopiedService>;
  /** Host paths that working services mount, and that therefore exist. */
  readonly #paths = new Set<string | undefined>();
  readonly #platforms = new Map<string, readonly Platform[]>();
  readonly #nodePlatforms: readonly Platform[];

  constructor({ nodes, services }: SwarmCopy) {
    this.#nodes = nodes;
    this.#services = new Map(services.map((service) => [service.ID, service]));
    for (const { spec } of services.flatMap(versionsOf).filter(works))
      for (const { Type, Source } of spec.ContainerSpec?.Mounts ?? []) if (Type !== 'volume') this.#paths.add(Source);
    for (const { ContainerSpec, Placement } of services.map(({ Spec }) => Spec.TaskTemplate))
      if (Placement?.Platforms) {
        this.#platforms.set(repositoryOf(ContainerSpec), Placement.Platforms);
        this.#platforms.set(ContainerSpec?.Image?.split('@')[0] ?? '', Placement.Platforms);
      }
    const platforms = nodes.map(({ Platform: { Architecture = 'x86_64', OS = 'linux' } = {} }) => ({
      Architecture: architectures[Architecture] ?? Architecture,
      OS,
    }));
    this.#nodePlatforms = platforms.filter((each, i) => platforms.findIndex((other) => same(each, other)) === i);
  }

  /** The view from the engine of one node. */
  on(daemon: Daemon, nodeId: string): Original {
    const node = this.#nodes.find(({ ID }) => ID === nodeId);
    return {
      describe: (own) => (node ? describedAs(own, node) : own),
      // A new image is assumed to exist for all nodes.
      platformsOf: (repository, tag) =>
        this.#platforms.get(`${repository}:${tag}`) ?? this.#platforms.get(repository) ?? this.#nodePlatforms,
      plan: (task) => this.#plan(daemon, node, task),
    };
  }

  #plan(daemon: Daemon, node: CopiedNode | undefined, task: Task): TaskPlan {
    const service = this.#services.get(task.serviceId);
    const ref = parseReference(task.spec.ContainerSpec?.Image ?? '') ?? { name: '', tag: undefined };
    const { startsIn = 0, ...described } = daemon.registry.own.images?.[ref.name] ?? {};
    // If the lab's maker has described how the image behaves, that description applies.
    const isDescribed = Object.keys(described).length > 0 || overrideOf(daemon, ref) !== undefined;
    const outcome = service && !isDescribed ? outcomeOf(service, task) : undefined;
    const known = service ? versionsOf(service).filter((version) => works(version) || version.outcome === outcome) : [];
    const spec = this.#onLabHost(daemon, node, task.spec, known, outcome !== undefined);
    if (!outcome) return { spec };
    const { State, Error: error = 'this task fails in the original swarm' } = outcome;
    if (State === 'rejected') return { spec, rejection: error };
    const container = spec.ContainerSpec ?? {};
    const { Healthcheck, ExposedPorts = [] } =
      daemon.images.find(container.Image ?? '')?.remote.definition.config ?? {};
    const isOnHost = spec.Networks?.some(({ Target }) => Target === 'host');
    const ports = isOnHost ? ExposedPorts.map((port) => parseInt(port)) : [0];
    const standIn = { service: task.serviceName, outcome, ports, startsIn: task.imported ? 0 : startsIn };
    return {
      spec: { ...spec, ContainerSpec: withStandIn(container, Healthcheck !== undefined, task.imported === true) },
      programs: programsOf(standIn, container.StopSignal),
      ...(State === 'failed' && exitStatusOf(outcome) === undefined ? { startError: error } : {}),
    };
  }

  /**
   * A spec without what the original's hosts have and the lab's lack: folders, file servers, plugins, log servers and kernel
   * features.
   *
   * @param known versions of the service whose settings are not tested again
   * @param isStandIn whether the container has no use for the host's files
   */
  #onLabHost(
    { host }: Daemon,
    node: CopiedNode | undefined,
    spec: TaskSpec,
    known: readonly Version[],
    isStandIn: boolean,
  ): TaskSpec {
    const isKnown = (part: (spec: TaskSpec) => unknown): boolean =>
      known.some((version) => same(part(version.spec), part(spec)));
    const hasPlugin = (name: string | undefined): boolean =>
      node?.Plugins?.some(({ Name }) => Name === name || Name === `${name ?? ''}:latest`) ?? false;
    const knownMounts = known.flatMap((version) => version.spec.ContainerSpec?.Mounts ?? []);
    const mountOf = (mount: Mount): Mount[] => {
      const { Type, Source = '', Target, VolumeOptions } = mount;
      const isOld = knownMounts.some((old) => old.Source === mount.Source && old.Target === Target);
      if (Type === 'tmpfs') return [mount];
      if (Type !== 'volume') {
        if (!isOld && !this.#paths.has(Source)) return [mount];
        return !isStandIn && Type === 'bind' && host.root.files.exists(Source) ? [mount] : [];
      }
      // Paths on Windows hosts.
      if (isOld && !Target.startsWith('/')) return [];
      const { DriverConfig: driver, Subpath: _subpath, ...options } = VolumeOptions ?? {};
      const isElsewhere = hasPlugin(driver?.Name) || /^(nfs|cifs|smb)/.test(driver?.Options?.['type'] ?? '');
      return VolumeOptions && (isOld || isElsewhere) ? [{ ...mount, VolumeOptions: options }] : [mount];
    };
    const container = { ...spec.ContainerSpec };
    if (container.Mounts) container.Mounts = container.Mounts.flatMap(mountOf);
    const untested = hostSettings.filter((key) => isStandIn && isKnown(({ ContainerSpec }) => ContainerSpec?.[key]));
    const kept = Object.entries(container).filter(([key]) => !(untested as string[]).includes(key));
    const { LogDriver, ...rest } = spec;
    const logsElsewhere = !['json-file', 'local', 'none'].includes(LogDriver?.Name ?? 'json-file');
    const needsCollector = collectorOf({ Type: LogDriver?.Name ?? '', Config: LogDriver?.Options ?? {} }) !== undefined;
    const dropsLogDriver =
      needsCollector || hasPlugin(LogDriver?.Name) || (logsElsewhere && isKnown((each) => each.LogDriver));
    return { ...(dropsLogDriver ? rest : spec), ContainerSpec: Object.fromEntries(kept) };
  }
}
