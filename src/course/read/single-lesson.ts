import { statSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import { DiskFolder } from '../files/disk-folder.ts';
import { hasFile } from '../files/folder.ts';
import { readLessonFolder } from './lesson-folder.ts';
import { slugOf } from '../markdown/headings.ts';
import { languagesOf, type CourseOptions, type Outline } from './outline.ts';
import { reservedNames } from '../site-pages.ts';
import { mapLanguages, textFilesIn } from '../text/translations.ts';

/* A lesson's folder outside any course is a course of that one lesson. */

/** Whether a folder has a lesson's text instead of a `course.yaml`. */
export function isSingleLesson(root: string): boolean {
  const folder = new DiskFolder(root);
  return (
    statSync(root, { throwIfNoEntry: false })?.isDirectory() === true &&
    !hasFile(folder, 'course.yaml') &&
    textFilesIn(folder).length > 0
  );
}

/** Such a folder may have any name, so the lesson's ID is derived from it. */
export function singleLessonFolder(root: string): DiskFolder {
  const name = slugOf(basename(resolve(root)));
  return new DiskFolder(root, name === '' || reservedNames.includes(name) ? 'lesson' : name);
}

/** @throws CourseError */
export function singleLessonOutline(root: string, { edition, isForClass }: CourseOptions): Outline {
  const folder = singleLessonFolder(root);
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
