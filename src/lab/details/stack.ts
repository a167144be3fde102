import type { ServiceSpec } from '../../emulator/api/index.ts';
import type { Deployment } from '../../emulator/host/deployments.ts';
import type { Micros } from '../../emulator/sim/index.ts';
import type { Cluster } from '../cluster.ts';
import { keyOf, shown, specDifferences, type Difference } from '../rules/spec-differences.ts';
import { isPlain } from '../script/guards.ts';
import { leadersOf } from './leaders.ts';

/** A service as its stack's file described it. */
export interface FileEntry {
  /** With the stack's name in front. */
  readonly name: string;
  readonly image: string;
  /** Undefined in the modes that have no number. */
  readonly replicas: number | undefined;
  /** The keys of the file whose settings the service no longer has. */
  readonly drift: readonly string[];
  /** The numbers, the policies and the image that the service's latest update has changed, by their keys. */
  readonly changes: readonly { readonly key: string; readonly from: string | undefined; readonly to: string }[];
}

export interface DeploymentDetails extends Pick<Deployment, 'stack' | 'files' | 'ignored' | 'refused'> {
  /** When its services were sent. Undefined if no attempt has got that far. */
  readonly at: Micros | undefined;
  readonly entries: readonly FileEntry[];
}

export interface StackDetails {
  /** The latest of each stack, oldest first. */
  readonly deployments: readonly DeploymentDetails[];
}

/** What the engine fills in, and networks, whose names it replaces with their IDs. A forced update changes no setting. */
const notFromTheFile = /\.(Networks|ForceUpdate|Runtime|Isolation)$/;

const defaults: Readonly<Record<string, unknown>> = { 'EndpointSpec.Mode': 'vip', 'Mode.Replicated.Replicas': 1 };

const isEmpty = (value: unknown): boolean => isPlain(value) && Object.values(value).every(isEmpty);

function isDrift([path, sent, present]: Difference): boolean {
  const isDefault = sent === undefined && (isEmpty(present) || present === defaults[path]);
  return !notFromTheFile.test(path) && !isDefault;
}

function changeOf([path, from, to]: Difference): FileEntry['changes'] {
  const isImage = path.endsWith('.Image');
  const isPolicy = typeof to === 'string' && /\.(FailureAction|Order|Condition)$/.test(path);
  const textOf = (value: unknown): string => (isImage ? String(value).replace(/@.*/, '') : shown(value, path));
  const isShown = isImage
    ? textOf(from) !== textOf(to)
    : isPolicy || (typeof to === 'number' && to > 0 && !notFromTheFile.test(path));
  return isShown ? [{ key: keyOf(path), from: from ? textOf(from) : undefined, to: textOf(to) }] : [];
}

export function readStack(cluster: Cluster): StackDetails {
  const attempts = [...cluster.machines.values()]
    .flatMap(({ host }) => [...host.deployments.values()])
    .sort((a, b) => a.triedAt - b.triedAt);
  const services = [...leadersOf(cluster).values()].flatMap(({ store }) => store.all('service'));
  const entryOf = (sent: ServiceSpec): FileEntry => {
    const { spec: present = sent, previousSpec = present } = services.find(({ spec }) => spec.Name === sent.Name) ?? {};
    const paths = specDifferences(sent, present)
      .filter(isDrift)
      .map(([path]) => path);
    return {
      name: sent.Name,
      image: sent.TaskTemplate.ContainerSpec?.Image ?? '',
      replicas: sent.Mode.Replicated && (sent.Mode.Replicated.Replicas ?? 1),
      drift: [...new Set(paths.map(keyOf))],
      changes: specDifferences(previousSpec, present).flatMap(changeOf),
    };
  };
  const latest = new Map(attempts.map((each) => [each.stack, each]));
  return {
    deployments: attempts
      .filter((each) => latest.get(each.stack) === each)
      .map(({ stack, files, ignored, refused, sent }) => ({
        ...{ stack, files, ignored, refused },
        at: sent?.at,
        entries: (sent?.services ?? []).map(entryOf),
      })),
  };
}
