import type { TaskHistory, UpdateHistory } from '../../../../client/history/types.ts';
import { bornAt, steady } from './episodes.ts';

/**
 * The updates worth drawing. When a crash loop is only given other settings, its next crash pauses that update.
 * With no task left to replace, the pause holds nothing up, and would only distract from the loop.
 */
export function updatesOf({
  tasks,
  updates,
}: {
  tasks: readonly TaskHistory[];
  updates: readonly UpdateHistory[];
}): UpdateHistory[] {
  const changesNothing = (update: UpdateHistory | undefined, next: UpdateHistory | undefined): boolean => {
    if (update?.renewedAt === undefined || next?.state !== 'paused' || next.from !== update.until) return false;
    const after = tasks.find((life) => bornAt(life) >= update.from);
    const lastEnded = tasks.findLast(({ until = Infinity }) => until <= update.from);
    const wasCrashing = lastEnded?.task.state === 'failed' && update.from - lastEnded.until! < steady;
    return wasCrashing && lastEnded.task.image === after?.task.image;
  };
  return updates.filter((each, i) => !changesNothing(each, updates[i + 1]) && !changesNothing(updates[i - 1], each));
}
