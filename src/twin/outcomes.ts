import type { Twin } from '../lab/index.ts';
import type { History, TaskRow } from './task-rows.ts';
import { errorReasonOf, type TaskErrorReason } from '../lab/rules/task-errors.ts';

/* Tells from the task histories of a service whether its program keeps running, finishes or fails. */

export type TaskOutcome = NonNullable<Twin['objects']['services'][number]['Outcome']>;

export const [running, complete]: readonly [TaskOutcome, TaskOutcome] = [{ State: 'running' }, { State: 'complete' }];

/** The swarm itself ends a task with these errors. They say nothing about the program. */
const bySwarm: readonly (TaskErrorReason | undefined)[] = ['evicted', 'no-address'];

/** How a task ended by itself; undefined if it is still there or was stopped. */
function endOf({ state, error }: TaskRow): TaskOutcome | undefined {
  if (state === 'complete') return complete;
  const hasFailed = (state === 'failed' || state === 'rejected') && !bySwarm.includes(errorReasonOf({ error }));
  return hasFailed ? { State: state, ...(error === '' ? {} : { Error: error }) } : undefined;
}

/** Whether a task ended before its program could start. */
const neverRan = ({ state, error }: TaskRow): boolean =>
  state === 'rejected' || errorReasonOf({ error }) === 'not-started';

/** The outcome in one slot, with the task that shows it; undefined if no task has got far enough. */
function evidenceIn(history: History): { readonly outcome: TaskOutcome; readonly row: TaskRow } | undefined {
  const [latest, ...earlier] = history;
  if (latest.state === 'running') {
    // A task in a crash loop may be caught in its few seconds of running. What kept earlier tasks from starting at all
    // is gone, or was on another node.
    const [last, beforeLast] = earlier.filter((row) => row.image === latest.image && endOf(row) && !neverRan(row));
    const end = last && last === earlier[0] && beforeLast?.isRecent && latest.isRecent ? endOf(last) : undefined;
    return { outcome: end ?? running, row: latest };
  }
  // A task that has yet to start replaces the one before it.
  const row = endOf(latest) || !latest.isWanted ? latest : earlier[0];
  const outcome = row?.image === latest.image ? endOf(row) : undefined;
  return outcome && row && { outcome, row };
}

const hasFailed = ({ State }: TaskOutcome): boolean => State === 'failed' || State === 'rejected';

/**
 * The outcome of a spec, given the histories of the slots that have it. If it works in some slots, then the failures in
 * others are put down to their nodes.
 */
export function outcomeIn(histories: readonly History[]): {
  readonly outcome: TaskOutcome | undefined;
  readonly failsOn: Readonly<Record<string, TaskOutcome>>;
} {
  const evidence = histories.flatMap((history) => evidenceIn(history) ?? []);
  const working = evidence.filter(({ outcome }) => !hasFailed(outcome));
  const [best = evidence[0]] = [...working.filter(({ outcome }) => outcome === running), ...working];
  const good = new Set(working.map(({ row }) => row.node));
  const failures = working.length === 0 ? [] : evidence.filter(({ row }) => !good.has(row.node));
  return {
    outcome: best?.outcome,
    failsOn: Object.fromEntries(failures.flatMap(({ row, outcome }) => (row.node ? [[row.node.id, outcome]] : []))),
  };
}

/** The failure of an image in earlier tasks, if none of them ran until it was replaced. */
export function earlierFailureOf(image: string | undefined, histories: readonly History[]): TaskOutcome | undefined {
  const rows = histories.flat().filter((row) => row.image === image);
  const failure = rows.flatMap((row) => endOf(row) ?? []).find(hasFailed);
  return rows.some((row) => row.state === 'running') || rows.filter(endOf).length * 2 <= rows.length
    ? undefined
    : failure;
}
