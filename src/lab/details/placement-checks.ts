import type { TaskSpec } from '../../emulator/api/index.ts';
import { factsOf, isKnownKey, matches, parseConstraints, valueOf } from '../../emulator/swarm/scheduler/constraint.ts';
import { amountsOf, claimOf } from '../../emulator/swarm/scheduler/load.ts';
import { unmetBy, type Applicant, type Site } from '../../emulator/swarm/scheduler/requirements.ts';

/** One requirement of a task, and how a node stands. */
export type Check = { readonly isMet: boolean } & (
  | { readonly is: 'available'; readonly state: 'active' | 'pause' | 'drain' | 'down' }
  | {
      readonly is: 'constraint';
      readonly text: string;
      readonly key: string;
      /** Empty if the node has no such label. Undefined if no node can have the key. */
      readonly actual: string | undefined;
    }
  /** In bytes, in billionths of a CPU, and in units of the generic resource `kind`. */
  | {
      readonly is: 'memory' | 'cpus' | 'device';
      readonly kind: string;
      readonly wanted: number;
      readonly free: number;
      readonly total: number;
    }
  | { readonly is: 'ports'; readonly ports: readonly string[] }
  | { readonly is: 'max-replicas'; readonly most: number; readonly count: number }
  | { readonly is: 'platform'; readonly actual: string }
  | { readonly is: 'plugins' }
);

type Reservations = NonNullable<NonNullable<TaskSpec['Resources']>['Reservations']>;

/** The scheduler's verdicts, taken apart. Every node gets the same requirements in the same order. */
export function checksOf(task: Applicant, site: Site): Check[] {
  const { node, load } = site;
  const unmet = unmetBy(task, site);
  const { Constraints = [], MaxReplicas: most = 0 } = task.spec.Placement ?? {};
  const { ports } = claimOf(task);
  const { OS = '', Architecture = '' } = node.description?.Platform ?? {};
  const state = node.status.state === 'ready' ? node.spec.Availability : 'down';
  const checks: (Check | false)[] = [
    { is: 'available', isMet: !unmet.includes('available'), state },
    ...parseConstraints(Constraints).map((constraint, i): Check => {
      const { key } = constraint;
      const actual = isKnownKey(key) ? valueOf(key, factsOf(node)) : undefined;
      return { is: 'constraint', isMet: matches(constraint, node), text: Constraints[i]!, key, actual };
    }),
    ...resourceChecks(task, site),
    ports.length > 0 && {
      is: 'ports',
      isMet: !unmet.includes('ports'),
      ports: ports.map((port) => port.split('/').reverse().join('/')),
    },
    most > 0 && {
      is: 'max-replicas',
      isMet: !unmet.includes('max-replicas'),
      most,
      count: load.tasksOf(task.serviceId),
    },
    { is: 'platform', isMet: !unmet.includes('platform'), actual: `${OS}/${Architecture}` },
    { is: 'plugins', isMet: !unmet.includes('plugins') },
  ];
  return checks.filter((check) => check !== false);
}

function resourceChecks(task: Applicant, site: Site): Check[] {
  const { memory, cpus, devices } = claimOf(task);
  const { MemoryBytes = 0, NanoCPUs = 0, GenericResources } = site.node.description?.Resources ?? {};
  // The scheduler has one verdict for all reservations, so it's asked about each alone.
  const fits = (Reservations: Reservations): boolean =>
    !unmetBy({ ...task, spec: { ...task.spec, Resources: { Reservations } } }, site).includes('resources');
  const amount = (wanted: number, total: number, used: number) => ({
    kind: '',
    wanted,
    total,
    free: Math.max(0, total - used),
  });
  const checks: (Check | false)[] = [
    memory > 0 && {
      is: 'memory',
      isMet: fits({ MemoryBytes: memory }),
      ...amount(memory, MemoryBytes, site.load.memory),
    },
    cpus > 0 && { is: 'cpus', isMet: fits({ NanoCPUs: cpus }), ...amount(cpus, NanoCPUs, site.load.cpus) },
    ...devices.map(([kind, units]): Check => {
      const total = amountsOf(GenericResources).reduce((sum, [each, n]) => sum + (each === kind ? n : 0), 0);
      const isMet = fits({ GenericResources: [{ DiscreteResourceSpec: { Kind: kind, Value: units } }] });
      return { is: 'device', isMet, ...amount(units, total, site.load.devicesOf(kind)), kind };
    }),
  ];
  return checks.filter((check) => check !== false);
}
