import { createHash } from 'node:crypto';
import { mkdirSync, readdirSync, readFileSync, renameSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { deserialize, serialize } from 'node:v8';
import { isTextFile } from '../../course/files/names.ts';

/** The code that produces a recording, from the project's root. The lock file stands for the packages and for Node. */
const sources = ['src/emulator', 'src/lab', 'src/lessons', 'src/course', 'src/publish/recordings', 'package-lock.json'];

/** Leaves out tests and texts. What a lab takes from the texts, such as their commands, is in the lesson's data. */
const affectsLab = (name: string): boolean => !isTextFile(name) && name !== 'tests.yaml';

/** A hash of the names and contents of files, and of everything in folders. Missing ones are skipped. */
function hashOf(folder: string, names: readonly string[]): string {
  const hash = createHash('sha256');
  for (const name of names.toSorted()) {
    const path = join(folder, name);
    const stat = statSync(path, { throwIfNoEntry: false });
    if (!stat) continue;
    hash.update(`${name}\0${stat.isFile() ? stat.size : 'folder'}\0`);
    hash.update(stat.isFile() ? readFileSync(path) : hashOf(path, readdirSync(path)));
  }
  return hash.digest('hex');
}

/** Keeps recordings from one build to the next, until their lesson or the emulator changes. */
export class RecordingCache {
  readonly #folder: string;
  readonly #sources: string;

  /**
   * @param folder where the recordings are stored
   * @param root the project's folder
   */
  constructor(folder: string, root: string) {
    this.#folder = folder;
    this.#sources = hashOf(root, sources);
  }

  /** The key under which a lesson's recordings are valid. */
  keyOf({ folder, data }: { readonly folder: string; readonly data: unknown }): string {
    const files = hashOf(folder, readdirSync(folder).filter(affectsLab));
    return createHash('sha256')
      .update(JSON.stringify([this.#sources, files, data]))
      .digest('hex');
  }

  /** Undefined if the recording is missing, damaged or stored under another key. */
  read(name: string, key: string): unknown {
    try {
      const stored = deserialize(readFileSync(join(this.#folder, name))) as { key: string; recording: unknown };
      return stored.key === key ? stored.recording : undefined;
    } catch {
      return undefined;
    }
  }

  write(name: string, key: string, recording: unknown): void {
    mkdirSync(this.#folder, { recursive: true });
    // Another build may be reading the file.
    const temporary = join(this.#folder, `${name}.${process.pid}`);
    writeFileSync(temporary, serialize({ key, recording }));
    renameSync(temporary, join(this.#folder, name));
  }
}
