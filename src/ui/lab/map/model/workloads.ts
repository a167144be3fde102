import type { ContainerView, View } from '../../../../lab/index.ts';
import type { HexProps } from '../../../controls/status.tsx';
import { isUpdating } from './services.ts';
import { stateWord, type TaskRow } from './tasks.ts';
import type { Thing } from './things.ts';

/**
 * A container on a host, or a task that should have one there or has just lost it. Its `look` is the truth: it's filled
 * if `docker ps` lists it. Its `glyph` and `word` are what the manager believes.
 */
export interface Workload extends Pick<TaskRow, 'id' | 'name' | 'label' | 'image' | 'glyph' | 'word' | 'foldsAt'> {
  readonly look: NonNullable<HexProps['look']>;
  /** Its service's name, or a standalone container's own. */
  readonly owner: string;
  /** Undefined for a standalone container, and for a task that the swarm has forgotten. */
  readonly row: TaskRow | undefined;
  readonly container: ContainerView | undefined;
}

/** Whether `docker ps` lists a container. */
export const isUp = (container: ContainerView | undefined): boolean =>
  container?.state === 'running' || container?.state === 'paused' || container?.state === 'restarting';

export const isStandalone = ({ row, container }: Workload): boolean => !row && !container?.taskId;

function ofTask(row: TaskRow, container: ContainerView | undefined, { swarm }: View): Workload {
  const { id, name, label, image, glyph, word, foldsAt, serviceId, task } = row;
  const shared = { id, name, label, image, glyph, word, owner: task!.serviceName, row, container };
  if (!isUp(container))
    return { ...shared, foldsAt, look: row.look !== 'past' && /pending|starting/.test(glyph) ? 'pending' : 'past' };
  const isOld = glyph === 'stopping' || (isUpdating(swarm?.services[serviceId]) && !task!.upToDate);
  return { ...shared, foldsAt: Infinity, look: isOld ? 'old' : 'new' };
}

/** A container that no task of the swarm stands for. */
export function containerWorkload(container: ContainerView): Workload {
  const { id, taskId, image, state, exitCode } = container;
  // A task's container is named SERVICE.SLOT.TASK, or SERVICE.NODE.TASK in a global service.
  const [, owner = container.name, slot] = taskId ? (/^([^.]+)\.(?:(\d+)\.)?/.exec(container.name) ?? []) : [];
  return {
    id: taskId ?? id,
    name: slot ? `${owner}.${slot}` : owner,
    label: slot ?? '',
    image,
    glyph: state === 'running' ? 'running' : state === 'paused' ? 'pause' : isUp(container) ? 'starting' : 'shutdown',
    word: state === 'running' ? 'Up' : state === 'exited' ? `Exited (${exitCode ?? 0})` : stateWord(state),
    look: isUp(container) ? 'new' : 'past',
    foldsAt: Infinity,
    owner,
    row: undefined,
    container,
  };
}

/** What every diagram draws on a host that has these tasks and containers. */
export function workloadsOf(tasks: readonly TaskRow[], containers: readonly ContainerView[], view: View): Workload[] {
  const byTask = new Map(containers.map((each) => [each.taskId, each]));
  const known = new Set<string | undefined>(tasks.map(({ id }) => id));
  return [
    ...tasks.map((row) => ofTask(row, byTask.get(row.id), view)).filter(({ foldsAt }) => foldsAt > view.clock.now),
    ...containers.filter((each) => isUp(each) && !known.has(each.taskId)).map(containerWorkload),
  ];
}

/** A workload's symbol: a hexagon in its service's color, or a square for a standalone container. */
export const symbolOf = (workload: Workload, colourOf: (service: string) => number): HexProps => ({
  colour: isStandalone(workload) ? undefined : colourOf(workload.row?.serviceId ?? workload.owner),
  label: workload.label,
  look: workload.look,
});

export const thingOf = (workload: Workload): Thing => ({
  kind: isStandalone(workload) ? 'container' : 'task',
  key: workload.id,
});
