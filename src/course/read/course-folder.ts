import { statSync } from 'node:fs';
import { join, relative } from 'node:path';
import { readChallengeFolder, type ChallengeSource } from './challenge-folder.ts';
import { DiskFolder } from '../files/disk-folder.ts';
import { filesIn } from '../files/files-in.ts';
import { hasFile } from '../files/folder.ts';
import { SourceFile } from '../files/source-file.ts';
import { promisesOf, readLessonFolder, type LessonPlace, type LessonSource } from './lesson-folder.ts';
import { CourseError, Mistakes } from '../mistakes.ts';
import { readOutline, type CourseOptions, type Outline } from './outline.ts';
import { isSingleLesson, singleLessonFolder, singleLessonOutline } from './single-lesson.ts';
import { mainTextIn } from '../text/translations.ts';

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
    if (!isSingleLesson(this.root)) return readOutline(this.root, this.options);
    refuseCode(new DiskFolder(this.root));
    return singleLessonOutline(this.root, this.options);
  }

  /** @throws CourseError */
  lesson(id: string, outline = this.outline()): LessonSource {
    // It isn't cached, because its folder may also hold packages and the built site.
    if (isSingleLesson(this.root))
      return readLessonFolder(singleLessonFolder(this.root), { number: 1, edition: this.options.edition });
    const isGuide = !outline.lessons.includes(id);
    const folder = isGuide ? join(this.root, 'guide', id) : join(this.root, id);
    // Guides have no place in the course, so their number is 0.
    const number = outline.lessons.indexOf(id) + 1;
    const promises = this.#promisesFor(
      new DiskFolder(folder),
      outline.lessons.slice(0, Math.max(0, number - 1)),
      outline,
    );
    const place = { number, edition: this.options.edition, courseLab: outline.lab, ...promises };
    return this.#cached(folder, { ...place, ...(isGuide && { kind: 'guide' }) }, readLessonFolder);
  }

  /** Only the earlier lessons that a folder names are read for it. */
  #promisesFor(folder: DiskFolder, earlier: readonly string[], outline: Outline): Pick<LessonPlace, 'promises'> {
    const name = hasFile(folder, 'lab.yaml') ? 'lab.yaml' : mainTextIn(folder);
    const { text } = new SourceFile(folder, name, new Mistakes(), { isOptional: true });
    const named = new Set(text.match(/(?<=\bkeeps['"]?:\s*['"]?)[a-z\d-]+(?=\/)/g));
    const all = earlier
      .filter((id) => named.has(id) && !outline.included.has(id))
      .flatMap((id) => Object.entries(promisesOf(id, this.lesson(id, outline).steps)));
    return all.length > 0 ? { promises: Object.fromEntries(all) } : {};
  }

  /** @throws CourseError */
  challenge(id: string, outline = this.outline()): ChallengeSource {
    const number = outline.challenges.indexOf(id) + 1;
    const place = { number, edition: this.options.edition, courseLab: outline.lab };
    return this.#cached(join(this.root, 'challenges', id), place, readChallengeFolder);
  }

  #cached<T>(folder: string, place: LessonPlace, read: (folder: DiskFolder, place: LessonPlace) => T): T {
    if (!this.options.isBuiltIn) refuseCode(new DiskFolder(folder));
    const stamp = JSON.stringify([place, filesIn(folder).map((file) => [file, ...stampOf(file)])]);
    const known = this.#cache.get(folder);
    if (known?.stamp === stamp) return known.source as T;
    const name = relative(this.root, folder);
    const stored = this.options.cache?.read(name, stamp) as T | undefined;
    const source = stored ?? read(new DiskFolder(folder), place);
    if (!stored) this.options.cache?.write(name, stamp, source);
    this.#cache.set(folder, { stamp, source });
    return source;
  }
}

function refuseCode(folder: DiskFolder): void {
  if (!hasFile(folder, 'lab.ts')) return;
  const message = "A course can't contain code. Describe the lab in lab.yaml, and remove this file.";
  throw new CourseError([{ file: folder.pathOf('lab.ts'), line: 1, message }]);
}

/** Two saves can have the same time where the file system counts whole seconds. */
function stampOf(file: string): number[] {
  const { mtimeMs = 0, size = 0 } = statSync(file, { throwIfNoEntry: false }) ?? {};
  return [mtimeMs, size];
}
