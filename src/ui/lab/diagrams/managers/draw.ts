import type { LoggedChange, ManagerDetails, ManagersDetails, RaftGroup } from '../../../../lab/details/managers.ts';
import { fill } from '../../../words/index.ts';
import { managersDiagramWords } from '../../../words/sections/managers-diagram.ts';
import { code } from '../../map/model/code.ts';
import type { HostRow } from '../../map/model/hosts.ts';
import type { Cell, HostPicture, Link, Picture, Shape, Tone } from '../../map/model/picture.ts';
import { plainPicture, separateSwarms, workloadsOn } from '../../map/model/plain-picture.ts';
import { aboutHost } from '../../why/subjects.ts';
import type { Diagram, Scene } from '../diagram.ts';
import { quorumOf, type Quorum, type Side } from './quorum.ts';
import { eventOf, holdersOf, isCommitted, sentenceOf, type Words } from './story.ts';

/** What the parts of the picture are drawn from. */
interface Raft extends RaftGroup, Quorum {
  /** The step of `latest` that is shown, if it's an event. It has three. */
  readonly step: number | undefined;
  readonly short: (host: string) => string;
  readonly w: Words;
}

/** A leader's heartbeat comes every second, so a silence of this many seconds means something. */
const usualSilence = 2;

/** Votes, the majority, a partition, and whether a change is committed. */
export const draw: Diagram<ManagersDetails> = (scene) => {
  const { view, hosts, details, step, span, command, locale, t } = scene;
  const w = managersDiagramWords[locale];
  if (!view.swarm) return plainPicture(view, hosts, t);
  const whole = details?.[view.swarm.clusterId];
  if (!whole) return withoutDetails(scene, w);
  // A recording's set-up isn't part of its story.
  const group = { ...whole, changes: whole.changes.filter(({ at = Infinity }) => at >= (span?.origin ?? 0)) };

  const leader = hosts.find(({ node }) => node && node.id === view.swarm!.leader);
  const quorum = quorumOf(group, leader?.name, Math.max(command?.at ?? 0, scene.since ?? view.clock.start));
  const event = eventOf(quorum, w);
  const short = (host: string): string => code(host.slice(hosts.find(({ name }) => name === host)?.prefix.length));
  const raft = { ...group, ...quorum, step, short, w };
  const change = group.changes.at(-1);
  const links = linksOf(raft, event !== undefined);
  const isApart = (one: HostRow, next: HostRow | undefined): boolean => {
    const [side, other] = [one, next].map((row) => sideOf(quorum, row?.name));
    return side !== undefined && other !== undefined && side !== other;
  };
  const asked = leader ?? hosts.find(({ name }) => sideOf(quorum, name));
  return {
    above: [...separateSwarms(hosts, t), { is: 'row', shapes: talliesOf(raft), spread: true }],
    hosts: Object.fromEntries(hosts.map((row) => [row.name, hostOf(row, raft)])),
    tiers: [{}, {}, {}],
    below: change && quorum.members.length > 1 && step === undefined ? changeNote(change, raft) : [],
    links,
    hasArcs: true,
    breaks: hosts.filter((row, i) => isApart(row, hosts[i + 1])).map(({ name }) => name),
    sentence: sentenceOf(quorum, group, w),
    question: asked && aboutHost(asked),
    event,
  };
};

function withoutDetails(scene: Scene<ManagersDetails>, w: Words): Picture {
  const { view, hosts, t } = scene;
  const roleOf = ({ node, apart }: HostRow): Shape[] =>
    node && !apart ? [{ is: 'text', text: node.role === 'manager' ? w.roles.manager : w.roles.worker }] : [];
  const n = Object.values(view.swarm!.nodes).filter(({ role }) => role === 'manager').length;
  return {
    above: separateSwarms(hosts, t),
    hosts: Object.fromEntries(hosts.map((row) => [row.name, { tiers: [tasksOf(row), roleOf(row)] }])),
    tiers: [{}, {}],
    hasArcs: true,
    sentence: view.swarm!.leader === undefined ? `${t.noLeader}.` : fill(w.says.count, { n }),
  };
}

/** They go on running, whatever happens to the managers. */
const tasksOf = (row: HostRow): Shape[] => [workloadsOn(row, () => ({ isDimmed: true }))];

