import type { KeyValueStore, LabReader, LabTransaction, StorageBackend } from './backend.ts';
import type { SavedLab } from './saved-lab.ts';
import { shelfOf } from './write-rule.ts';

/** Storage that lasts as long as the page. Embedded labs use it, because they must not touch the browser's storage. */
export class MemoryBackend implements StorageBackend {
  readonly values = memoryValues();
  readonly isTemporary = true;
  #labs: ReadonlyMap<string, SavedLab>;
  /** The latest transaction. They run one after another. */
  #last: Promise<unknown> = Promise.resolve();

  constructor(labs: Readonly<Record<string, SavedLab>> = {}) {
    this.#labs = new Map(Object.entries(labs));
  }

  read<T>(work: (labs: LabReader) => Promise<T>): Promise<T> {
    return this.write(work);
  }

  write<T>(work: (labs: LabTransaction) => Promise<T>): Promise<T> {
    const done = this.#last.then(async () => {
      const draft = new Map(this.#labs);
      const result = await work(shelfOf(draft));
      this.#labs = draft;
      return result;
    });
    this.#last = done.catch(() => undefined);
    return done;
  }
}

function memoryValues(): KeyValueStore {
  const values = new Map<string, string>();
  return {
    keys: () => [...values.keys()],
    get: (key) => values.get(key),
    set: (key, value) => void values.set(key, value),
    delete: (key) => void values.delete(key),
  };
}
