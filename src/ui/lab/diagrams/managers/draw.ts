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
import type { IconName } from '../../../controls/icons.tsx';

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
    above: [...separateSwarms(hosts, t), ...talliesOf(raft)],
    hosts: Object.fromEntries(hosts.map((row) => [row.name, hostOf(row, raft)])),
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
  const hostOf = (row: HostRow): HostPicture =>
    row.node && !row.apart
      ? withRole(row, row.node.role === 'manager' ? { icon: 'crown', text: w.roles.manager } : workerOf(w))
      : { tiers: [tasksOf(row)] };
  const n = Object.values(view.swarm!.nodes).filter(({ role }) => role === 'manager').length;
  return {
    above: separateSwarms(hosts, t),
    hosts: Object.fromEntries(hosts.map((row) => [row.name, hostOf(row)])),
    hasArcs: true,
    sentence: view.swarm!.leader === undefined ? `${t.noLeader}.` : fill(w.says.count, { n }),
  };
}

/** They go on running, whatever happens to the managers. */
const tasksOf = (row: HostRow): Shape[] => [workloadsOn(row, () => ({ isDimmed: true }))];

type Role = Omit<Extract<Shape, { is: 'emblem' }>, 'is'>;

const withRole = (row: HostRow, role: Role): HostPicture => ({ tiers: [[{ is: 'emblem', ...role }, ...tasksOf(row)]] });

const workerOf = ({ roles }: Words): Role => ({ icon: 'tools', text: roles.worker, tone: 'quiet' });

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
      is: 'spec',
      tone,
      label: `${fill(text, { n, all })}. ${meaning}`,
      shapes: [
        { is: 'cells', cells, line: needed },
        { is: 'text', text: `${n}/${all}`, tone, isBold: true },
        ...(isCounting ? [] : [{ is: 'text', text: n >= needed ? w.quorum : w.noQuorum, tone, isBold: true } as const]),
      ],
    };
  });
}

function hostOf(row: HostRow, raft: Raft): HostPicture {
  const { managers, members, majority, latest, step, w } = raft;
  const manager = managers.find(({ host }) => host === row.name);
  if (!manager || !members.includes(row.name)) {
    const hasLeft = row.node !== undefined && row.node.id !== row.host.swarm.nodeId;
    const isStale = manager?.members.includes(row.name) && manager.state !== 'stopped';
    const label = isStale ? fill(w.roles.stale, { n: manager!.members.length }) : undefined;
    if (manager || hasLeft)
      return {
        ...withRole(row, { icon: 'cross', text: w.roles.removed, label, tone: isStale ? 'warn' : 'quiet' }),
        crown: 'none',
      };
    return { ...(row.node && !row.apart ? withRole(row, workerOf(w)) : { tiers: [tasksOf(row)] }), isDimmed: true };
  }
  const isUndecided = latest?.is === 'election' && step !== undefined && step < 3;
  const leads = manager === majority?.leader && !isUndecided;
  const [text, tone = leads ? 'accent' : undefined] = roleOf(manager, raft);
  const isAsking = manager.state === 'candidate' || (isUndecided && manager === latest.winner);
  const icon = isAsking
    ? 'flag'
    : manager.state === 'leader'
      ? 'crown'
      : manager.state === 'stopped'
        ? 'minus'
        : tone === 'warn'
          ? 'faults'
          : 'check';
  return {
    ...withRole(row, { icon, text, tone }),
    shelf: [...logOf(manager, raft), ...waitOf(manager, raft)],
    drawsCuts: true,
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
  const label = fill(state === 'candidate' ? w.retry : w.silent, { n: timeout - silence });
  return [{ is: 'meter', icon: 'flag', text: `${timeout - silence}s`, label, share: silence / timeout, tone: 'warn' }];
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
  const isOptional = latest?.is !== 'commit' && changes.every(isCommitted);
  return cells.length === 0
    ? []
    : [
        { is: 'text', text: w.shortLog, label: w.log, tone: 'quiet', isOptional },
        { is: 'cells', cells, label, isOptional },
      ];
}

function changeNote(change: LoggedChange, raft: Raft): Shape[] {
  const { w, members, majority } = raft;
  const values = {
    change: fill(w.changes[change.action], { name: code(change.name), replicas: change.replicas ?? 0 }),
    n: holdersOf(change, raft).length,
    all: members.length,
  };
  const tag = (sentence: string, look: { icon: IconName; tone: Tone; isDashed?: boolean }): Shape[] => [
    { is: 'tag', text: `${values.change}\u2002${values.n}/${values.all}`, label: fill(sentence, values), ...look },
  ];
  // Once the managers have changed, an older change's count of copies would be taken for the present one.
  const isCurrent =
    majority &&
    raft.latest?.is !== 'election' &&
    raft.latest?.is !== 'loss' &&
    !(change.action === 'remove' && members.includes(change.name));
  if (isCommitted(change)) return isCurrent ? tag(w.committed, { icon: 'check', tone: 'accent' }) : [];
  // A leader replaces whatever the other logs have and its own doesn't.
  const isDoomed = majority?.leader !== undefined && !(majority.leader.host in change.copies);
  return tag(isDoomed ? w.doomed : w.pending, { icon: isDoomed ? 'cross' : 'clock', tone: 'warn', isDashed: true });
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
