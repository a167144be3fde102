import type { SavedLab } from './saved-lab.ts';

/* The interface to the place where work is stored. `browser.ts` and `memory.ts` implement it. */

export interface LabReader {
  readonly keys: () => Promise<string[]>;
  readonly get: (key: string) => Promise<SavedLab | undefined>;
}

export interface LabTransaction extends LabReader {
  readonly put: (key: string, lab: SavedLab) => Promise<unknown>;
  readonly delete: (key: string) => Promise<unknown>;
}

/** Small texts that can be written at once, even while a page closes. Every method may throw a StorageError. */
export interface KeyValueStore {
  readonly keys: () => string[];
  readonly get: (key: string) => string | undefined;
  readonly set: (key: string, value: string) => void;
  readonly delete: (key: string) => void;
}

/** The work passed to `read` and `write` may await nothing but the transaction. Both reject with a StorageError. */
export interface StorageBackend {
  readonly read: <T>(work: (labs: LabReader) => Promise<T>) => Promise<T>;
  /** Makes all changes, or none. */
  readonly write: <T>(work: (labs: LabTransaction) => Promise<T>) => Promise<T>;
  readonly values: KeyValueStore;
  /** Whether everything is lost with the page. */
  readonly isTemporary?: boolean;
}

export type StorageProblem = 'full' | 'blocked';

export class StorageError extends Error {
  readonly problem: StorageProblem;

  constructor(problem: StorageProblem, options?: ErrorOptions) {
    super(`Storage is ${problem}`, options);
    this.problem = problem;
  }
}

/** The problem that an error stands for. */
export const problemOf = (error: unknown): StorageProblem =>
  error instanceof StorageError
    ? error.problem
    : error instanceof Error && error.name === 'QuotaExceededError'
      ? 'full'
      : 'blocked';
