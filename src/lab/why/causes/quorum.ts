import { swarmPort } from '../../../emulator/swarm/rpc.ts';
import { anyOf, lastMomentOf, term, type Cause } from '../cause.ts';
import { whyAbsent, whySeparated } from './hosts.ts';
import type { Past } from '../past.ts';
import type { DecisionTable } from '../types.ts';

/** Why a host can't reach a manager. Each cause is enough by itself. */
export function whyUnreachable(past: Past, from: string, managerId: string): Cause[] {
  const host = past.hostOf(managerId);
  return [...whyAbsent(past, host, managerId), ...whySeparated(past, from, host, swarmPort)];
}

/**
 * Why a manager can't get a change committed; empty if it can.
 * @param log the last index of each manager's log, as far as this one knows
 */
export function whyNoLeader(past: Past, nodeId: string, log?: ReadonlyMap<string, number>): Cause[] {
  const views = past.all('raft', nodeId);
  const view = views.at(-1);
  if (!view?.members.includes(nodeId)) return [];
  const host = past.hostOf(nodeId);
  const managers = view.members.map((id) => ({ id, causes: anyOf(whyUnreachable(past, host, id)) }));
  const missing = managers.flatMap(({ causes }) => causes);
  const total = managers.length;
  const [reachable, needed] = [total - missing.length, Math.floor(total / 2) + 1];
  const table: DecisionTable = {
    kind: 'managers',
    rows: managers.map(({ id, causes }) => ({
      cells: [past.hostOf(id), term(causes.length > 0 ? 'no' : 'yes'), ...(log ? [log.get(id) ?? []] : [])],
      verdict: causes.length > 0 ? 'excluded' : undefined,
    })),
  };
  const lostAt = past.at(lastMomentOf(missing) ?? past.moment);
  if (reachable === 0) return [lostAt.event('raft.no-manager', {}, needed > 1 ? anyOf(missing) : missing, { table })];
  if (reachable < needed)
    return [
      lostAt.event(
        'raft.no-quorum',
        { host, total, reachable, needed },
        needed - reachable > 1 ? anyOf(missing) : missing,
        { table },
      ),
    ];
  const leader = views.findLast((each) => each.leader)?.leader;
  const lost = managers.find(({ id }) => id === leader)?.causes ?? [];
  return view.leader && lost.length === 0 ? [] : [past.event('raft.electing', { host }, lost, { table })];
}

/** The managers of an object's swarm, beginning with the last one that was elected. */
export function managersOf(past: Past, { id }: { readonly id: string }): string[] {
  const version = past.last('version', id);
  let leader = (version && past.at(version).last('membership', version.leader)?.nodeId) ?? '';
  const ledAt = (nodeId: string): number =>
    past.all('raft', nodeId).findLast((view) => view.leader === nodeId)?.order ?? -1;
  // A set also visits what's added on the way, which finds leaders that joined later.
  const candidates = new Set([leader]);
  for (const each of candidates) {
    if (ledAt(each) < ledAt(leader)) continue;
    leader = each;
    for (const member of past.last('raft', each)?.members ?? []) candidates.add(member);
  }
  return [...new Set([leader, ...(past.last('raft', leader)?.members ?? [])])];
}

/** Why no manager can act on an object at all; empty if one can. */
export function whyFrozen(past: Past, object: { readonly id: string }): Cause[] {
  const managers = managersOf(past, object);
  const running = managers.filter((id) => whyAbsent(past, past.hostOf(id), id).length === 0);
  const stuck = (running.length > 0 ? running : managers).map((id) => whyNoLeader(past, id));
  return stuck.every((causes) => causes.length > 0) ? stuck[0]! : [];
}
