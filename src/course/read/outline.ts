import { existsSync, readdirSync } from 'node:fs';
import { basename, extname, join, resolve } from 'node:path';
import type { CourseLab } from '../../lessons/model/course-lab.ts';
import { languages as interfaceLanguages, type Text } from '../../i18n/text.ts';
import { suggest } from '../../text/nearest.ts';
import { DiskFolder } from '../files/disk-folder.ts';
import type { Folder } from '../files/folder.ts';
import type { Feature } from '../features.ts';
import type { DiskCache } from '../files/disk-cache.ts';
import { readCourseLab } from '../lab/course-lab.ts';
import { openYaml } from '../lab/lab-file.ts';
import { identifier } from '../lab/fields.ts';
import { builtInPrefix, courseFile } from '../lab/schemas.ts';
import { textOf } from '../lab/text-entry.ts';
import { Mistakes } from '../mistakes.ts';
import { intendedName, languageOf } from '../files/names.ts';
import { isRelevant } from './relevant-mistakes.ts';
import { reservedNames } from '../site-pages.ts';
import { pictureName, pictureProblem } from '../text/pictures.ts';
import { textFilesIn } from '../text/translations.ts';
import type { YamlFile } from '../files/yaml-file.ts';

export interface Part {
  readonly title: Text;
  /** What learners can do once they have finished it. */
  readonly outcome?: Text;
  /** The course is finished without it. */
  readonly optional?: true;
  /** The IDs of its lessons, in order. */
  readonly lessons: readonly string[];
}

/** What a course consists of. */
export interface Outline {
  /** Names the course in the learner's browser. */
  readonly id: string;
  readonly title: Text;
  readonly description: Text;
  readonly logo?: { readonly extension: string; readonly content: Uint8Array };
  readonly features?: readonly Feature[];
  /** Absent if the course sets no hosts, images, logins or files. */
  readonly lab?: CourseLab;
  /** Those in which at least one of its lessons is written. */
  readonly languages: readonly string[];
  /** Lessons that `course.yaml` doesn't list are in a last part, so that their author notices them. */
  readonly parts: readonly Part[];
  readonly lessons: readonly string[];
  /** The lessons of the short way through it, which newcomers take first. */
  readonly core?: readonly string[];
  /** The lessons' folders that `course.yaml` doesn't list. */
  readonly drafts: readonly string[];
  /** Those of its lessons that come from our own course, each with the line of `course.yaml` that lists it. */
  readonly included: ReadonlyMap<string, number>;
  readonly guides: readonly string[];
  readonly challenges: readonly string[];
}

export interface CourseOptions {
  /** Whether it is our own course, the only one that may contain code. */
  readonly isBuiltIn?: boolean;
  /** A language to read other than Korean and English: see `parseTexts`. */
  readonly edition?: string;
  /** Whether to leave out the lessons that `course.yaml` doesn't list. */
  readonly withoutDrafts?: boolean;
  /** Whether a class server will serve it, which needs the feature `teach`. */
  readonly isForClass?: boolean;
  /** The folder of the only lesson or challenge that matters. Others are left out, unless it needs them. */
  readonly only?: string | undefined;
  /** Keeps the parsed lessons for later builds. */
  readonly cache?: DiskCache<unknown> | undefined;
}

const unlisted: Text = { ko: '새 수업', en: 'New lessons' };

/** Hand-in codes have six bits for a lesson's number. */
const maxLessons = 63;

/**
 * Reads `course.yaml`, and finds the course's folders.
 * @throws CourseError
 */
export function readOutline(root: string, { edition, withoutDrafts, only, isForClass }: CourseOptions): Outline {
  const mistakes = new Mistakes(isRelevant(root, only));
  const top = new DiskFolder(root);
  const yaml = openYaml(top, 'course.yaml', mistakes);
  mistakes.throwIfAny();
  const course = yaml.read(courseFile);
  if (!course) mistakes.throwIfAny();
  const { id = basename(resolve(root)), title, description = '', logo, features, parts: entries } = course!;

  const [found = [], guides = [], challenges = []] = ['', 'guide', 'challenges'].map((parent) =>
    lessonFoldersIn(join(root, parent), mistakes),
  );
  mistakes.throwIfAny();
  const { listed, included } = readList(yaml, entries, namesOf(found));
  const core = course!.core?.map(idOf);
  if (core) checkCore(yaml, core, listed);
  const drafts = namesOf(found).filter((name) => !listed.includes(name));
  const others = withoutDrafts ? [] : drafts;
  const own = found.filter(({ name }) => !withoutDrafts || listed.includes(name));
  const all = [...own, ...guides, ...challenges];
  const lessons = [...listed, ...others];
  requireFreeNames(all, own, [...included.keys()], mistakes);
  if (lessons.length > maxLessons) yaml.report(['parts'], `A course can have ${maxLessons} lessons. Split this one.`);
  const problem = logo === undefined ? undefined : pictureProblem(top, logo, "the course's folder");
  if (problem !== undefined) yaml.report(['logo'], problem);
  if (course!.files && top.filesIn('files').length === 0)
    yaml.report(['files'], 'Create the folder files/ beside this file.');
  const lab = readCourseLab(yaml, course!, course!.files ? top : undefined, mistakes);
  mistakes.throwIfAny();

  const parts = entries.map((part) => ({
    title: textOf(part.title, edition),
    ...(part.outcome !== undefined && { outcome: textOf(part.outcome, edition) }),
    ...(part.optional && { optional: true as const }),
    lessons: part.lessons.map(idOf),
  }));
  return {
    id,
    title: textOf(title, edition),
    description: textOf(description, edition),
    ...(logo && { logo: { extension: extname(logo).toLowerCase(), content: top.read(pictureName(logo)) } }),
    ...(features && { features: isForClass ? [...features, 'teach'] : features }),
    ...(lab && { lab }),
    languages: languagesOf(all),
    parts: others.length > 0 ? [...parts, { title: unlisted, lessons: others }] : parts,
    lessons,
    ...(core && { core }),
    drafts,
    included,
    guides: namesOf(guides),
    challenges: namesOf(challenges),
  };
}

