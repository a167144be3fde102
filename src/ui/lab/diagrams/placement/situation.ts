import type { Decision, ServicePlacement, Standing, SwarmPlacement } from '../../../../lab/details/placement.ts';
import type { ServiceView, TaskView } from '../../../../lab/index.ts';
import type { placementDiagramWords } from '../../../words/sections/placement-diagram.ts';
import type { HostRow } from '../../map/model/hosts.ts';
import type { Scene } from '../diagram.ts';
import { eligibleServices } from '../focus.ts';

export type Words = (typeof placementDiagramWords)['en'];

/** A host, with how the scheduler sees its node. */
export interface Candidate extends Standing {
  readonly row: HostRow;
  readonly passes: boolean;
  /** It passes and has none of the service's tasks, although another node has several. */
  readonly isIdle: boolean;
}

/** One service among the nodes: now, or while its latest decision is played, at that moment. */
export interface Situation {
  readonly service: ServiceView;
  readonly isGlobal: boolean;
  readonly pending: readonly TaskView[];
  readonly candidates: readonly Candidate[];
  /** Absent while a task is pending, and once the nodes that pass are no longer those that it chose from. */
  readonly decision: Decision | undefined;
  readonly step: number | undefined;
}

/** In microseconds. */
const recentFor = 60_000_000;

/** The service that was asked for, or else the one that changed last, or after a while one with a pending task. */
export function subjectOf(scene: Scene, { services }: SwarmPlacement): ServiceView | undefined {
  const { view, subject } = scene;
  const all = eligibleServices(scene).filter(({ id }) => id in services);
  const timeOf = ({ id }: ServiceView): number => Math.max(services[id]!.changedAt, services[id]!.decision?.at ?? 0);
  const latestFirst = all.sort((a, b) => timeOf(b) - timeOf(a));
  const [latest] = latestFirst;
  // A service that has been stuck for long mustn't hide the one that the learner is working on.
  const isRecent = latest !== undefined && view.clock.now - timeOf(latest) < recentFor;
  const stuck = isRecent ? undefined : latestFirst.find(({ id }) => services[id]!.pending.length > 0);
  return all.find(({ name }) => name === subject) ?? stuck ?? latest;
}

export function candidatesOf(hosts: readonly HostRow[], nodes: ServicePlacement['nodes']): Candidate[] {
  const most = Math.max(...Object.values(nodes).map(({ own }) => own));
  return hosts.flatMap((row) => {
    const standing = nodes[row.node?.id ?? ''];
    if (!standing) return [];
    const passes = standing.checks.every(({ isMet }) => isMet);
    return { ...standing, row, passes, isIdle: passes && standing.own === 0 && most > 1 && !standing.group };
  });
}

export function situationOf(scene: Scene, service: ServiceView, own: ServicePlacement): Situation {
  const { view, hosts, step } = scene;
  const pending = own.pending.flatMap((id) => view.swarm!.tasks[id] ?? []).sort((a, b) => a.slot - b.slot);
  const now = candidatesOf(hosts, own.nodes);
  const then = candidatesOf(hosts, own.decision?.nodes ?? {});
  // The chosen node may have filled up with that very task.
  const passing = (candidates: readonly Candidate[]): string =>
    candidates.flatMap(({ row, passes }) => (passes && row.node!.id !== own.decision?.nodeId ? row.name : [])).join();
  const isCurrent = pending.length === 0 && passing(now) === passing(then);
  const decision = isCurrent && own.decision && own.decision.taskId in view.swarm!.tasks ? own.decision : undefined;
  const isPlayed = decision !== undefined && step !== undefined;
  return {
    service,
    isGlobal: service.mode.startsWith('global'),
    pending,
    candidates: isPlayed && step < 3 ? then : now,
    decision,
    step: isPlayed ? step : undefined,
  };
}

export const nameOf = ({ serviceName, slot }: TaskView): string => (slot ? `${serviceName}.${slot}` : serviceName);
