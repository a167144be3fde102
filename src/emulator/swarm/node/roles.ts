import { second, sleep, type Co } from '../../sim/index.ts';
import type { Raft } from '../raft/raft.ts';
import { rethrowBugs } from '../scope.ts';
import { watch, type Leader } from '../store/store.ts';

/** The pause after each attempt to take a demoted manager out of the raft group. */
const PAUSE = 5 * second;

/**
 * While this manager leads, gives nodes the role that their specs ask for. Their certificates follow the role. How the
 * members of a real swarm behave is known from recordings and from moby/swarmkit.
 */
export function manageRoles(leader: Leader, raft: Raft): void {
  const { scope, store } = leader;
  const changing = new Set<string>();
  const look = (id: string): void => {
    if (changing.has(id)) return;
    changing.add(id);
    scope.run(changeRole(leader, raft, id), (outcome) => {
      changing.delete(id);
      rethrowBugs(outcome);
    });
  };
  watch(leader, ({ kind, before, after }) => {
    if (kind === 'node') look((after ?? before)!.id);
  });
  for (const { id } of [...store.all('node'), ...raft.members.values()]) look(id);
}

/**
 * Ends at once for a node that has its role. A manager becomes a worker only after it has left the raft group. It leaves
 * that also if its node is removed in the meantime.
 */
function* changeRole({ scope, store }: Leader, raft: Raft, id: string): Co<void> {
  for (;;) {
    const node = store.get('node', id);
    if (node && node.role === node.spec.Role) return;
    const member = node?.spec.Role === 'manager' ? undefined : raft.members.get(id);
    if (!member && !node) return;
    if (!member) break;
    // A leader cannot remove itself: its successor does.
    if (raft.leader === id) raft.transfer();
    else if (raft.canLose(id)) raft.changeMember({ remove: member }, () => undefined);
    yield* sleep(scope.clock, PAUSE);
  }
  store.update((tx) => {
    const node = tx.get('node', id);
    if (node && node.role !== node.spec.Role) tx.update('node', { ...node, role: node.spec.Role });
  });
}
