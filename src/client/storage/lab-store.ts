import type { KeyValueStore, LabReader, LabTransaction, StorageBackend } from './backend.ts';
import { Journal } from './journal.ts';
import { applyWrite, type LabWrite } from './lab-write.ts';
import type { EarlierLab, SavedLab } from './saved-lab.ts';
import { earlierKeys } from './write-rule.ts';

/** All access to stored labs. Every method rejects with a StorageError if storage fails, and then has changed nothing. */
export class LabStore {
  readonly journal: Journal;
  readonly values: KeyValueStore;
  readonly #backend: StorageBackend;
  /** The keys of the journal's writes that the database has refused so far. */
  #backlog: readonly string[] = [];

  constructor(backend: StorageBackend) {
    this.#backend = backend;
    this.values = backend.values;
    this.journal = new Journal(backend.values);
  }

  /** Whether its labs are lost with the page. */
  get isTemporary(): boolean {
    return this.#backend.isTemporary ?? false;
  }

  /** Reads in one transaction. What closed pages have left in the journal is stored first, or else read from there. */
  async read<T>(work: (labs: LabReader) => Promise<T>): Promise<T> {
    await this.#recover();
    return this.#backend.read(async (labs) => {
      const draft = draftOf(labs);
      await this.#applyJournal(draft, this.#backlog);
      return work(draft);
    });
  }

  /** Changes labs in one transaction. What closed pages have left in the journal is stored first. */
  async update<T>(work: (labs: LabTransaction) => Promise<T>): Promise<T> {
    await this.#recover();
    return this.#backend.write(work);
  }

  load(key: string): Promise<SavedLab | undefined> {
    return this.read((labs) => labs.get(key));
  }

  /** Returns whether the list of earlier labs has changed. */
  async write(write: LabWrite): Promise<boolean> {
    const [recovered, hasEarlierChanged] = await this.#backend.write(async (labs) => {
      // The write may replace a version that was read from the journal.
      const keys = await this.#applyJournal(labs, this.#backlog, write.name);
      return [keys, await applyWrite(labs, write)] as const;
    });
    this.#forget(recovered);
    return hasEarlierChanged || recovered.length > 0;
  }

  /** The earlier labs of a name, newest first. */
  earlierLabs(name: string): Promise<EarlierLab[]> {
    return this.#backend.read(async (labs) => {
      const keys = await earlierKeys(labs, name);
      return Promise.all(keys.map(async (key) => ({ key, lab: (await labs.get(key))! })));
    });
  }

  async #recover(): Promise<void> {
    const keys = this.journal.writeKeys();
    if (keys.length === 0) return;
    try {
      await this.#backend.write((labs) => this.#applyJournal(labs, keys));
      this.#forget(keys);
    } catch {
      // The writes stay in the journal until there is room for them. Reading and deleting must work meanwhile.
      this.#backlog = keys;
    }
  }

  /** Carries out the writes under these keys, or only those of one name. Returns their keys. */
  async #applyJournal(labs: LabTransaction, keys: readonly string[], name?: string): Promise<string[]> {
    const applied: string[] = [];
    for (const key of keys) {
      const write = await this.journal.readWrite(key, labs);
      if (!write || (name !== undefined && write.name !== name)) continue;
      await applyWrite(labs, write, true);
      applied.push(key);
    }
    return applied;
  }

  #forget(keys: readonly string[]): void {
    for (const key of keys) this.journal.remove(key);
    this.#backlog = this.#backlog.filter((key) => !keys.includes(key));
  }
}

/** A transaction whose changes stay in memory. */
function draftOf(labs: LabReader): LabTransaction {
  const changes = new Map<string, SavedLab | undefined>();
  const isDeleted = (key: string): boolean => changes.has(key) && !changes.get(key);
  return {
    keys: async () => [...new Set([...(await labs.keys()), ...changes.keys()])].filter((key) => !isDeleted(key)).sort(),
    get: async (key) => (changes.has(key) ? changes.get(key) : labs.get(key)),
    put: (key, lab) => Promise.resolve(changes.set(key, lab)),
    delete: (key) => Promise.resolve(changes.set(key, undefined)),
  };
}
