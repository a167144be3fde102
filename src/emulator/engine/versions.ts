import type { Release } from '../api/releases.ts';
import type { Host } from '../host/index.ts';
import { installedRelease, installedVersion } from '../host/packages.ts';

/**
 * How the emulated engines differ. Swarm schedules alike in both. The fields that changed in the API are in
 * `api/newer.ts`, and the words of the containerd image store in `images/containerd.ts`.
 */
export interface EngineTraits {
  /** The range of API versions that it accepts. */
  readonly minApi: string;
  readonly maxApi: string;
  /** The options of `daemon.json` that Engine 28 doesn't know. */
  readonly newSettings: readonly string[];
  /** The soft and hard limit on open files that containers inherit from the containerd that comes with it. */
  readonly openFiles: readonly [soft: number, hard: number];
  /** Whether a fresh installation keeps its images in containerd. An upgraded one keeps the store that it has. */
  readonly usesContainerdStore: boolean;
  /** Whether a task that lacks its image is rejected with the reason why the pull failed, rather than `No such image`. */
  readonly reportsPullErrors: boolean;
  /** Whether the firewall has the chains `DOCKER-ISOLATION-STAGE-1` and `-2`, rather than `DOCKER-INTERNAL`. */
  readonly hasIsolationChains: boolean;
  /** Whether the filter `name` matches any part of a swarm network's name even if no task on this host uses it. */
  readonly searchesSwarmNetworks: boolean;
  /** Whether the routing mesh takes in a task whose ports differ from those of its service's other tasks. */
  readonly balancesChangedPorts: boolean;
  /** How it names a port of the host that the kernel has refused. @param target the container's address and port */
  readonly refusedPort: (port: string, target: string) => string;
  /** How Go's decoder names an option of `daemon.json`, or a key of one, that has the wrong type. */
  readonly settingField: (name: string, key?: string) => string;
}

const traits: Readonly<Record<Release['behavior'], EngineTraits>> = {
  28: {
    minApi: '1.24',
    maxApi: '1.50',
    newSettings: [],
    openFiles: [1_048_576, 1_048_576],
    usesContainerdStore: false,
    reportsPullErrors: false,
    hasIsolationChains: true,
    searchesSwarmNetworks: false,
    balancesChangedPorts: false,
    refusedPort: (port, target) => `for ${port}:${target}`,
    settingField: (name, key) => (key === undefined ? name : `${name}.${key}`),
  },
  29: {
    minApi: '1.40',
    maxApi: '1.55',
    newSettings: ['firewall-backend', 'min-api-version', 'nri-opts'],
    openFiles: [1024, 524_288],
    usesContainerdStore: true,
    reportsPullErrors: true,
    hasIsolationChains: false,
    searchesSwarmNetworks: true,
    balancesChangedPorts: true,
    refusedPort: (port) => port,
    settingField: (name) =>
      `CommonConfig.${name.startsWith('log-') && !/level|format/.test(name) ? 'LogConfig.' : ''}${name}`,
  },
};

export const traitsOf = ({ behavior }: Release): EngineTraits => traits[behavior];

/** The engine that a host's packages contain now. */
export function installedEngine({ releases, root: { files } }: Host) {
  const release = installedRelease(releases, files, 'docker-ce');
  return {
    version: installedVersion(releases, files, 'docker-ce'),
    release,
    traits: traitsOf(release),
    runtime: installedRelease(releases, files, 'containerd.io'),
  };
}
