import type { Kinds } from '../../emulator/swarm/index.ts';

/** Whether two objects are the same version. A node's `managerStatus` is compared too, since raft adds it on reading. */
export function alike(a: Kinds[keyof Kinds], b: Kinds[keyof Kinds]): boolean {
  if (a === b) return true;
  if (a.meta !== b.meta || !('managerStatus' in a) || !('managerStatus' in b)) return false;
  const [left, right] = [a.managerStatus, b.managerStatus];
  return left?.leader === right?.leader && left?.reachability === right?.reachability && left?.addr === right?.addr;
}
