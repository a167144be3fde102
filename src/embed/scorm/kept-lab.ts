import { openDB } from 'idb';
import { hashedKey } from '../../client/storage/hashed-key.ts';
import { readState, withoutLab, writeState, type LabState } from '../../ui/embedded/lab-state.ts';
import { mergeState } from '../element/merge-state.ts';
import { prefixOf, type Owner } from './backup.ts';

/** Milliseconds after which the database counts as blocked. Safari sometimes never answers. */
const patience = 5000;

/** Changes a stored text in one transaction, and returns the new one. `change` may only wait for microtasks. */
async function update(key: string, change: (stored: string) => string | Promise<string>): Promise<string> {
  const opening = openDB<{ states: { key: string; value: string } }>('swarmbox:scorm-labs', 1, {
    upgrade: (created) => void created.createObjectStore('states'),
  });
  const timeout = new Promise<never>((_, reject) => setTimeout(() => reject(new Error('No database.')), patience));
  const database = await Promise.race([opening, timeout]);
  try {
    const { store, done } = database.transaction('states', 'readwrite');
    const write = async (): Promise<string> => {
      const text = await change((await store.get(key)) ?? '');
      await store.put(text, key);
      return text;
    };
    return (await Promise.all([write(), done]))[0];
  } finally {
    database.close();
  }
}

/**
 * A learner's lab in an activity, which is far too large for an LMS and so stays in the browser. The files that passed a
 * project are stored for all of the learner's activities, because the next project is another package.
 */
export class KeptLab {
  readonly #key: string;
  readonly #filesKey: string;
  /** The frame's latest state that is stored. */
  #seen = '';
  #last: Promise<unknown> = Promise.resolve();

  constructor(owner: Owner) {
    this.#key = prefixOf(owner);
    this.#filesKey = hashedKey('files:', [owner.learner]);
  }

  /**
   * The state to start from. If storage fails, it only has the given files.
   * @param unsolvedStep the step that the learner was working on. A lab at any other step becomes an earlier lab.
   * @param files those that the LMS has kept
   */
  async open(unsolvedStep: string | undefined, files: LabState['files']): Promise<string> {
    const atLaunch = (text: string): string => {
      const state = readState(text);
      if (unsolvedStep !== undefined && state.step === unsolvedStep) return text;
      return writeState({ ...withoutLab(state), step: undefined, solved: [], progress: undefined });
    };
    const state = readState(await update(this.#key, atLaunch).catch(() => ''));
    const kept = await this.#addFiles(files).catch(() => files);
    return (this.#seen = writeState({ ...state, files: kept }));
  }

  /** Rejects if the browser refuses it. */
  save(state: string): Promise<void> {
    const saved = this.#last.then(async () => {
      const { files: before } = readState(this.#seen);
      const changed = Object.entries(readState(state).files).filter(([key, text]) => text !== before[key]);
      await update(this.#key, (stored) => mergeState(state, this.#seen, stored));
      if (changed.length > 0) await this.#addFiles(Object.fromEntries(changed));
      this.#seen = state;
    });
    this.#last = saved.catch(() => undefined);
    return saved;
  }

  async #addFiles(files: LabState['files']): Promise<LabState['files']> {
    const add = (state: LabState): string => writeState({ ...state, files: { ...state.files, ...files } });
    return readState(await update(this.#filesKey, (stored) => add(readState(stored)))).files;
  }
}
