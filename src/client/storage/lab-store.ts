import type { KeyValueStore, LabReader, LabTransaction, StorageBackend } from './backend.ts';
import { Journal } from './journal.ts';
import { applyWrite, earlierKeys, type LabWrite } from './lab-write.ts';
import type { EarlierLab, SavedLab } from './saved-lab.ts';

/** All access to stored labs. Every method rejects with a StorageError if storage fails, and then has changed nothing. */
export class LabStore {
  readonly journal: Journal;
  readonly values: KeyValueStore;
  readonly #backend: StorageBackend;

  constructor(backend: StorageBackend) {
    this.#backend = backend;
    this.values = backend.values;
    this.journal = new Journal(backend.values);
  }

  /** Reads in one transaction. What closed pages have left in the journal is stored first. */
  async read<T>(work: (labs: LabReader) => Promise<T>): Promise<T> {
    await this.#recover();
    return this.#backend.read(work);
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
  write(write: LabWrite): Promise<boolean> {
    return this.#backend.write((labs) => applyWrite(labs, write));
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
      await this.#backend.write(async (labs) => {
        for (const key of keys) {
          const write = await this.journal.readWrite(key, labs);
          if (write) await applyWrite(labs, write, true);
        }
      });
      for (const key of keys) this.journal.remove(key);
    } catch {
      // The writes stay in the journal until there is room for them. Reading and deleting must work meanwhile.
    }
  }
}
