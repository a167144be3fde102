import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { deserialize, serialize } from 'node:v8';

/** Keeps plain data from one build to the next: for each name, the latest value. */
export class DiskCache<T> {
  readonly #folder: string;
  readonly #code: string;

  /** @param code a hash of the code that makes the values */
  constructor(folder: string, code: string) {
    this.#folder = folder;
    this.#code = code;
  }

  /** Undefined if the value is missing, damaged, or was made from another revision or by other code. */
  read(name: string, revision: string): T | undefined {
    try {
      const entry = deserialize(readFileSync(this.#fileOf(name))) as { code: string; revision: string; value: T };
      return entry.code === this.#code && entry.revision === revision ? entry.value : undefined;
    } catch {
      return undefined;
    }
  }

  write(name: string, revision: string, value: T): void {
    mkdirSync(this.#folder, { recursive: true });
    // Another build may be reading the file.
    const temporary = `${this.#fileOf(name)}.${process.pid}`;
    writeFileSync(temporary, serialize({ code: this.#code, revision, value }));
    renameSync(temporary, this.#fileOf(name));
  }

  #fileOf(name: string): string {
    return join(this.#folder, encodeURIComponent(name));
  }
}