const idOf = (entry: string): string => entry.replace(builtInPrefix, '');
const namesOf = (folders: readonly DiskFolder[]): string[] => folders.map(({ name }) => name);

function readList(yaml: YamlFile, parts: readonly { lessons: string[] }[], folders: readonly string[]) {
  const listed: string[] = [];
  const included = new Map<string, number>();
  for (const [p, part] of parts.entries())
    for (const [i, entry] of part.lessons.entries()) {
      const [id, path] = [idOf(entry), ['parts', p, 'lessons', i]];
      if (listed.includes(id)) yaml.report(path, `The lesson "${id}" is listed twice. Remove one.`);
      if (id !== entry) included.set(id, yaml.lineOf(path));
      else if (!folders.includes(id))
        yaml.report(
          path,
          `There is no folder "${id}" with a text such as en.md or en.mdx (Swarmbox's own lessons are listed as swarmbox/NAME). ${suggest(id, folders)}`,
        );
      listed.push(id);
    }
  return { listed, included };
}

function checkCore(yaml: YamlFile, core: readonly string[], listed: readonly string[]): void {
  for (const [i, id] of core.entries())
    if (!listed.includes(id)) yaml.report(['core', i], `No part lists "${id}". ${suggest(id, listed)}`);
    else if (i > 0 && listed.indexOf(id) <= listed.indexOf(core[i - 1]!))
      yaml.report(['core', i], 'List the lessons once each, in the order of the course.');
}

/** The folders that have a text. `pages` holds our site's other texts. */
function lessonFoldersIn(parent: string, mistakes: Mistakes): DiskFolder[] {
  if (!existsSync(parent)) return [];
  return readdirSync(parent, { withFileTypes: true })
    .filter((entry) => entry.isDirectory() && entry.name !== 'pages' && !/^[._]/.test(entry.name))
    .map((entry) => new DiskFolder(join(parent, entry.name)))
    .filter((folder) => isLessonFolder(folder, mistakes))
    .filter(
      (folder) =>
        identifier.safeParse(folder.name).success ||
        reportOn(folder, mistakes, "Rename this lesson's folder: use only lowercase letters, digits and hyphens."),
    )
    .sort((a, b) => (a.name < b.name ? -1 : 1));
}

/** Also reports the files in it whose names are almost right, which would otherwise be ignored. */
function isLessonFolder(folder: DiskFolder, mistakes: Mistakes): boolean {
  const names = folder.entries();
  const misnamed = names.filter((name) => intendedName(name) !== undefined);
  const hasLab = [...names, ...misnamed.map(intendedName)].includes('lab.yaml');
  if (textFilesIn(folder).length === 0 && !hasLab) return false;
  for (const name of misnamed) reportOn(folder, mistakes, `Rename this file to ${intendedName(name)}.`, name);
  return textFilesIn(folder).length > 0;
}

function reportOn(folder: DiskFolder, mistakes: Mistakes, message: string, name = textFilesIn(folder)[0]!): false {
  mistakes.add({ file: folder.pathOf(name), line: 1, message });
  return false;
}

/** Lessons, guides and challenges share the names under which progress is stored. */
function requireFreeNames(all: DiskFolder[], lessons: DiskFolder[], included: string[], mistakes: Mistakes): void {
  for (const folder of all) {
    const { name } = folder;
    if (lessons.includes(folder) && reservedNames.includes(name))
      reportOn(folder, mistakes, `The site has a page "${name}" of its own. Rename this lesson's folder.`);
    else if (included.includes(name) || all.find((other) => other.name === name) !== folder)
      reportOn(folder, mistakes, `The course already has a lesson called "${name}". Rename this folder.`);
  }
}

/** Korean and English come first. A course of only our lessons has both. */
export function languagesOf(folders: readonly Folder[]): string[] {
  const found = new Set(folders.flatMap(textFilesIn).map((name) => languageOf(name)));
  const first = interfaceLanguages.filter((language) => found.size === 0 || found.has(language));
  return [...new Set([...first, ...[...found].sort()])];
}
