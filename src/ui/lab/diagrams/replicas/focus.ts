import type { ReplicasDetails } from '../../../../lab/details/replicas.ts';
import type { ServiceView, TaskView } from '../../../../lab/index.ts';
import type { replicasDiagramWords } from '../../../words/sections.ts';
import type { HostRow } from '../../map/model/hosts.ts';
import { taskRows, withoutNode, type TaskRow } from '../../map/model/tasks.ts';
import type { Scene } from '../diagram.ts';

export type Words = (typeof replicasDiagramWords)['en'];

/** The service that the diagram is about. */
export interface Focus extends Scene<ReplicasDetails> {
  readonly service: ServiceView;
  /** The tasks that the manager wants for it, and its slots that have none. */
  readonly wanted: readonly TaskRow[];
  /** Its tasks that have ended or are being replaced, newest first in each slot. */
  readonly past: readonly TaskRow[];
  readonly w: Words;
}

/** For this long after a service was changed, it stays in focus whatever the others do. */
const attention = 30_000_000;

export const seconds = (span: number): number => Math.ceil(span / 1_000_000);

export const hostOf = ({ hosts }: Scene<ReplicasDetails>, { id }: TaskRow): HostRow | undefined =>
  hosts.find(({ tasks }) => tasks.some((each) => each.id === id));

/** Whether a task's container is running, whatever the manager has been told. */
export const reallyRuns = ({ view }: Scene<ReplicasDetails>, task: TaskView | undefined): boolean =>
  view.containers[task?.containerId ?? '']?.state === 'running';

/** The task whose place another has taken. */
export const predecessorOf = ({ past }: Focus, { task }: TaskRow): TaskRow | undefined =>
  past.find(({ task: old }) => old!.slot === task?.slot && (task.slot > 0 || old!.nodeId === task.nodeId));

/** The learner's choice, or else the service that a fault affects, that was just changed, or that last got a new task. */
export function focusOf(scene: Scene<ReplicasDetails>, services: readonly ServiceView[], w: Words): Focus {
  const { view, hosts, details, subject, t } = scene;
  const rows = taskRows(view, t);
  const troubled = hosts.filter(({ trouble, name }) => trouble ?? name === subject).flatMap(({ tasks }) => tasks);
  const rankOf = ({ id, name, createdAt, update, ports }: ServiceView): number[] => {
    const changedAt = details?.services[id]?.changedAt ?? update?.startedAt ?? createdAt;
    const isAffected = troubled.some(({ serviceId, look }) => serviceId === id && look !== 'past');
    return [
      Number(name === subject),
      Number(isAffected) * (ports.length > 0 ? 2 : 1),
      view.clock.now - changedAt < attention ? changedAt : 0,
      Math.max(changedAt, ...rows.flatMap(({ serviceId, task }) => (serviceId === id ? task!.createdAt : []))),
    ];
  };
  const [{ service }] = services
    .map((each) => ({ service: each, rank: rankOf(each) }))
    .sort((a, b) => b.rank.map((n, i) => n - a.rank[i]!).find(Boolean) ?? 0) as [
    { service: ServiceView; rank: number[] },
  ];

  const own = rows.filter(
    ({ serviceId, task }) => serviceId === service.id && task!.jobIteration === service.jobIteration,
  );
  const missing = withoutNode(view, t).filter(({ serviceId, task }) => serviceId === service.id && !task);
  const wanted = [...own.filter(({ look }) => look !== 'past'), ...missing];
  const place = (row: TaskRow): number => Number(row.label) || hosts.indexOf(hostOf(scene, row)!);
  return {
    ...scene,
    service,
    wanted: wanted.sort((a, b) => place(a) - place(b)),
    past: own.filter(({ look }) => look === 'past'),
    w,
  };
}
