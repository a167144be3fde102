import { millisecond, second, type Cancel, type Micros } from '../../sim/index.ts';
import type { Task } from '../objects.ts';
import { active, before, moved, terminal } from '../states.ts';
import { watch, type Leader } from '../store/store.ts';
import type { StoreChange } from '../store/tables.ts';
import type { Transaction, View } from '../store/transaction.ts';
import type { Choice, Choices } from './choice.ts';
import { Failures } from './failures.ts';
import { Loads } from './load.ts';
import { place, type Placement } from './placement.ts';
import type { SwarmEvent } from '../trace-events.ts';

/** A round begins after a pause without commits, and is put off no more once the first is this long ago. */
const PAUSE = 50 * millisecond;
const PATIENCE = second;
/** A choice has a copy of every node's load, so none are kept for swarms that are too large for a diagram. */
const MOST_DRAWN = 16;

/** Plans and writes a round whenever a task or a node needs one, for as long as this manager leads. */
export function schedule(leader: Leader): Choices {
  const { scope, store } = leader;
  const loads = new Loads(store.all('task'));
  const failures = new Failures();
  const choices = new Map<string, Choice & { readonly at: Micros }>();
  /** Pending tasks that this leader or a former one has given up: they are left alone while nothing changes them. */
  const left = new Set(store.tasksIn('pending').flatMap((task) => (active(task) ? [] : [task.id])));
  /** Tasks that belong to a node are tried after every commit, and the others only if something may have changed for them. */
  let isRoundDue = true;
  const waiting = (view: View, isFull: boolean): Task[] =>
    view.tasksIn('pending').filter(({ id, nodeId }) => !left.has(id) && (isFull || nodeId !== ''));

  const assign = (tx: Transaction, isFull: boolean): void => {
    const sites = new Map(tx.all('node').map((node) => [node.id, { node, load: loads.of(node.id) }]));
    // Only an agent can report the end of a task, so even one that is given up needs a node, unless it is to be deleted.
    const tasks = waiting(tx, isFull).filter(({ desiredState }) => desiredState !== 'remove');
    const against = (nodeId: string, task: Task): number => failures.against(nodeId, task, tx.now);
    const remember = (choice: Choice): void => void choices.set(choice.task.serviceId, { ...choice, at: tx.now });
    for (const placement of place(tasks, sites, against, tx.trace, sites.size <= MOST_DRAWN ? remember : undefined))
      if (!write(tx, placement)) left.add(placement.task.id);
  };

  let round: { readonly asked: Micros; readonly cancel: Cancel } | undefined;
  const ask = (): void => {
    const { now } = scope.clock;
    const asked = round?.asked ?? now;
    if (now - asked > PATIENCE) return;
    round?.cancel();
    const begin = (): void => {
      round = undefined;
      const isFull = isRoundDue || leader.follows?.('every commit starts a scheduling round') === true;
      isRoundDue = false;
      if (waiting(store, isFull).length > 0) store.update((tx) => assign(tx, isFull));
    };
    round = { asked, cancel: scope.after(PAUSE, begin) };
  };

  watch(leader, (change) => {
    isRoundDue ||= needsRound(change);
    loads.follow(change);
    failures.follow(change, scope.clock.now);
    left.delete((change.after ?? change.before)?.id ?? '');
    if (change.kind === 'service' && !change.after) choices.delete(change.before!.id);
  });
  scope.adopt(store.changes.subscribe(ask));
  ask();
  return choices;
}

/**
 * Whether a change brings a task that needs a node, or may make room for one (moby/swarmkit manager/scheduler Run). A change
 * of a service doesn't, so its pending tasks survive an update if the next round can place them (recordings 240 to 242).
 */
function needsRound(change: StoreChange): boolean {
  if (change.kind === 'node') return change.after !== undefined;
  if (change.kind !== 'task') return false;
  const { before: old, after } = change;
  if (after?.status.state === 'pending') return after.nodeId === '';
  const wasKnown = old !== undefined && old.status.state !== 'new' && !terminal(old);
  return wasKnown && (after ? terminal(after) : old.nodeId !== '');
}

/** Returns false if the scheduler gives up on the task. */
function write(tx: Transaction, placement: Placement): boolean {
  const { task } = placement;
  if ('nodeId' in placement) {
    const message = task.nodeId
      ? 'scheduler confirmed task can run on preassigned node'
      : 'scheduler assigned task to node';
    const status = moved(task.status, 'assigned', message, tx.now);
    tx.update('task', { ...task, nodeId: placement.nodeId, status });
    return true;
  }
  const status = { ...task.status, timestamp: tx.now };
  const service = tx.get('service', task.serviceId);
  if (!task.nodeId && service && service.specVersion > task.specVersion) {
    // SwarmKit expects an update to replace this task, and doesn't try it again. If the service was only scaled, no
    // update comes, and the task stays pending even when a node has room (recording 74).
    if (before(task.desiredState, 'shutdown')) {
      tx.trace?.record<SwarmEvent>({ kind: 'abandoned', about: task.id });
      return false;
    }
    tx.update('task', { ...task, status: { ...status, state: 'shutdown', err: '' } });
  } else if (task.status.err !== placement.reason)
    tx.update('task', { ...task, status: { ...status, err: placement.reason } });
  return true;
}
