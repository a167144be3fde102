import { isFirewalled, type Netns } from '../../emulator/net/index.ts';
import { second, type Micros } from '../../emulator/sim/index.ts';
import type { RaftLog } from '../../emulator/swarm/raft/log.ts';
import type { Entry } from '../../emulator/swarm/raft/messages.ts';
import type { Candidacy, Raft } from '../../emulator/swarm/raft/raft.ts';
import { endpoint } from '../../emulator/swarm/rpc.ts';
import type { StoreChange } from '../../emulator/swarm/store/tables.ts';
import type { Cluster } from '../cluster.ts';

/** An entry of the Raft log that a user asked for. Those about tasks and the state of nodes are left out. */
export interface LoggedChange {
  /** Its index and term, which identify it in every log. */
  readonly id: string;
  readonly index: number;
  /** Undefined for a removal, because the log has no times of its own. */
  readonly at: Micros | undefined;
  readonly action: 'create' | 'update' | 'scale' | 'remove';
  readonly name: string;
  readonly replicas: number | undefined;
  /** For each manager's host whose log has it, whether that manager knows that it's committed. */
  readonly copies: Readonly<Record<string, boolean>>;
}

/** Other nodes are named by their hosts, or by their IDs if no host has them any more. */
export interface ManagerDetails {
  readonly host: string;
  readonly state: 'leader' | 'follower' | 'candidate' | 'stopped';
  readonly term: number;
  /** The members of the group as this manager knows them, including itself. */
  readonly members: readonly string[];
  readonly leader: string | undefined;
  /** Whom it voted for in this term. */
  readonly vote: string | undefined;
  /** The seconds since it heard from a leader or a candidate, and those after which it starts an election. */
  readonly silence: number;
  readonly timeout: number;
  readonly candidacy: Candidacy | undefined;
  /** When it last got a message from each of the others. */
  readonly heard: Readonly<Record<string, Micros>>;
  /** The running managers that it can't exchange messages with. */
  readonly cutFrom: readonly string[];
}

/** By the ID of each swarm. */
export type ManagersDetails = Readonly<Record<string, RaftGroup>>;

export interface RaftGroup {
  /** In the order of the hosts. */
  readonly managers: readonly ManagerDetails[];
  /** The latest ones, oldest first. */
  readonly changes: readonly LoggedChange[];
}

const changesShown = 5;
/** Messages count as lost once they've been sent for this long without any arriving. */
const lostAfter = 3 * second;

interface Seat {
  readonly host: string;
  readonly id: string;
  readonly plug: Netns;
  readonly log: RaftLog;
  readonly members: readonly string[];
  readonly raft: Raft | undefined;
}

export function readManagers(cluster: Cluster): ManagersDetails {
  const groups = new Map<string, Seat[]>();
  const hosts = new Map<string, string>();
  for (const [host, machine] of cluster.machines) {
    const { disk, raft } = machine.engine.member.internals;
    if (!disk) continue;
    const { nodeId: id, clusterId } = disk.identity;
    hosts.set(id, host);
    if (!disk.manager) continue;
    const { log, members } = disk.manager;
    const seat = { host, id, plug: machine.host.plug, log, members: [...members.keys()], raft };
    groups.set(clusterId, [...(groups.get(clusterId) ?? []), seat]);
  }
  const name = (id: string): string => hosts.get(id) ?? id.slice(0, 12);
  return Object.fromEntries([...groups].map(([id, seats]) => [id, readGroup(cluster, seats, name)]));
}

function readGroup({ fabric, clock }: Cluster, seats: readonly Seat[], name: (id: string) => string): RaftGroup {
  const loses = (from: Seat, to: Seat): boolean => {
    if (fabric.lane(from.host, to.host).cut) return true;
    const address = from.raft!.members.get(to.id)?.addr;
    if (address && isFirewalled(from.plug, to.plug, endpoint(address)[1])) return true;
    // Other faults, such as a rule against new connections, show only in their effect.
    const [sent, heard] = [from.raft!.status.sent.get(to.id), to.raft!.status.heard.get(from.id)];
    if (sent === undefined || heard === undefined || sent - heard <= lostAfter) return false;
    // Only a leader sends all the time. Another member's first message in a while may still be on its way.
    return from.raft!.leading || clock.now - sent > second / 2;
  };

  const managers = seats.map((seat): ManagerDetails => {
    const { host, log, members, raft } = seat;
    const { state = 'stopped', silence = 0, timeout = 0, candidacy, heard = [] } = raft?.status ?? {};
    const peers = raft ? seats.filter((other) => other !== seat && other.raft) : [];
    return {
      host,
      state,
      term: log.term,
      members: members.map(name),
      leader: raft?.leader && name(raft.leader),
      vote: log.vote && name(log.vote),
      silence,
      timeout,
      candidacy: candidacy && {
        ...candidacy,
        predecessor: candidacy.predecessor && name(candidacy.predecessor),
        voters: candidacy.voters.map(name),
      },
      heard: Object.fromEntries([...heard].map(([id, at]) => [name(id), at])),
      cutFrom: peers.filter((other) => loses(seat, other) || loses(other, seat)).map((other) => other.host),
    };
  });
  return { managers, changes: latestChanges(seats) };
}

function latestChanges(seats: readonly Seat[]): LoggedChange[] {
  const found = new Map<string, LoggedChange>();
  for (const { log } of seats)
    for (let index = log.lastIndex, count = 0; index > log.offset && count < changesShown; index--) {
      const entry = log.entry(index)!;
      const [change] = entry.changes?.flatMap((each) => requested(each) ?? []) ?? [];
      if (!change) continue;
      count++;
      const id = `${index}/${entry.term}`;
      if (!found.has(id)) found.set(id, { ...change, id, index, copies: copiesOf(entry, seats) });
    }
  return [...found.values()].sort((a, b) => a.index - b.index).slice(-changesShown);
}

function copiesOf({ index, term }: Entry, seats: readonly Seat[]): LoggedChange['copies'] {
  const isCommitted = seats.some(({ log }) => index <= log.applied && log.termAt(index) === term);
  // Up to its offset, a log has been replaced by a snapshot of what was committed.
  const holders = seats.filter(({ log }) => (index <= log.offset ? isCommitted : log.termAt(index) === term));
  return Object.fromEntries(holders.map(({ host, log }) => [host, index <= log.applied]));
}

/** What a change of the store does, if it's one that only a user makes. */
function requested(change: StoreChange): Pick<LoggedChange, 'at' | 'action' | 'name' | 'replicas'> | undefined {
  const { before, after } = change;
  const action = !before ? 'create' : after ? 'update' : 'remove';
  const common = { at: after?.meta.updatedAt, action, replicas: undefined } as const;
  switch (change.kind) {
    case 'service': {
      const [old, now] = [change.before, change.after];
      if (old?.specVersion === now?.specVersion) return undefined;
      const replicas = now?.spec.Mode.Replicated?.Replicas;
      const isScaled = action === 'update' && replicas !== old!.spec.Mode.Replicated?.Replicas;
      return { ...common, name: (now ?? old)!.spec.Name, ...(isScaled && { action: 'scale', replicas }) };
    }
    case 'node': {
      const name = change.before?.description?.Hostname;
      const isSame = JSON.stringify(change.before?.spec) === JSON.stringify(change.after?.spec);
      return name === undefined || isSame ? undefined : { ...common, name };
    }
    case 'network':
    case 'secret':
    case 'config':
      return action === 'update' ? undefined : { ...common, name: (change.after ?? change.before)!.spec.Name };
    default:
      return undefined;
  }
}
