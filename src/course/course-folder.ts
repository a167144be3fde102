import { existsSync, readdirSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { Text } from '../lessons/text.ts';
import { readChallengeFolder, type ChallengeSource } from './challenge-folder.ts';
import { DiskFolder } from './disk-folder.ts';
import { filesIn } from './files-in.ts';
import { openYaml } from './lab/lab-file.ts';
import { courseFile, identifier, type TextEntry } from './lab/schemas.ts';
import { readLessonFolder, type LessonSource } from './lesson-folder.ts';
import { Mistakes } from './mistakes.ts';
import { suggest } from './suggest.ts';
import { textFilesIn } from './text/translations.ts';

export interface Part {
  readonly title: Text;
  /** The IDs of its lessons, in order. */
  readonly lessons: readonly string[];
}

/** What a course consists of. */
export interface Outline {
  readonly title: Text;
  /** Lessons that `course.yaml` doesn't list are in a last part, so that their author notices them. */
  readonly parts: readonly Part[];
  readonly lessons: readonly string[];
  readonly guides: readonly string[];
  readonly challenges: readonly string[];
}

const unlisted: Text = { ko: '새 레슨', en: 'New lessons' };

/** A course on disk. Each lesson is parsed when it is first needed, and again only after its files have changed. */
export class CourseFolder {
  readonly root: string;
  readonly #cache = new Map<string, { stamp: string; source: unknown }>();

  constructor(root: string) {
    this.root = root;
  }

  /** @throws CourseError */
  outline(): Outline {
    const mistakes = new Mistakes();
    const yaml = openYaml(new DiskFolder(this.root), 'course.yaml', mistakes);
    mistakes.throwIfAny();
    const course = yaml.read(courseFile);
    mistakes.throwIfAny();

    const folders = lessonFoldersIn(this.root);
    const listed = new Set<string>();
    for (const [p, part] of course!.parts.entries())
      for (const [i, id] of part.lessons.entries()) {
        const path = ['parts', p, 'lessons', i];
        if (listed.has(id)) yaml.report(path, `The lesson "${id}" is listed twice. Remove one.`);
        if (!folders.includes(id))
          yaml.report(path, `There is no folder "${id}" with a text such as en.mdx. ${suggest(id, folders)}`);
        listed.add(id);
      }
    mistakes.throwIfAny();

    const parts = course!.parts.map(({ title, lessons }) => ({ title: textOf(title), lessons }));
    const others = folders.filter((id) => !listed.has(id));
    return {
      title: textOf(course!.title),
      parts: others.length > 0 ? [...parts, { title: unlisted, lessons: others }] : parts,
      lessons: [...listed, ...others],
      guides: lessonFoldersIn(join(this.root, 'guide')),
      challenges: lessonFoldersIn(join(this.root, 'challenges')),
    };
  }

  /** @throws CourseError */
  lesson(id: string, outline = this.outline()): LessonSource {
    const isGuide = !outline.lessons.includes(id);
    const folder = isGuide ? join(this.root, 'guide', id) : join(this.root, id);
    // Guides have no place in the course, so their number is 0.
    const number = outline.lessons.indexOf(id) + 1;
    return this.#cached(folder, number, () =>
      readLessonFolder(new DiskFolder(folder), { number, ...(isGuide && { kind: 'guide' }) }),
    );
  }

  /** @throws CourseError */
  challenge(id: string, outline = this.outline()): ChallengeSource {
    const folder = join(this.root, 'challenges', id);
    const number = outline.challenges.indexOf(id) + 1;
    return this.#cached(folder, number, () => readChallengeFolder(new DiskFolder(folder), number));
  }

  #cached<T>(folder: string, number: number, read: () => T): T {
    const stamp = JSON.stringify([number, filesIn(folder).map((file) => [file, statSync(file).mtimeMs])]);
    const known = this.#cache.get(folder);
    if (known?.stamp === stamp) return known.source as T;
    const source = read();
    this.#cache.set(folder, { stamp, source });
    return source;
  }
}

/** `pages` holds the site's other texts. */
function lessonFoldersIn(parent: string): string[] {
  if (!existsSync(parent)) return [];
  return readdirSync(parent, { withFileTypes: true })
    .filter((entry) => entry.isDirectory() && entry.name !== 'pages' && identifier.safeParse(entry.name).success)
    .map((entry) => join(parent, entry.name))
    .filter((folder) => textFilesIn(new DiskFolder(folder)).length > 0)
    .map((folder) => basename(folder))
    .sort();
}

function textOf(entry: TextEntry): Text {
  if (typeof entry === 'string') return { ko: entry, en: entry };
  const en = entry['en'] ?? Object.values(entry)[0] ?? '';
  return { ko: entry['ko'] ?? en, en };
}