const sideOf = ({ sides }: Quorum, host: string | undefined): Side | undefined =>
  sides.find(({ managers }) => managers.some((each) => each.host === host));

/** For each side, how many managers it has, against the line that makes a majority. */
function talliesOf(raft: Raft): Shape[] {
  const { sides, members, needed, majority, latest, step, w } = raft;
  const all = members.length;
  return (sides.length > 0 ? sides : [undefined]).map((side): Shape => {
    const isCounting = side === majority && step !== undefined && latest !== undefined && latest.is !== 'loss';
    const answered =
      latest?.is === 'election'
        ? latest.voters.length + 1
        : latest?.is === 'commit'
          ? holdersOf(latest.change, raft).length
          : 0;
    const n = !isCounting ? (side?.count ?? 0) : step === 1 ? 1 : answered;
    const tone = n >= needed ? 'good' : isCounting ? 'accent' : 'bad';
    const text = isCounting ? (latest.is === 'election' ? w.votes : w.copies) : n >= needed ? w.majority : w.minority;
    const meaning =
      isCounting || n < needed ? fill(isCounting ? w.needs : w.frozen, { needed }) : side?.leader ? w.open : w.canElect;
    const cells = members.map((_, i): Cell => (i < n ? { look: 'solid', tone } : { look: 'empty' }));
    return {
      is: 'row',
      shapes: [
        { is: 'text', text: fill(text, { n, all }), tone, isBold: true },
        { is: 'cells', cells, line: needed, label: fill(w.tally, { n, all, needed }) },
        ...(sides.length < 3 ? [{ is: 'text', text: meaning, tone: 'quiet' } as const] : []),
      ],
    };
  });
}

function hostOf(row: HostRow, raft: Raft): HostPicture {
  const { managers, members, majority, latest, step, w } = raft;
  const manager = managers.find(({ host }) => host === row.name);
  if (!manager || !members.includes(row.name)) {
    const hasLeft = row.node !== undefined && row.node.id !== row.host.swarm.nodeId;
    const text = manager || hasLeft ? w.roles.removed : row.node && !row.apart ? w.roles.worker : '';
    const belief: Shape[] =
      manager?.members.includes(row.name) && manager.state !== 'stopped'
        ? [{ is: 'text', text: fill(w.roles.stale, { n: manager.members.length }), tone: 'warn' }]
        : [];
    return {
      tiers: [tasksOf(row), [{ is: 'text', text, tone: 'quiet' }, ...belief], []],
      crown: 'none',
      isTerse: true,
    };
  }
  const isUndecided = latest?.is === 'election' && step !== undefined && step < 3;
  const leads = manager === majority?.leader && !isUndecided;
  const [text, tone] = roleOf(manager, raft);
  return {
    tiers: [tasksOf(row), [{ is: 'text', text, tone, isBold: leads }, ...waitOf(manager, raft)], logOf(manager, raft)],
    drawsCuts: true,
    isTerse: true,
    invitesPowerCut: true,
    crown: leads ? { glyph: 'leader', word: 'Leader' } : 'none',
  };
}

function roleOf(
  manager: ManagerDetails,
  { managers, majority, latest, step, short, w: { roles } }: Raft,
): [string, Tone?] {
  const { state, leader, host, silence } = manager;
  if (state === 'stopped') return [roles.stopped, 'quiet'];
  if (latest?.is === 'election' && manager === latest.winner)
    return step !== undefined && step < 3 ? [roles.candidate, 'accent'] : [roles.newLeader];
  if (latest?.is === 'election' && latest.voters.includes(host))
    return step === 1 ? [roles.leaderless] : [fill(roles.voted, { host: short(latest.winner.host) })];
  if (state === 'leader') return manager === majority?.leader ? [roles.leader] : [roles.cutOffLeader, 'warn'];
  if (state === 'candidate') return [roles.candidate, 'warn'];
  if (leader === undefined) return [roles.leaderless, 'warn'];
  const hasResigned = managers.some((other) => other.host === leader && other.state === 'follower');
  return silence < usualSilence && !hasResigned ? [roles.follower] : [roles.deaf, 'warn'];
}

function waitOf({ state, silence, timeout }: ManagerDetails, { w }: Raft): Shape[] {
  if (state === 'stopped' || state === 'leader' || (state === 'follower' && silence < usualSilence)) return [];
  const text = fill(state === 'candidate' ? w.retry : w.silent, { n: timeout - silence });
  return [{ is: 'meter', text, share: silence / timeout, tone: 'warn' }];
}

