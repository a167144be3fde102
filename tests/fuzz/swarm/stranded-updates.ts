import type { Service } from '../../../src/emulator/swarm/index.ts';
import { modeOf } from '../../../src/emulator/swarm/service.ts';
import { wanted } from '../../../src/emulator/swarm/states.ts';
import type { Ledger } from './ledger.ts';
import { meetsConstraints } from './invariants.ts';

export const isUpdating = ({ updateStatus }: Service): boolean =>
  updateStatus?.state === 'updating' || updateStatus?.state === 'rollback_started';

function hasTaskToUpdate(ledger: Ledger, { id, spec }: Service): boolean {
  return ledger.tasksOf(id).some((task) => {
    const node = ledger.tables.node.get(task.nodeId);
    if (!wanted(task) || node?.spec.Availability !== 'active' || node.status.state === 'down') return false;
    return meetsConstraints(spec.TaskTemplate.Placement?.Constraints, node);
  });
}

/**
 * The global services whose update may never end. SwarmKit starts or resumes such an update only if the service has a task
 * to update at that moment (orchestrator/global reconcileServices), so one that had none at some point may keep its state.
 */
export class StrandedUpdates {
  readonly #ids = new Set<string>();

  /** Call this after each commit. */
  observe(ledger: Ledger): void {
    for (const service of ledger.services.filter(({ spec }) => modeOf(spec) === 'global'))
      if (!isUpdating(service)) this.#ids.delete(service.id);
      else if (!hasTaskToUpdate(ledger, service)) this.#ids.add(service.id);
  }

  has({ id }: Service): boolean {
    return this.#ids.has(id);
  }
}
