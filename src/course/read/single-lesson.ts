import { statSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import { DiskFolder } from '../files/disk-folder.ts';
import { hasFile, nameOnDisk, type Folder } from '../files/folder.ts';
import { folderAt, isLabFile } from '../files/lab-file-folder.ts';
import { misnamedTranslation } from '../files/names.ts';
import { identifier } from '../lab/fields.ts';
import { CourseError } from '../mistakes.ts';
import { readLessonFolder } from './lesson-folder.ts';
import { slugOf } from '../markdown/headings.ts';
import { languagesOf, type CourseOptions, type Outline } from './outline.ts';
import { reservedNames } from '../site-pages.ts';
import { mainTextIn, mapLanguages, textFilesIn } from '../text/translations.ts';

/* A lesson's folder outside any course, or a lab file, is a course of that one lesson. */

/** Whether a path is a lab file, or a folder that has a lesson's text instead of a `course.yaml`. */
export function isSingleLesson(root: string): boolean {
  if (isLabFile(root)) return true;
  const folder = new DiskFolder(root);
  return (
    statSync(root, { throwIfNoEntry: false })?.isDirectory() === true &&
    !hasFile(folder, 'course.yaml') &&
    textFilesIn(folder).length > 0
  );
}

/** Such a folder may have any name, so the lesson's ID is derived from it. */
export function singleLessonFolder(root: string): Folder {
  if (isLabFile(root)) return folderAt(root);
  const name = slugOf(basename(resolve(root)));
  return new DiskFolder(root, name === '' || reservedNames.includes(name) ? 'lesson' : name);
}

/** Pages name a lab file by its ID, so that is taken as it's written. */
function requireUsableId(folder: Folder): void {
  const rule = reservedNames.includes(folder.name)
    ? `Swarmbox uses the name "${folder.name}" itself`
    : !identifier.safeParse(folder.name).success && 'use only lowercase letters, digits and hyphens before .lab.md';
  if (!rule) return;
  const text = mainTextIn(folder);
  const { meant } = misnamedTranslation(nameOnDisk(folder, text)) ?? {};
  const message = meant ? `To make this a translation, name it ${meant}.` : `Rename this file: ${rule}.`;
  throw new CourseError([{ file: folder.pathOf(text), line: 1, message }]);
}

/** @throws CourseError */
export function singleLessonOutline(root: string, { edition, isForClass }: CourseOptions): Outline {
  const folder = singleLessonFolder(root);
  requireUsableId(folder);
  const { data, documents } = readLessonFolder(folder, { number: 1, edition });
  const [title, lessons] = [data.title, [folder.name]];
  return {
    id: folder.name,
    title,
    description: mapLanguages(documents, ({ description }) => description),
    features: isForClass ? ['teach'] : [],
    languages: languagesOf([folder]),
    parts: [{ title, lessons }],
    lessons,
    drafts: [],
    included: new Map(),
    guides: [],
    challenges: [],
  };
}
