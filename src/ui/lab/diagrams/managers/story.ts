import type { LoggedChange, RaftGroup } from '../../../../lab/details/managers.ts';
import { fill } from '../../../words/index.ts';
import type { managersDiagramWords } from '../../../words/sections/managers-diagram.ts';
import { code } from '../../map/model/code.ts';
import type { FastEvent } from '../../map/model/picture.ts';
import type { Quorum } from './quorum.ts';

export type Words = (typeof managersDiagramWords)['en'];

export const holdersOf = ({ copies }: LoggedChange, { members }: Quorum): string[] =>
  members.filter((host) => host in copies);

export const isCommitted = ({ copies }: LoggedChange): boolean => Object.values(copies).includes(true);

/** A change that its leader can't commit. One that is merely on its way is committed within milliseconds. */
const stuckChange = (changes: readonly LoggedChange[], { majority }: Quorum): LoggedChange | undefined =>
  changes.findLast((change) => !isCommitted(change) && !(majority?.leader && majority.leader.host in change.copies));

export function sentenceOf(quorum: Quorum, { changes }: RaftGroup, { says }: Words): string {
  const { members, needed, sides, majority, latest } = quorum;
  const numbers = { all: members.length, needed };
  const stuck = stuckChange(changes, quorum);
  if (stuck && latest?.is !== 'election') return fill(says.pending, { ...numbers, n: holdersOf(stuck, quorum).length });
  if (sides.length === 0) return says.noManager;
  if (!majority) return fill(says.noMajority, { ...numbers, n: Math.max(...sides.map(({ count }) => count)) });
  if (!majority.leader) return majority.managers.every(({ leader }) => leader) ? says.silent : says.electing;
  const host = code(majority.leader.host);
  if (members.length === 1) return fill(says.alone, { host });
  if (latest?.is === 'loss') return fill(says.lost, { ...numbers, host: code(latest.host), n: majority.count });
  if (latest?.is === 'election')
    return fill(sides.length > 1 ? says.electedApart : says.elected, {
      host,
      n: latest.voters.length + 1,
      all: latest.asked.length + 1,
    });
  if (latest?.is === 'commit' && !members.includes(latest.change.name))
    return fill(says.committed, { ...numbers, n: holdersOf(latest.change, quorum).length });
  const spare = majority.count - needed;
  return fill(spare > 0 ? says.steady : says.noSpare, { ...numbers, host, spare });
}

/** The latest election or commit, in three steps: the leader asks, the others answer, and a majority decides. */
export function eventOf(quorum: Quorum, { election, commit }: Words): FastEvent | undefined {
  const { latest, members } = quorum;
  if (latest?.is === 'election') {
    const { winner, voters, asked, at } = latest;
    const { isHandover, predecessor = '' } = winner.candidacy!;
    const values = { host: code(winner.host), leader: code(predecessor), all: asked.length + 1 };
    const steps = [
      fill(isHandover ? election.handover : election.timedOut, values),
      fill(election.votes, { n: voters.length }),
      fill(election.won, { ...values, n: voters.length + 1 }),
    ];
    return { id: `election ${winner.term}`, at, steps };
  }
  // A promotion is committed by the managers before it, so the present ones would tell a wrong story.
  if (latest?.is !== 'commit' || members.length === 1 || members.includes(latest.change.name)) return undefined;
  const n = holdersOf(latest.change, quorum).length;
  const steps = [commit.sent, fill(commit.stored, { n: n - 1 }), fill(commit.done, { n, all: members.length })];
  return { id: `commit ${latest.change.id}`, at: latest.at, steps };
}
