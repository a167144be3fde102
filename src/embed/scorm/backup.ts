import type { KeyValueStore } from '../../client/storage/backend.ts';
import { hashedKey } from '../../client/storage/hashed-key.ts';
import { SafeStore } from '../../ui/storage/safe-store.ts';
import { readProgress, writeProgress, type SavedProgress } from './progress.ts';

interface StoredBackup {
  /** In the format of `cmi.suspend_data`. */
  readonly progress: string;
  /** False if the LMS has reported success, which doesn't prove that its server has the progress. */
  readonly unsent: boolean;
}

export interface Owner {
  /** `cmi.core.student_id`. If it's empty, nothing is kept, since learners couldn't be told apart. */
  readonly learner: string;
  /** The path of the activity's page, which differs between two uploads of a package. */
  readonly path: string;
}

/** Names what the browser keeps for an owner. */
export function prefixOf({ learner, path }: Owner): string {
  // Moodle's path has a number that goes up when a teacher replaces the package.
  const activity = path.replace(/(\/mod_scorm\/content)\/\d+/, '$1');
  return hashedKey('swarmbox:scorm:', [learner, activity]);
}

/** The browser's copies of progress that the LMS may not have, for one learner and activity. */
export class Backup {
  readonly #store: SafeStore | undefined;
  /** Each visit has a copy of its own, so that two tabs never overwrite each other's. */
  readonly #key: string;
  readonly #earlierKeys: string[];

  constructor(values: KeyValueStore, owner: Owner) {
    const prefix = prefixOf(owner);
    this.#store = owner.learner ? new SafeStore(values) : undefined;
    this.#key = `${prefix}:${Math.random().toString(36).slice(2)}`;
    this.#earlierKeys = values.keys().filter((key) => key.startsWith(prefix));
  }

  /**
   * What earlier visits have left. A new attempt inherits only what was never saved.
   *
   * @param steps the step IDs of all revisions
   */
  recover(steps: readonly string[], isNewAttempt: boolean): SavedProgress[] {
    const revive = ({ progress, unsent }: StoredBackup): SavedProgress | undefined =>
      unsent || !isNewAttempt ? readProgress(progress, steps) : undefined;
    return this.#earlierKeys.flatMap((key) => this.#store?.readJson(key, revive) ?? []);
  }

  /** Returns whether the browser has taken it. */
  keep(progress: SavedProgress, unsent: boolean): boolean {
    const backup: StoredBackup = { progress: writeProgress(progress), unsent };
    return this.#store?.writeJson(this.#key, backup) ?? false;
  }

  /** Deletes this visit's copy, and those that it has recovered. */
  clear(): void {
    for (const key of [this.#key, ...this.#earlierKeys.splice(0)]) this.#store?.writeJson(key, undefined);
  }
}
