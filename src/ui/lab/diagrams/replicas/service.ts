import type { ReplicasDetails } from '../../../../lab/details/replicas.ts';
import type { ServiceView, TaskView } from '../../../../lab/index.ts';
import type { replicasDiagramWords } from '../../../words/sections/replicas-diagram.ts';
import type { HostRow } from '../../map/model/hosts.ts';
import { taskRows, type TaskRow } from '../../map/model/tasks.ts';
import type { Scene } from '../diagram.ts';
import { wantedOf } from '../spec.ts';

export type Words = (typeof replicasDiagramWords)['en'];

/** The service that the diagram is about. */
export interface ServiceScene extends Scene<ReplicasDetails> {
  readonly service: ServiceView;
  /** The tasks that the manager wants for it, and its slots that have none. */
  readonly wanted: readonly TaskRow[];
  /** Its tasks that have ended or are being replaced, newest first in each slot. */
  readonly past: readonly TaskRow[];
  readonly w: Words;
}

/** For this long after a service was changed, it stays in focus whatever the others do. */
const attention = 30_000_000;
/** A stack's services are changed within this time of each other. */
const sameCommand = 1_000_000;

export const hostOf = ({ hosts }: Scene<ReplicasDetails>, { id }: TaskRow): HostRow | undefined =>
  hosts.find(({ tasks }) => tasks.some((each) => each.id === id));

/** Whether a task's container is running, whatever the manager has been told. */
export const reallyRuns = ({ view }: Scene<ReplicasDetails>, task: TaskView | undefined): boolean =>
  view.containers[task?.containerId ?? '']?.state === 'running';

/** A node that is there reports a task's end within this many microseconds. */
const reportTime = 2_000_000;

/** The task whose place another has taken. That needn't be the newest: a `start-first` update may have left a later one. */
export function predecessorOf({ past }: ServiceScene, { task }: TaskRow): TaskRow | undefined {
  const earlier = past.filter(
    ({ task: old }) =>
      old!.slot === task?.slot &&
      (task.slot > 0 || old!.nodeId === task.nodeId) &&
      // A slot that is scaled away keeps its history, and may be used again.
      !(old!.state === 'shutdown' && old!.since < task.createdAt - reportTime),
  );
  const hasJustEnded = ({ task: old }: TaskRow): boolean =>
    old!.state !== 'running' && Math.abs(old!.since - task!.createdAt) < reportTime;
  return earlier.find(hasJustEnded) ?? earlier[0];
}

/** The learner's choice, or else the service that a fault affects, that was just changed, or that last got a new task. */
export function serviceScene(scene: Scene<ReplicasDetails>, services: readonly ServiceView[], w: Words): ServiceScene {
  const { view, hosts, details, subject, t } = scene;
  const rows = taskRows(view, t);
  const troubled = hosts.filter(({ trouble, name }) => trouble ?? name === subject).flatMap(({ tasks }) => tasks);
  const changedAt = ({ id, createdAt, update }: ServiceView): number =>
    details?.services[id]?.changedAt ?? update?.startedAt ?? createdAt;
  const activeAt = (each: ServiceView): number =>
    Math.max(changedAt(each), ...rows.flatMap(({ serviceId, task }) => (serviceId === each.id ? task!.createdAt : [])));
  const isLatest = (timeOf: typeof changedAt, each: ServiceView, among: readonly ServiceView[]): boolean =>
    timeOf(each) > Math.max(...among.map(timeOf)) - sameCommand;
  const preferences: ((each: ServiceView, among: readonly ServiceView[]) => boolean)[] = [
    ({ name }) => name === subject,
    ({ id }) => troubled.some(({ serviceId, look }) => serviceId === id && look !== 'past'),
    (each, among) => view.clock.now - changedAt(each) < attention && isLatest(changedAt, each, among),
    (each, among) => isLatest(activeAt, each, among),
    ({ ports }) => ports.length > 0,
  ];
  const service = preferences
    .reduce((among, isPreferred) => {
      const preferred = among.filter((each) => isPreferred(each, among));
      return preferred.length > 0 ? preferred : among;
    }, services)
    .reduce((one, other) => (changedAt(other) >= changedAt(one) ? other : one));

  const own = rows.filter(
    ({ serviceId, task }) => serviceId === service.id && task!.jobIteration === service.jobIteration,
  );
  return {
    ...scene,
    service,
    wanted: wantedOf(service, scene),
    past: own.filter(({ look }) => look === 'past'),
    w,
  };
}
