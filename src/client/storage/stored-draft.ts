import { signal } from '@preact/signals-core';
import type { KeyValueStore } from './backend.ts';
import { parseEarlierKey } from './saved-lab.ts';
import { earlierKeys, writeWork, type Shelf, type Work, type WorkKind } from './write-rule.ts';

/* Texts that people write, such as the workshop's drafts, stored by the rule in write-rule.ts. */

interface Text extends Work {
  readonly text: string;
}

export interface EarlierDraft {
  readonly key: string;
  readonly text: string;
  /** When it was set aside, in milliseconds since the Unix epoch. */
  readonly time: number;
}

const textKind: WorkKind<Text> = { contains: (a, b) => a.text === b.text, fingerprint: ({ text }) => text };

/** Its calls only wait for microtasks, so a write is complete before the page can close. */
const textsIn = (values: KeyValueStore): Shelf<Text> => ({
  keys: () => Promise.resolve(values.keys()),
  get: (key) => Promise.resolve(values.get(key)).then((text) => (text === undefined ? undefined : { text })),
  put: (key, { text }) => Promise.resolve(values.set(key, text)),
  delete: (key) => Promise.resolve(values.delete(key)),
});

/** The keys of drafts, and of their earlier versions. */
export const draftKeyOf = (key: string): string | undefined =>
  /^swarmbox:workshop(?:-lesson)?$/.exec(parseEarlierKey(key)?.name ?? key)?.[0];

/**
 * Adds a draft from another browser. It only becomes the current one if there is none.
 * @param key its key there
 */
export async function addDraft(values: KeyValueStore, key: string, text: string): Promise<void> {
  const [name, shelf] = [draftKeyOf(key)!, textsIn(values)];
  if ([name, ...(await earlierKeys(shelf, name))].some((each) => values.get(each) === text)) return;
  const as = key === name && values.get(name) === undefined ? 'current' : 'earlier';
  await writeWork(shelf, textKind, { name, as, work: { text, saved: parseEarlierKey(key)?.saved } });
}

/** One tab's access to a draft. Its methods never reject: a failure shows in `isStored`. */
export class StoredDraft {
  /** False after the browser has refused the latest text. */
  readonly isStored = signal(true);
  /** Newest first. */
  readonly earlier = signal<readonly EarlierDraft[]>([]);
  readonly #values: KeyValueStore;
  readonly #name: string;
  #seen: string | undefined;
  /** The latest text, until it's stored. */
  #unstored: string | undefined;
  #last: Promise<void> = Promise.resolve();

  constructor(values: KeyValueStore, name: string) {
    this.#values = values;
    this.#name = name;
    this.follow();
  }

  /** The stored text that this tab knows. */
  get text(): string | undefined {
    return this.#seen;
  }

  /** Resolves when all writes so far have ended, and `earlier` is up to date. */
  get settled(): Promise<void> {
    return this.#last;
  }

  /** Takes over what another tab has stored, unless this one has unstored work. Returns the text if it's new. */
  follow(): string | undefined {
    void this.#inTurn(() => Promise.resolve());
    if (this.#unstored !== undefined) return undefined;
    try {
      const [before, stored] = [this.#seen, this.#values.get(this.#name)];
      this.#seen = stored;
      return stored === before ? undefined : stored;
    } catch {
      return undefined;
    }
  }

  /** Stores an edited version of the text. */
  save(text: string): Promise<void> {
    return this.#write(text, () => this.#seen);
  }

  /** Stores another text, such as an opened file or an earlier draft. The present one becomes an earlier draft. */
  replace(text: string): Promise<void> {
    const unstored = this.#unstored;
    if (unstored !== undefined) void this.save(unstored);
    return this.#write(text, () => (this.earlier.peek().some((each) => each.text === text) ? text : undefined), true);
  }

  /** Deletes an earlier draft, which may make room for the present one. */
  discard({ key, text }: EarlierDraft): Promise<void> {
    void this.#inTurn(() => Promise.resolve(this.#values.get(key) === text ? this.#values.delete(key) : undefined));
    return this.#unstored === undefined ? this.#last : this.save(this.#unstored);
  }

  #write(text: string, obsolete: () => string | undefined, isOther = false): Promise<void> {
    this.#unstored = text;
    const name = this.#name;
    return this.#inTurn(async () => {
      const fingerprint = obsolete();
      // If this write fails, the next one must still set the stored text aside.
      if (isOther) this.#seen = undefined;
      const replaces = fingerprint === undefined ? undefined : { key: name, saved: undefined, fingerprint };
      await writeWork(textsIn(this.#values), textKind, { name, as: 'current', work: { text }, replaces });
      this.#seen = text;
      if (this.#unstored === text) this.#unstored = undefined;
    });
  }

  #inTurn(change: () => Promise<unknown>): Promise<void> {
    return (this.#last = this.#last
      .then(change)
      .catch(() => undefined)
      .then(async () => {
        this.isStored.value = this.#unstored === undefined;
        const keys = await earlierKeys(textsIn(this.#values), this.#name);
        this.earlier.value = keys.map((key) => ({
          key,
          text: this.#values.get(key)!,
          time: parseEarlierKey(key)!.saved,
        }));
      })
      .catch(() => undefined));
  }
}
