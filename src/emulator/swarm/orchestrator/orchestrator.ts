import type { Task } from '../objects.ts';
import { isJob, modeOf } from '../service.ts';
import { atMost, before, terminal, wanted } from '../states.ts';
import { watch, worklist, type Leader } from '../store/store.ts';
import type { Transaction } from '../store/transaction.ts';
import { Attempts } from './attempts.ts';
import { Changes } from './changes.ts';
import { planEnd, planNode, planService } from './plans.ts';
import { Rollouts } from './rollouts.ts';
import { Starts } from './starts.ts';
import { isLost } from './task.ts';

/** A change of a node never concerns a job: otherwise a global job would run on nodes that joined after it. */
const isNoJob = ({ jobIteration }: Task): boolean => jobIteration === undefined;

/** Keeps the tasks of every service as its spec wants them, until the leadership ends. */
export function orchestrate(leader: Leader): Starts {
  const { store } = leader;
  const attempts = new Attempts();
  const starts = new Starts(leader);
  const changes = new Changes(leader, attempts, starts);
  const rollouts = new Rollouts(leader, starts, (id) => services(id));

  const services = worklist(leader, (tx, ids) => {
    for (const id of ids) {
      const service = tx.get('service', id);
      if (!service) continue;
      const { steps, rollout } = planService(tx, service, attempts);
      changes.make(tx, service, steps);
      if (rollout) rollouts.begin(service, rollout);
    }
  });
  const nodes = worklist(leader, (tx, ids) => {
    for (const id of ids) {
      const node = tx.get('node', id);
      for (const service of node ? tx.all('service') : [])
        if (node && modeOf(service.spec) === 'global') changes.make(tx, service, planNode(tx, service, node, attempts));
    }
  });
  const ends = worklist(leader, (tx, ids) => {
    for (const id of ids) {
      const task = tx.get('task', id);
      const service = task && tx.get('service', task.serviceId);
      if (service && wanted(task)) changes.make(tx, service, planEnd(tx, service, task));
    }
  });
  const removals = worklist(leader, (tx, ids) => {
    for (const task of ids.flatMap((id) => tx.tasksOf(id)))
      if (before(task.desiredState, 'remove')) tx.update('task', { ...task, desiredState: 'remove' });
  });

  /** Looks whether a task has ended, or lost its node. */
  const inspect = (task: Task): void => {
    const service = store.get('service', task.serviceId);
    if (!service) return;
    if (isJob(service.spec)) {
      if (terminal(task) && atMost(task.desiredState, 'complete')) services(service.id);
      return;
    }
    const moves = modeOf(service.spec) === 'replicated' && task.nodeId !== '';
    if (wanted(task) && (terminal(task) || (moves && isLost(store.get('node', task.nodeId))))) ends(task.id);
  };

  watch(leader, (change) => {
    const { id } = (change.after ?? change.before)!;
    if (change.kind === 'service') {
      if (change.after) services(id);
      else {
        removals(id);
        attempts.forget(id);
        rollouts.cancel(id);
      }
    } else if (change.kind === 'node') {
      nodes(id);
      if (isLost(change.after)) for (const task of store.tasksOn(id).filter(isNoJob)) inspect(task);
      if (!change.after) store.update((tx) => clear(tx, id));
    } else if (change.kind === 'task') {
      if (change.after) inspect(change.after);
      else if (change.before) {
        starts.cancel(id);
        const service = store.get('service', change.before.serviceId);
        if (service && modeOf(service.spec) === 'replicated' && wanted(change.before)) services(service.id);
      }
    }
  });

  store.update((tx) => takeOver(tx, attempts, starts));
  for (const { id } of store.all('service')) services(id);
  for (const task of store.all('task')) inspect(task);
  return starts;
}

/** Deletes the tasks that a node which has left had for global services: they belong nowhere else. Jobs keep theirs. */
function clear(tx: Transaction, nodeId: string): void {
  for (const task of tx.tasksOn(nodeId)) {
    const service = tx.get('service', task.serviceId);
    if (service && modeOf(service.spec) === 'global') tx.remove('task', task.id);
  }
}

/** Recovers from the store what the leader before this one knew: pending starts, and attempts. */
function takeOver(tx: Transaction, attempts: Attempts, starts: Starts): void {
  const tasks = tx.all('task').filter(({ serviceId }) => serviceId !== '');
  for (const task of tasks) {
    if (!tx.get('service', task.serviceId)) {
      if (task.desiredState !== 'remove') tx.remove('task', task.id);
    } else if (task.desiredState === 'ready' && atMost(task.status.state, 'complete')) starts.resume(task);
  }
  for (const service of tx.all('service')) attempts.recall(service, tx.tasksOf(service.id));
}
