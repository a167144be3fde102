import { signal, type Signal } from '@preact/signals';
import { cleanName } from '../../../../text/clean-name.ts';
import { acrossProfiles } from '../../../../ui/storage/course-storage.ts';
import { localStore, tabStore } from '../../../../ui/storage/safe-store.ts';

/*
 * The results on the board of a class without a server. They have learners' names and marks, so they only outlast
 * the tab on a computer that the teacher has said is theirs. Visit.astro drops them from a tab that has stopped.
 */

const names = ['swarmbox:hand-ins', 'swarmbox:shift-marks'] as const;

/** Without a colon, so that a file of saved work doesn't take the answer to another computer. */
const answerKey = (): string => acrossProfiles('swarmbox keeps results');

/** Undefined if the browser has results that nobody was asked about, from before 2.0.0 or from a file of saved work. */
export function areResultsRemembered(): boolean | undefined {
  if (localStore.readText(answerKey()) !== undefined) return true;
  return names.some((name) => localStore.readText(acrossProfiles(name)) !== undefined) ? undefined : false;
}

/** Takes the answer to whether the computer is the teacher's, and moves the results to where they then belong. */
export function rememberResults(isOwn: boolean, all: readonly Pick<StoredResults<Row>, 'store'>[]): void {
  if (all.every((results) => results.store(isOwn))) localStore.writeText(answerKey(), isOwn ? 'yes' : undefined);
}

export interface Row {
  /** The same for a hand-in that comes twice. */
  readonly key: string;
  readonly name: string;
  /** The teacher has corrected the name. */
  readonly isRenamed?: boolean;
}

/** How a list of rows is written in storage. */
interface Format<R> {
  read(stored: unknown): readonly R[];
  write(rows: readonly R[]): object;
}

const renamed = <R extends Row>(row: R, name: string): R => ({ ...row, name, isRenamed: true });

function latestOfEach<R extends Row>(rows: readonly R[]): R[] {
  const latest = new Map(rows.map((row) => [row.key, row]));
  return rows.filter((row) => latest.get(row.key) === row);
}

export class StoredResults<R extends Row> {
  readonly rows: Signal<readonly R[]>;
  readonly #key: string;
  readonly #format: Format<R>;

  constructor(name: (typeof names)[number], format: Format<R>) {
    this.#key = acrossProfiles(name);
    this.#format = format;
    this.rows = signal(this.#load());
  }

  /** Shows what another tab has stored, so that the next change keeps it. */
  follow({ key }: Pick<StorageEvent, 'key'>): void {
    if (key === this.#key) this.rows.value = this.#load();
  }

  /** A row takes the place of an older one with its key, but not that of a corrected name. */
  add(fresh: readonly R[]): void {
    const corrected = new Map(this.rows.peek().flatMap(({ key, name, isRenamed }) => (isRenamed ? [[key, name]] : [])));
    const named = fresh.map((row) => (corrected.has(row.key) ? renamed(row, corrected.get(row.key)!) : row));
    this.#set(latestOfEach([...this.rows.peek(), ...named]));
  }

  /** Corrects the name in a row. An empty one changes nothing. */
  rename(key: string, typed: string): void {
    const name = cleanName(typed);
    if (name !== '') this.update(key, (row) => renamed(row, name));
  }

  /** Changes a row, unless it has been cleared meanwhile. */
  update(key: string, change: (row: R) => R): void {
    this.#set(this.rows.peek().map((row) => (row.key === key ? change(row) : row)));
  }

  clear(): void {
    this.#set([]);
  }

  /** Stores the rows in the browser or in the tab, and nowhere else. Returns false if storage is blocked or full. */
  store(isRemembered: boolean): boolean {
    const [place, other] = isRemembered ? [localStore, tabStore] : [tabStore, localStore];
    const rows = this.rows.peek();
    return (
      place.writeJson(this.#key, rows.length > 0 ? this.#format.write(rows) : undefined) &&
      other.writeText(this.#key, undefined)
    );
  }

  #set(rows: readonly R[]): void {
    this.rows.value = rows;
    this.store(areResultsRemembered() !== false);
  }

  #load(): readonly R[] {
    const read = (stored: unknown): readonly R[] => this.#format.read(stored);
    return latestOfEach([localStore, tabStore].flatMap((store) => store.readJson(this.#key, read) ?? []));
  }
}
