import { statSync } from 'node:fs';
import { join } from 'node:path';
import { readChallengeFolder, type ChallengeSource } from './challenge-folder.ts';
import { DiskFolder } from './disk-folder.ts';
import { filesIn } from './files-in.ts';
import { readLessonFolder, type LessonSource } from './lesson-folder.ts';
import { readOutline, type CourseOptions, type Outline } from './outline.ts';

/** A course on disk. Each lesson is parsed when it is first needed, and again only after its files have changed. */
export class CourseFolder {
  readonly root: string;
  readonly options: CourseOptions;
  readonly #cache = new Map<string, { stamp: string; source: unknown }>();

  constructor(root: string, options: CourseOptions = {}) {
    this.options = options;
    this.root = root;
  }

  /** @throws CourseError */
  outline(): Outline {
    return readOutline(this.root, this.options);
  }

  /** @throws CourseError */
  lesson(id: string, outline = this.outline()): LessonSource {
    const isGuide = !outline.lessons.includes(id);
    const folder = isGuide ? join(this.root, 'guide', id) : join(this.root, id);
    // Guides have no place in the course, so their number is 0.
    const number = outline.lessons.indexOf(id) + 1;
    return this.#cached(folder, number, () =>
      readLessonFolder(new DiskFolder(folder), {
        number,
        edition: this.options.edition,
        ...(isGuide && { kind: 'guide' }),
      }),
    );
  }

  /** @throws CourseError */
  challenge(id: string, outline = this.outline()): ChallengeSource {
    const folder = join(this.root, 'challenges', id);
    const number = outline.challenges.indexOf(id) + 1;
    return this.#cached(folder, number, () =>
      readChallengeFolder(new DiskFolder(folder), number, this.options.edition),
    );
  }

  #cached<T>(folder: string, number: number, read: () => T): T {
    const stamp = JSON.stringify([number, filesIn(folder).map((file) => [file, ...stampOf(file)])]);
    const known = this.#cache.get(folder);
    if (known?.stamp === stamp) return known.source as T;
    const source = read();
    this.#cache.set(folder, { stamp, source });
    return source;
  }
}

/** Two saves can have the same time where the file system counts whole seconds. */
function stampOf(file: string): number[] {
  const { mtimeMs = 0, size = 0 } = statSync(file, { throwIfNoEntry: false }) ?? {};
  return [mtimeMs, size];
}