/** The latest changes, in the same order on every manager: solid if committed, dashed if only stored. */
function logOf({ host }: ManagerDetails, { changes, latest, step, majority, w }: Raft): Shape[] {
  const cells = changes.map((change): Cell => {
    const isPlayed = latest?.is === 'commit' && latest.change === change && step !== undefined && step < 3;
    if (!(host in change.copies) || (isPlayed && step === 1 && host !== majority?.leader?.host))
      return { look: 'empty' };
    if (isPlayed) return { look: 'dashed', tone: 'accent' };
    return isCommitted(change) ? { look: 'solid', tone: 'accent' } : { look: 'dashed', tone: 'warn' };
  });
  const count = (wanted: Cell['look']): number => cells.filter(({ look }) => look === wanted).length;
  const label = fill(w.logLabel, { committed: count('solid'), pending: count('dashed'), missing: count('empty') });
  return cells.length === 0
    ? []
    : [
        { is: 'text', text: w.log, tone: 'quiet', isOptional: true },
        { is: 'cells', cells, label },
      ];
}

function changeNote(change: LoggedChange, raft: Raft): Shape[] {
  const { w, members, majority } = raft;
  const values = {
    change: fill(w.changes[change.action], { name: code(change.name), replicas: change.replicas ?? 0 }),
    n: holdersOf(change, raft).length,
    all: members.length,
  };
  // Once the managers have changed, an older change's count of copies would be taken for the present one.
  const isCurrent =
    majority &&
    raft.latest?.is !== 'election' &&
    raft.latest?.is !== 'loss' &&
    !(change.action === 'remove' && members.includes(change.name));
  if (isCommitted(change)) return isCurrent ? [{ is: 'text', text: fill(w.committed, values), tone: 'quiet' }] : [];
  // A leader replaces whatever the other logs have and its own doesn't.
  const isDoomed = majority?.leader !== undefined && !(majority.leader.host in change.copies);
  return [{ is: 'text', text: fill(isDoomed ? w.doomed : w.pending, values), tone: 'warn' }];
}

/** What each leader and candidate sends to the other members, and which of them it gets to. */
function linksOf(raft: Raft, hasEvent: boolean): Link[] {
  const { managers, members, majority, latest, step, w } = raft;
  const senders = managers.filter(
    ({ host, state }) => members.includes(host) && (state === 'leader' || state === 'candidate'),
  );
  const links = senders.flatMap((sender) =>
    managers
      .filter((other) => other !== sender && members.includes(other.host))
      .map((other): Link => {
        const [from, to] = [sender.host, other.host];
        const isLost = other.state === 'stopped' || sender.cutFrom.includes(to);
        if (isLost) return { from, to, stops: 'midway', isDashed: true, tone: 'quiet' };
        if (sender.state === 'candidate') return { from, to, label: w.links.ask, tone: 'warn' };
        if (hasEvent && sender === majority?.leader && latest && latest.is !== 'loss') {
          const isElection = latest.is === 'election';
          const hasAnswered = isElection ? latest.voters.includes(to) : to in latest.change.copies;
          if (step === 1) return { from, to, step: 1, label: isElection ? w.links.ask : w.links.change };
          if (hasAnswered && (step !== undefined || isElection))
            return { from: to, to: from, step: 2, label: isElection ? w.links.vote : w.links.stored };
        }
        return { from, to, pulse: other.heard[from] };
      }),
  );
  // Two senders share one arc, and so does all that is lost between two sides.
  const ends = ({ from, to, stops }: Link): string => {
    const sides = [from, to].map((host) => sideOf(raft, host)?.managers[0]!.host ?? host);
    return (stops && sides[0] !== sides[1] ? sides : [from, to]).sort().join();
  };
  const distinct = links.filter(
    (link, i) => !links.slice(i + 1).some((other) => ends(other) === ends(link) && other.stops === link.stops),
  );
  const last = distinct.findLastIndex(({ from, pulse }) => pulse !== undefined && from === majority?.leader?.host);
  return distinct.map((link, i) => ({ ...link, isArrow: true, ...(i === last && { label: w.links.heartbeat }) }));
}
