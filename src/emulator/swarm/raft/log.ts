import type { Entry, Snapshot } from './messages.ts';

/** How many entries before the last applied one are kept for slow followers (LogEntriesForSlowFollowers). */
const KEEP = 500;

/** About how many entries fit into the 64 KB that raft applies in one batch when it starts. */
const FIRST_BATCH = 40;

/** A member's log and vote, as they are on disk. Entries up to `offset` remain only in the store. */
export class RaftLog {
  /** A new group starts in term 1, so its first leader has term 2 (recording 155). */
  term = 1;
  vote: string | undefined;
  offset = 0;
  offsetTerm = 0;
  /** Index of the last entry that the store has applied. */
  applied = 0;
  /**
   * Index of the entry that added each member that has since been removed. Creating a new cluster with
   * --force-new-cluster adds none to this set.
   */
  readonly removed = new Set<number>();
  /** Whether --force-new-cluster has removed other members, and there has been no leader since. */
  forced = false;
  #entries: Entry[] = [];

  /**
   * Whether the only member of a group knows that when it starts, and so elects itself at once. SwarmKit decides after
   * the first batch of entries, so in a longer log it misses the removal of the others (recordings 20 and 90).
   */
  get showsOnlyMember(): boolean {
    return !this.forced || this.applied <= FIRST_BATCH;
  }

  get lastIndex(): number {
    return this.offset + this.#entries.length;
  }

  get lastTerm(): number {
    return this.#entries.at(-1)?.term ?? this.offsetTerm;
  }

  entry(index: number): Entry | undefined {
    return this.#entries[index - this.offset - 1];
  }

  /** The term of an entry; undefined if the entry was compacted away or does not exist yet. */
  termAt(index: number): number | undefined {
    return index === this.offset ? this.offsetTerm : this.entry(index)?.term;
  }

  from(index: number): Entry[] {
    return this.#entries.slice(index - this.offset - 1);
  }

  push(entry: Entry): void {
    this.#entries.push(entry);
  }

  /** Appends entries from the leader, and removes own entries that conflict with them. */
  merge(entries: readonly Entry[]): void {
    for (const entry of entries) {
      if (entry.index <= this.offset || this.termAt(entry.index) === entry.term) continue;
      if (entry.index <= this.lastIndex) this.#entries.length = entry.index - this.offset - 1;
      this.#entries.push(entry);
    }
  }

  compact(): void {
    const excess = this.applied - this.offset - 2 * KEEP;
    if (excess <= 0) return;
    const upTo = this.applied - KEEP;
    this.offsetTerm = this.termAt(upTo) as number;
    this.#entries = this.from(upTo + 1);
    this.offset = upTo;
  }

  /** Restarts the log from a snapshot. */
  reset({ index, term, removed }: Pick<Snapshot, 'index' | 'term' | 'removed'>): void {
    this.#entries = [];
    this.offset = this.applied = index;
    this.offsetTerm = term;
    this.removed.clear();
    for (const since of removed) this.removed.add(since);
  }
}
