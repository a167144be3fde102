import { Chance, millisecond, second, type Cancel, type Micros } from '../../sim/index.ts';
import { SwarmError } from '../control.ts';
import type { Scope } from '../scope.ts';
import { lostLeadership, type Proposer, type Store } from '../store/store.ts';
import type { StoreChange } from '../store/tables.ts';
import type { RaftLog } from './log.ts';
import type { Body, Entry, Message, Peer, Voter } from './messages.ts';
import type { SwarmEvent } from '../trace-events.ts';

/**
 * The leader sends a heartbeat each tick. A follower starts an election after 10 to 19 ticks without one (HeartbeatTick
 * 1, ElectionTick 10).
 */
const TICK = second;
/** A member that has not answered for this long counts as unreachable. */
const SILENT = 3 * TICK;
const ELECTION_TICKS = 10;
/**
 * The index before the first entry. A member without a log always gets a snapshot first, even if the whole log still
 * exists.
 */
const FROM_SNAPSHOT = 0;

/** Index of the entry that adds the first member. */
export const FIRST = 1;

/** The number by which the log calls a member. */
const raftId = (nodeId: string): string => new Chance(nodeId).hex('raft', '', 16);

interface Progress {
  next: number;
  match: number;
  lastContact: Micros;
}

type Done = (error?: SwarmError) => void;

interface Proposal {
  readonly body: Omit<Entry, 'index' | 'term'>;
  readonly done: Done;
}

/** The latest election in which a member was a candidate. */
export interface Candidacy {
  readonly at: Micros;
  /** The leader that the candidate had last followed. */
  readonly predecessor: string | undefined;
  /** Whether that leader asked for the election, in order to hand over. */
  readonly isHandover: boolean;
  /** The members at the time. */
  readonly voters: readonly string[];
}

interface RaftOptions {
  readonly scope: Scope;
  readonly chance: Chance;
  readonly id: string;
  readonly log: RaftLog;
  /** The members by node ID. */
  readonly members: Map<string, Voter>;
  readonly store: Store;
  readonly send: (to: Peer, message: Message) => void;
  /** Called when this member has become the leader (true) or lost the leadership. */
  readonly onLead: (leading: boolean) => void;
  /** Called when a member was added or removed. */
  readonly onRegroup: () => void;
  /** Called when this member was removed from the group. */
  readonly onRemoved: () => void;
}

/** One member of the raft group (models moby/swarmkit manager/state/raft over etcd raft with CheckQuorum). */
export class Raft implements Proposer {
  readonly #o: RaftOptions;
  readonly #since: number;
  #state: 'follower' | 'candidate' | 'leader' = 'follower';
  #leader: string | undefined;
  #leaderlessSince: Micros;
  #commit: number;
  /** Ticks since the last message from the leader. The leader counts those since it last checked its quorum. */
  #silence = 0;
  #timeout = 0;
  #votes = new Set<string>();
  /** Every node that has sent a message, so that the leader can answer nodes that are not members or not yet. */
  #senders = new Map<string, Peer>();
  #progress = new Map<string, Progress>();
  #waiting = new Map<number, Done>();
  #ticking: Cancel | undefined;
  /**
   * The transfer of leadership in progress. Until the successor leads, nothing is written, so that its log is complete.
   */
  #transfer: { readonly successor: string; ticks: number; readonly held: Proposal[] } | undefined;

  #lastLeader: string | undefined;
  #candidacy: Candidacy | undefined;
  /** When a message was last sent to each member, and when one last came from it. */
  readonly #contact = { sent: new Map<string, Micros>(), heard: new Map<string, Micros>() };

