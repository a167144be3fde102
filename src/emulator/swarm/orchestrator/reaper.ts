import { millisecond, type Micros } from '../../sim/index.ts';
import type { Task } from '../objects.ts';
import { modeOf } from '../service.ts';
import { before, byAge, terminal, wanted } from '../states.ts';
import { watch, type Leader } from '../store/store.ts';
import { placeOf } from '../store/tables.ts';
import type { Transaction } from '../store/transaction.ts';

/** Tasks are deleted so long after the first change that calls for it. */
const PAUSE: Micros = 250 * millisecond;
const DEFAULT_HISTORY = 5;

const atAgent = ({ status }: Task): boolean => !before(status.state, 'assigned');

/** Whether a task is to go, and no agent runs it. A complete attachment is one that its node couldn't give back. */
const removed = (task: Task): boolean =>
  task.desiredState === 'remove'
    ? terminal(task) || !atAgent(task)
    : task.serviceId === '' && task.status.state === 'complete';

/** Deletes the tasks of removed services and slots, and those that are too many for a place's history. */
export function reap(leader: Leader): void {
  const { store, scope } = leader;
  /** The places that got a new task, each with that task. */
  const grown = new Map<string, Task>();
  const doomed = new Set<string>();
  let planned = false;

  const clean = (tx: Transaction): void => {
    for (const [place, task] of grown) {
      const { limit, tasks } = historyOf(tx, task);
      const ended = tasks.filter((one) => terminal(one) || !(atAgent(one) || wanted(one)));
      const excess = Math.max(0, tasks.length - limit);
      for (const { id } of ended.slice(0, excess)) doomed.add(id);
      // While several tasks of the place run, one will end that may be too many.
      if (excess === 0 || tasks.length - ended.length <= 1) grown.delete(place);
    }
    for (const id of doomed) if (tx.get('task', id)) tx.remove('task', id);
    doomed.clear();
  };
  const plan = (): void => {
    if (planned || grown.size + doomed.size === 0) return;
    planned = true;
    scope.after(PAUSE, () => {
      planned = false;
      store.update(clean);
    });
  };

  watch(leader, ({ kind, before: old, after }) => {
    if (kind !== 'task' || !after) return;
    if (!old) grown.set(placeOf(after), after);
    if (removed(after)) doomed.add(after.id);
    plan();
  });
  for (const task of store.all('task')) if (removed(task)) doomed.add(task.id);
  plan();
}

/** The tasks of a place, oldest first, and how many may be there. Jobs keep all. */
function historyOf(tx: Transaction, place: Task): { limit: number; tasks: readonly Task[] } {
  const spec = tx.get('service', place.serviceId)?.spec;
  if (!spec || modeOf(spec).endsWith('-job')) return { limit: 0, tasks: [] };
  const attempts = spec.TaskTemplate.RestartPolicy?.MaxAttempts ?? 0;
  const kept = tx.cluster.spec.Orchestration.TaskHistoryRetentionLimit ?? DEFAULT_HISTORY;
  const limit = attempts > 0 ? attempts + 1 : kept;
  return { limit: limit < 0 ? Infinity : limit, tasks: tx.tasksAt(place).sort(byAge) };
}
