import { second, type Micros } from '../../../src/emulator/sim/index.ts';
import { isOutdated, type Service, type Task } from '../../../src/emulator/swarm/index.ts';
import { terminal, wanted } from '../../../src/emulator/swarm/states.ts';
import { isPlaced, meetsConstraints } from './invariants.ts';
import type { Ledger } from './ledger.ts';

/*
 * States that a leader must end at once. The rules for a settled swarm can't see these, because a later update or
 * reconciliation repairs them too.
 */

/** A commit takes milliseconds while no manager is in trouble. */
const DEADLINE = 2 * second;

/** A task whose node has changed since its service did, and no longer meets its constraints (recording 240). */
function awaitsEnforcer(ledger: Ledger, service: Service, task: Task): boolean {
  const node = ledger.tables.node.get(task.nodeId);
  if (node?.spec.Availability !== 'active' || node.meta.version < service.meta.version || !isPlaced(task)) return false;
  return [task.spec, service.spec.TaskTemplate].every(
    ({ Placement }) => !meetsConstraints(Placement?.Constraints, node),
  );
}

const isSamePlace = (a: Task, b: Task): boolean => a.slot === b.slot && (a.slot > 0 || a.nodeId === b.nodeId);

/**
 * An old task beside the running task that its service's only update has created for it (recording 31). If another task
 * of that place has ended, the new one may be a restart, which the update doesn't wait for (recording 174).
 */
function awaitsUpdate(ledger: Ledger, service: Service, task: Task): boolean {
  if (service.updateStatus?.state !== 'updating' || ledger.updatesOf(service.id) > 1) return false;
  if (!isOutdated(service, task, ledger.tables.node.get(task.nodeId))) return false;
  const others = [...ledger.tasksOf(service.id), ...ledger.deletedTasksOf(service.id)].filter(
    (other) => other !== task && isSamePlace(other, task),
  );
  return others.length === 1 && wanted(others[0]!) && others[0]!.status.state === 'running';
}

function due(ledger: Ledger): string[] {
  return ledger.tasks.flatMap((task) => {
    const service = ledger.tables.service.get(task.serviceId);
    if (!service || !wanted(task) || terminal(task)) return [];
    if (awaitsEnforcer(ledger, service, task)) return [`task ${task.id} stays on a node that no longer suits it`];
    return awaitsUpdate(ledger, service, task) ? [`task ${task.id} goes on although its successor runs`] : [];
  });
}

/** Throws when a leader takes too long, as long as nothing has happened that could cost it its place. */
export class Deadlines {
  #since = new Map<string, Micros>();
  #isSuspended = false;

  /** A fault or a change of the managers may begin. */
  suspend(): void {
    this.#isSuspended = true;
  }

  /** Call this after each commit, and at the end. */
  check(ledger: Ledger, now: Micros): void {
    if (this.#isSuspended) return;
    for (const [problem, since] of this.#since) if (now - since > DEADLINE) throw new Error(problem);
    this.#since = new Map(due(ledger).map((problem) => [problem, this.#since.get(problem) ?? now]));
  }
}