  constructor(options: RaftOptions) {
    this.#o = options;
    this.#commit = options.log.applied;
    this.#since = options.members.get(options.id)?.since ?? 0;
    this.#leaderlessSince = options.scope.clock.now;
    this.#trace(undefined);
    this.#rest();
    this.#tick();
    if (options.members.size === 1 && options.members.has(options.id) && options.log.showsOnlyMember)
      options.scope.after(millisecond, () => this.#campaign(false));
  }

  get leader(): string | undefined {
    return this.#leader;
  }

  /** How long this member has not known any leader. */
  get leaderless(): Micros {
    return this.#leader === undefined ? this.#o.scope.clock.now - this.#leaderlessSince : 0;
  }

  get leading(): boolean {
    return this.#state === 'leader';
  }

  get members(): ReadonlyMap<string, Voter> {
    return this.#o.members;
  }

  /** This member, and the last index of each log that it knows about. Only the leader knows those of the others. */
  get progress(): { nodeId: string; log: Map<string, number> } {
    const { id, log } = this.#o;
    const others = this.leading ? [...this.#progress].map(([peer, { match }]) => [peer, match] as const) : [];
    return { nodeId: id, log: new Map(others).set(id, log.lastIndex) };
  }

  /** What this member knows and is waiting for, to be shown. `silence` and `timeout` are in seconds. */
  get status() {
    const { sent, heard } = this.#contact;
    return {
      state: this.#state,
      silence: this.#silence,
      timeout: this.#timeout,
      candidacy: this.#candidacy,
      sent: sent as ReadonlyMap<string, Micros>,
      heard: heard as ReadonlyMap<string, Micros>,
    };
  }

  /** Whether a message comes from a removed member. */
  expelled({ since }: Message): boolean {
    return this.#o.log.removed.has(since);
  }

  get nextIndex(): number {
    return this.#o.log.lastIndex + 1 + (this.#transfer?.held.length ?? 0);
  }

  /**
   * Whether a member has answered recently. Only the leader knows this of all members; a follower knows it only of the
   * leader.
   */
  reachable(id: string): boolean {
    if (id === this.#o.id) return true;
    if (!this.leading) return id === this.#leader;
    return this.#o.scope.clock.now - (this.#progress.get(id)?.lastContact ?? 0) < SILENT;
  }

  /** Whether the group would still have a quorum of reachable members without this one. */
  canLose(id: string): boolean {
    const members = [...this.#o.members.keys()];
    const left = members.filter((other) => other !== id && this.reachable(other)).length;
    return members.length > 1 && left >= Math.floor((members.length - 1) / 2) + 1;
  }

  propose(changes: readonly StoreChange[], done: Done): void {
    this.#append({ changes }, done);
  }

  changeMember(member: NonNullable<Entry['member']>, done: Done): void {
    this.#append({ member }, done);
  }

  /** Hands over the leadership to the reachable follower with the longest log. */
  transfer(): boolean {
    if (!this.leading) return false;
    const successor = [...this.#progress]
      .filter(([id]) => id !== this.#o.id && this.reachable(id))
      .sort(([, a], [, b]) => b.match - a.match)[0];
    if (successor) this.#transfer ??= { successor: successor[0], ticks: 0, held: [] };
    this.#handOver();
    return successor !== undefined;
  }

  /**
   * Tells the successor to start an election once its log is complete; before that no member would vote for it (as in
   * etcd raft).
   */
  #handOver(): void {
    const { successor } = this.#transfer ?? {};
    if (successor !== undefined && this.#progress.get(successor)?.match === this.#o.log.lastIndex)
      this.#send(successor, { type: 'timeoutNow' });
  }

  /**
   * Ends a transfer that the successor did not accept: this member still leads, and writes the entries that it held
   * back.
   */
  #stay(): void {
    const held = this.#transfer?.held ?? [];
    this.#transfer = undefined;
    for (const { body, done } of held) this.#append(body, done);
  }

  receive(message: Message): void {
    if (this.#o.scope.ended) return;
    const { log } = this.#o;
    this.#senders.set(message.from, { id: message.from, addr: message.addr });
    this.#contact.heard.set(message.from, this.#o.scope.clock.now);
    if (message.term > log.term) {
      // A member that receives messages from its leader ignores candidates (CheckQuorum), unless the leader asked for
      // the election.
      if (message.type === 'vote' && !message.transfer && this.#leader && this.#silence < ELECTION_TICKS) return;
      this.#become('follower', message.term);
    }
    if (message.term < log.term) {
      if (message.type === 'append') this.#send(message.from, { type: 'appended', ok: false, match: log.lastIndex });
      return;
    }
    switch (message.type) {
      case 'vote': {
        const fresh =
          message.lastTerm > log.lastTerm || (message.lastTerm === log.lastTerm && message.lastIndex >= log.lastIndex);
        const granted = fresh && (log.vote === undefined || log.vote === message.from);
        if (granted) [log.vote, this.#silence] = [message.from, 0];
        this.#send(message.from, { type: 'voted', granted });
        return;
      }
      case 'voted':
        if (this.#state !== 'candidate' || !message.granted) return;
        this.#votes.add(message.from);
        if (this.#quorum(this.#votes.size)) this.#win();
        return;
      case 'append':
        this.#follow(message.from);
        this.#take(message);
        return;
      case 'snapshot': {
        this.#follow(message.from);
        const { snapshot } = message;
        if (snapshot.index > log.applied) {
          log.reset(snapshot);
          this.#commit = snapshot.index;
          this.#o.members.clear();
          for (const peer of snapshot.members) this.#o.members.set(peer.id, peer);
          this.#trace(this.#leader);
          this.#o.store.restore(snapshot.objects);
          if (!this.#o.members.has(this.#o.id)) this.#o.scope.clock.soon(this.#o.onRemoved);
        }
        this.#send(message.from, { type: 'appended', ok: true, match: log.applied });
        return;
      }
      case 'appended':
        this.#hear(message.from, message.ok, message.match);
        return;
      case 'timeoutNow':
        this.#campaign(true);
    }
  }

  /** Stops this member; its log is kept. Not even a leader tells the others: they notice its silence and hold an election. */
  stop(): void {
    this.#ticking?.();
    this.#ticking = undefined;
    this.#become('follower', this.#o.log.term);
  }

  #tick(): void {
    this.#ticking = this.#o.scope.after(TICK, () => {
      this.#tick();
      if (this.leading) {
        if (this.#transfer && ++this.#transfer.ticks > ELECTION_TICKS) this.#stay();
        if (++this.#silence < ELECTION_TICKS || this.#checkQuorum()) this.#replicate();
        else {
          this.#o.scope.log('warning', `${raftId(this.#o.id)} stepped down to follower since quorum is not active`, {
            module: 'raft',
          });
          this.#become('follower', this.#o.log.term);
        }
      } else if (++this.#silence >= this.#timeout) {
        this.#loseLeader();
        this.#campaign(false);
      }
    });
  }

  /**
   * Whether a majority has answered the leader since it last checked. It checks only once in each election timeout, so
   * it steps down 10 to 20 seconds after it has lost the quorum (recording 71).
   */
  #checkQuorum(): boolean {
    this.#silence = 0;
    const since = this.#o.scope.clock.now - ELECTION_TICKS * TICK;
    return this.#quorum([...this.#progress.values()].filter(({ lastContact }) => lastContact > since).length);
  }

  #rest(): void {
    this.#silence = 0;
    this.#timeout = this.#o.chance.between('election', this.#o.id, ELECTION_TICKS, 2 * ELECTION_TICKS - 1);
  }

  #quorum(count: number): boolean {
    return count > this.#o.members.size / 2;
  }

  #become(state: 'follower' | 'candidate', term: number): void {
    const { log } = this.#o;
    const led = this.leading;
    if (term !== log.term) [log.term, log.vote] = [term, undefined];
    this.#state = state;
    this.#loseLeader();
    if (!led) return;
    this.#rest();
    this.#o.onLead(false);
    const [lost, held] = [[...this.#waiting.values()], this.#transfer?.held ?? []];
    this.#transfer = undefined;
    this.#waiting.clear();
    for (const done of lost) done(lostLeadership());
    // These never entered the log, so they can be sent to the successor.
    for (const { done } of held) done(new SwarmError('Unavailable', lostLeadership().message));
  }

  #campaign(transfer: boolean): void {
    const { id, log, members } = this.#o;
    if (this.leading || !members.has(id)) return;
    const at = this.#o.scope.clock.now;
    this.#candidacy = { at, predecessor: this.#lastLeader, isHandover: transfer, voters: [...members.keys()] };
    this.#note('is starting a new election');
    this.#become('candidate', log.term + 1);
    this.#note('became candidate');
    this.#rest();
    log.vote = id;
    this.#votes = new Set([id]);
    if (this.#quorum(1)) this.#win();
    else this.#broadcast({ type: 'vote', lastIndex: log.lastIndex, lastTerm: log.lastTerm, transfer });
  }

  #win(): void {
    const { id, log, members, scope } = this.#o;
    this.#state = 'leader';
    this.#leader = this.#lastLeader = id;
    this.#note('became leader');
    this.#noteLeader('elected', id);
    log.forced = false;
    this.#silence = 0;
    const { now } = scope.clock;
    this.#progress = new Map(
      [...members.keys()].map((peer) => [peer, { next: log.lastIndex + 1, match: 0, lastContact: now - SILENT }]),
    );
    for (const add of log.lastIndex === 0 ? [...members.values()] : [])
      this.#append({ member: { add } }, () => undefined);
    this.#append({}, (error) => {
      if (!error && this.leading) this.#o.onLead(true);
    });
  }

  #append(body: Proposal['body'], done: Done): void {
    const { id, log, scope, chance } = this.#o;
    if (!this.leading) {
      done(lostLeadership());
      return;
    }
    if (this.#transfer) {
      this.#transfer.held.push({ body, done });
      return;
    }
    const entry: Entry = { ...body, index: log.lastIndex + 1, term: log.term };
    log.push(entry);
    this.#waiting.set(entry.index, done);
    this.#replicate();
    const { term } = log;
    // The write to the leader's own disk.
    scope.after(chance.between('fsync', id, millisecond, 3 * millisecond), () => {
      const own = this.#progress.get(id);
      if (!own || log.term !== term) return;
      own.match = Math.max(own.match, entry.index);
      this.#advance();
    });
  }

  #replicate(): void {
    const { id, log, store, members, scope } = this.#o;
    const own = this.#progress.get(id);
    if (own) own.lastContact = scope.clock.now;
    for (const [peer, progress] of this.#progress) {
      if (peer === id) continue;
      const prevTerm = log.termAt(progress.next - 1);
      if (progress.next <= log.offset || prevTerm === undefined) {
        const term = log.termAt(log.applied) as number;
        const group = { members: [...members.values()], removed: [...log.removed] };
        const snapshot = { index: log.applied, term, objects: store.snapshot(), ...group };
        this.#send(peer, { type: 'snapshot', snapshot });
        progress.next = log.applied + 1;
        continue;
      }
      const entries = log.from(progress.next);
      this.#send(peer, { type: 'append', prevIndex: progress.next - 1, prevTerm, entries, commit: this.#commit });
      progress.next = log.lastIndex + 1;
    }
  }

