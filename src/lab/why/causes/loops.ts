import { minute } from '../../../emulator/sim/index.ts';
import type { Task } from '../../../emulator/swarm/objects.ts';
import type { Past } from '../past.ts';
import { isOver } from './tasks.ts';

/** The task that this one replaced, if that soon ended by itself. */
export function failedBefore(past: Past, { id }: Task): Task | undefined {
  const succession = past.last('successor', id);
  if (succession?.by !== 'restart') return undefined;
  const { previous, at } = succession;
  const hasEnded = /failed|rejected|complete/.test(previous.status.state);
  return hasEnded && at - previous.meta.createdAt < 3 * minute ? previous : undefined;
}

/** Whether a task replaced such a one, and hasn't clearly outlived it yet. */
export function isLooping(past: Past, task: Task): boolean {
  const previous = failedBefore(past, task);
  if (!previous || isOver(task) || task.status.state === 'pending') return false;
  const lifetime = task.meta.createdAt - previous.meta.createdAt;
  return task.status.state !== 'running' || past.moment.at - task.meta.createdAt < 1.5 * lifetime;
}

/** The task before this one, if that was the second in a row to fail and this one looks no better. */
export function repeatedFailure(past: Past, task: Task): Task | undefined {
  const previous = isLooping(past, task) ? failedBefore(past, task) : undefined;
  return previous && past.last('container', previous.id) && failedBefore(past, previous) ? previous : undefined;
}
