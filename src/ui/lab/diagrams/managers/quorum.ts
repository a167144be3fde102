import type { LoggedChange, ManagerDetails, RaftGroup } from '../../../../lab/details/managers.ts';

/** Running managers that are connected, directly or through each other. */
export interface Side {
  readonly managers: readonly ManagerDetails[];
  /** The one that leads, or believes that it does. */
  readonly leader: ManagerDetails | undefined;
  /** The most that can act together: the leader, or else the best connected manager, with those that it reaches. */
  readonly count: number;
}

export interface Election {
  readonly winner: ManagerDetails;
  readonly at: number;
  /** The other members at the time, and those of them that voted for the winner. */
  readonly asked: readonly string[];
  readonly voters: readonly string[];
}

/** How a Raft group stands. */
export interface Quorum {
  readonly members: readonly string[];
  readonly needed: number;
  readonly sides: readonly Side[];
  /** The side that has a majority. */
  readonly majority: Side | undefined;
  /** The latest thing that has happened on that side, if it has a leader. */
  readonly latest:
    | ({ readonly is: 'election' } & Election)
    | { readonly is: 'commit'; readonly at: number; readonly change: LoggedChange }
    | { readonly is: 'loss'; readonly at: number; readonly host: string }
    | undefined;
}

/** @param since a change that was committed before this is no longer news */
export function quorumOf({ managers, changes }: RaftGroup, leaderHost: string | undefined, since: number): Quorum {
  const running = managers.filter(({ state }) => state !== 'stopped');
  // A manager that was away may not know who has joined or left since.
  const informed =
    running.find(({ host }) => host === leaderHost) ?? running.toSorted(byTerm)[0] ?? managers.toSorted(byTerm)[0];
  const members = informed?.members ?? [];
  const needed = Math.floor(members.length / 2) + 1;
  const sides = sidesOf(running.filter(({ host }) => members.includes(host)));
  const majority = sides.find(({ count }) => count >= needed);
  const leader = majority?.leader;
  if (!leader) return { members, needed, sides, majority, latest: undefined };

  const election = electionOf(leader, managers);
  const change = changes.findLast(({ copies }) => copies[leader.host]);
  const reached = majority.managers.map(({ host }) => host).filter((host) => !leader.cutFrom.includes(host));
  const events = [
    ...(election ? [{ is: 'election', ...election } as const] : []),
    ...(change?.at === undefined ? [] : [{ is: 'commit', at: change.at, change } as const]),
    ...members
      .filter((host) => !reached.includes(host))
      .map((host) => ({ is: 'loss', at: leader.heard[host] ?? 0, host }) as const),
  ];
  const [latest] = events.sort((a, b) => b.at - a.at);
  const isStale = latest?.is === 'commit' && latest.at < since && majority.count === members.length;
  return { members, needed, sides, majority, latest: isStale ? undefined : latest };
}

const byTerm = (a: ManagerDetails, b: ManagerDetails): number => b.term - a.term;

function sidesOf(running: readonly ManagerDetails[]): Side[] {
  const reachedBy = ({ cutFrom }: ManagerDetails): ManagerDetails[] =>
    running.filter(({ host }) => !cutFrom.includes(host));
  const sides: Side[] = [];
  for (const first of running) {
    if (sides.some(({ managers }) => managers.includes(first))) continue;
    const found = new Set([first]);
    for (const each of found) for (const other of reachedBy(each)) found.add(other);
    const managers = running.filter((each) => found.has(each));
    const [leader] = managers.filter(({ state }) => state === 'leader').sort(byTerm);
    sides.push({
      managers,
      leader,
      count: Math.max(...(leader ? [leader] : managers).map((each) => reachedBy(each).length)),
    });
  }
  return sides;
}

/** How a leader came to lead, unless it was the only member. */
function electionOf(winner: ManagerDetails, managers: readonly ManagerDetails[]): Election | undefined {
  const { host: own, candidacy, term } = winner;
  const asked = candidacy?.voters.filter((host) => host !== own) ?? [];
  const voters = managers.filter((each) => asked.includes(each.host) && each.term === term && each.vote === own);
  return asked.length > 0 ? { winner, at: candidacy!.at, asked, voters: voters.map(({ host }) => host) } : undefined;
}