  /** Appends the entries that a follower receives from the leader. */
  #take(message: Message & { type: 'append' }): void {
    const { id, log, scope, chance } = this.#o;
    if (message.prevIndex > log.applied && log.termAt(message.prevIndex) !== message.prevTerm) {
      this.#send(message.from, { type: 'appended', ok: false, match: Math.min(log.lastIndex, message.prevIndex - 1) });
      return;
    }
    log.merge(message.entries);
    const match = message.prevIndex + message.entries.length;
    this.#settle(Math.min(message.commit, match));
    const reply = (): void => this.#send(message.from, { type: 'appended', ok: true, match });
    if (message.entries.length === 0) reply();
    else scope.after(chance.between('fsync', id, millisecond, 3 * millisecond), reply);
  }

  /** Handles a follower's report of how much of the log it has. */
  #hear(from: string, ok: boolean, match: number): void {
    const progress = this.#progress.get(from);
    if (!this.leading || !progress) return;
    progress.lastContact = this.#o.scope.clock.now;
    if (!ok) {
      progress.next = match === 0 ? FROM_SNAPSHOT : match + 1;
      this.#replicate();
      return;
    }
    progress.match = Math.max(progress.match, match);
    progress.next = Math.max(progress.next, match + 1);
    this.#advance();
    this.#handOver();
  }

  /** Commits the entries that a quorum has on disk. Raft allows this only for entries of the present term. */
  #advance(): void {
    const matches = [...this.#progress.values()].map((peer) => peer.match).sort((a, b) => b - a);
    const index = matches[Math.floor(this.#o.members.size / 2)] ?? 0;
    if (index > this.#commit && this.#o.log.termAt(index) === this.#o.log.term) this.#settle(index);
  }

  /** Applies all entries up to an index. */
  #settle(index: number): void {
    const { log, store } = this.#o;
    this.#commit = Math.max(this.#commit, index);
    while (log.applied < this.#commit) {
      const entry = log.entry(log.applied + 1);
      if (!entry) break;
      log.applied++;
      if (entry.changes) store.apply(entry.changes);
      if (entry.member) {
        this.#regroup(entry.index, entry.member);
        this.#trace(this.#leader);
        this.#o.onRegroup();
      }
      const done = this.#waiting.get(entry.index);
      this.#waiting.delete(entry.index);
      done?.();
      // In a smaller group, fewer members are a quorum, so that more entries may be committed.
      if (entry.member && this.leading) this.#advance();
    }
    log.compact();
  }

  #regroup(index: number, member: NonNullable<Entry['member']>): void {
    const { id, log, members, scope } = this.#o;
    if ('add' in member) {
      members.set(member.add.id, { ...member.add, since: index });
      if (this.leading && !this.#progress.has(member.add.id))
        this.#progress.set(member.add.id, { next: FROM_SNAPSHOT, match: 0, lastContact: scope.clock.now });
      return;
    }
    const { id: gone, since } = member.remove;
    log.removed.add(since);
    if (members.get(gone)?.since !== since) return;
    // The removed member should still receive the entry.
    if (this.leading && gone !== id) this.#replicate();
    members.delete(gone);
    this.#progress.delete(gone);
    if (gone !== id) return;
    this.#become('follower', log.term);
    scope.clock.soon(this.#o.onRemoved);
  }

  #loseLeader(): void {
    if (this.#leader === undefined) return;
    if (!this.#o.scope.ended) this.#noteLeader('lost', this.#leader);
    this.#leaderlessSince = this.#o.scope.clock.now;
    this.#leader = undefined;
  }

  #follow(leader: string): void {
    if (this.#state === 'candidate') this.#state = 'follower';
    if (this.#leader !== leader) this.#noteLeader('elected', leader);
    this.#leader = this.#lastLeader = leader;
    this.#silence = 0;
  }

  #note(event: string, prefix = ''): void {
    const { id, log, scope } = this.#o;
    scope.log('info', `${prefix}${raftId(id)} ${event} at term ${log.term}`, { module: 'raft' });
  }

  #noteLeader(event: 'elected' | 'lost', leader: string): void {
    this.#note(`${event} leader ${raftId(leader)}`, 'raft.node: ');
    this.#trace(event === 'elected' ? leader : undefined);
  }

  #trace(leader: string | undefined): void {
    const { id, scope, store, members } = this.#o;
    scope.clock.trace?.record<SwarmEvent>({ kind: 'raft', about: id, store, leader, members: [...members.keys()] });
  }

  #broadcast(body: Body): void {
    for (const peer of this.#o.members.keys()) if (peer !== this.#o.id) this.#send(peer, body);
  }

  #send(to: string, body: Body): void {
    const { id, log, members } = this.#o;
    const peer = members.get(to) ?? this.#senders.get(to);
    this.#contact.sent.set(to, this.#o.scope.clock.now);
    if (peer)
      this.#o.send(peer, { ...body, from: id, addr: members.get(id)?.addr ?? '', since: this.#since, term: log.term });
  }
}
