import { claimOf } from '../scheduler/load.ts';
import { active, before, moved } from '../states.ts';
import { watch, worklist, type Leader } from '../store/store.ts';
import type { Transaction } from '../store/transaction.ts';
import { suits } from './task.ts';
import type { SwarmEvent } from '../trace-events.ts';

/** Rejects tasks when their node changes so that it no longer suits them, or has too little for all of them. */
export function enforceConstraints(leader: Leader): void {
  const changed = worklist(leader, (tx, ids) => {
    for (const id of ids) enforce(tx, id);
  });
  watch(leader, ({ kind, after }) => {
    if (kind === 'node' && after) changed(after.id);
  });
  for (const { id } of leader.store.all('node')) changed(id);
}

function enforce(tx: Transaction, nodeId: string): void {
  const node = tx.get('node', nodeId);
  if (node?.spec.Availability !== 'active') return;
  let { MemoryBytes: memory = 0, NanoCPUs: cpus = 0 } = node.description?.Resources ?? {};
  // SwarmKit's store lists tasks by ID, so it is chance which ones are too many for the node.
  for (const task of tx.tasksOn(nodeId).toSorted((a, b) => (a.id < b.id ? -1 : 1))) {
    if (!active(task) || !before(task.status.state, 'complete')) continue;
    const claim = claimOf(task);
    // The service's constraints may be newer than the task's.
    const spec = tx.get('service', task.serviceId)?.spec.TaskTemplate ?? task.spec;
    if (suits(node, spec) && claim.memory <= memory && claim.cpus <= cpus) {
      memory -= claim.memory;
      cpus -= claim.cpus;
    } else {
      tx.trace?.record<SwarmEvent>({
        kind: 'evicted',
        about: task.id,
        requirement: suits(node, spec) ? 'resources' : 'constraints',
      });
      const err = 'assigned node no longer meets constraints';
      const status = moved(task.status, 'rejected', 'task rejected by constraint enforcer', tx.now, err);
      tx.update('task', { ...task, status });
    }
  }
}
