import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { deserialize, serialize } from 'node:v8';
import type { Recordings } from '../../lessons/run/outputs.ts';

interface Entry {
  readonly code: string;
  readonly revision: string;
  readonly recordings: Recordings;
}

/** Keeps recordings from one build to the next, until their lesson's lab or the emulator changes. */
export class RecordingCache {
  readonly #folder: string;
  readonly #code: string;

  /**
   * @param folder where the recordings are stored
   * @param code a hash of the code that makes them
   */
  constructor(folder: string, code: string) {
    this.#folder = folder;
    this.#code = code;
  }

  /** Undefined if they are missing, damaged or out of date. */
  read(lesson: string, revision: string): Recordings | undefined {
    try {
      const entry = deserialize(readFileSync(join(this.#folder, lesson))) as Entry;
      return entry.code === this.#code && entry.revision === revision ? entry.recordings : undefined;
    } catch {
      return undefined;
    }
  }

  write(lesson: string, revision: string, recordings: Recordings): void {
    mkdirSync(this.#folder, { recursive: true });
    // Another build may be reading the file.
    const temporary = join(this.#folder, `${lesson}.${process.pid}`);
    writeFileSync(temporary, serialize({ code: this.#code, revision, recordings } satisfies Entry));
    renameSync(temporary, join(this.#folder, lesson));
  }
}
