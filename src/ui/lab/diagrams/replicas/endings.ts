import { fold, type TaskRow } from '../../map/model/tasks.ts';
import type { ServiceScene } from './service.ts';

/* How a service's earlier tasks have ended. */

const isInStep = ({ task }: TaskRow, { since = 0 }: ServiceScene): boolean => task!.since >= since;

/** A failed task whose slot hasn't recovered, or has only just done so in this step. */
export function failureOf(scene: ServiceScene): TaskRow | undefined {
  const failures = fold(scene.past, scene.view.clock.now).rows.filter(({ task }) => task!.error !== '');
  return failures.find((row) => row.foldsAt === Infinity || isInStep(row, scene));
}

/** A failure sets off a rollback within this many microseconds. */
const reactionTime = 2_000_000;

/** The task that made the service's latest update roll back. Its slot may never have stopped working. */
export function rollbackCauseOf(scene: ServiceScene): TaskRow | undefined {
  const { state = '', startedAt = 0 } = scene.service.update ?? {};
  if (!scene.details || !state.startsWith('rollback')) return undefined;
  return scene.past
    .filter((row) => isInStep(row, scene))
    .find(({ task }) => task!.error !== '' && !task!.upToDate && task!.since >= startedAt - reactionTime);
}

/** The latest task that has completed in this step and the latest that has failed, if there are both. */
export function unlikeEndingsOf(scene: ServiceScene): readonly [complete: TaskRow, failed: TaskRow] | undefined {
  const ended = scene.past.filter((row) => isInStep(row, scene)).sort((a, b) => b.task!.since - a.task!.since);
  const [complete, failed] = ['complete', 'failed'].map((state) => ended.find(({ task }) => task!.state === state));
  return complete && failed && !scene.service.mode.endsWith('job') ? [complete, failed] : undefined;
}
