import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { Course } from '../../course/index.ts';
import { embeddableIn } from '../../lessons/model/embeddable.ts';
import { folderOf } from '../../lessons/model/folder.ts';
import type { Lesson } from '../../lessons/model/schema.ts';
import { interfaceFile } from '../../publish/interface/read.ts';
import { makePackage } from '../../embed/scorm/package.ts';
import { localeOf } from '../../i18n/text.ts';
import { fail } from '../../cli/options.ts';
import type { ProgressLine } from '../../cli/progress-line.ts';
import { readCourse, requireToolkit, siteOf, unlessMistaken } from './own-course.ts';
import { proveLessons } from './prove-course.ts';
import { contentsOf, projectNotices } from './scorm-contents.ts';

function lessonAt(path: string, course: Course, folder: string): Lesson {
  const all = embeddableIn(course);
  return (
    all.find((lesson) => resolve(folder, folderOf(lesson)) === resolve(path)) ??
    fail(`${path} isn't one of the course's lessons or challenges. Choose one of: ${all.map(folderOf).join(', ')}`)
  );
}

/** The SCORM package of a course, or of one lesson or challenge in it, in one language; undefined if `prove` rejects it. */
export async function packCourse(
  path: string,
  {
    lang,
    title,
    challenges = false,
    separate = false,
  }: {
    lang?: string | undefined;
    title?: string | undefined;
    challenges?: boolean | undefined;
    separate?: boolean | undefined;
  },
  progress: ProgressLine,
): Promise<{ zip: Uint8Array; titles: string[] } | undefined> {
  const folder =
    [path, join(path, '..'), join(path, '../..')].find((each) => existsSync(join(each, 'course.yaml'))) ?? path;
  if (challenges && folder !== path)
    fail(`--challenges needs a whole course. Pass the course's folder instead: ${folder}`);
  progress.show('Reading the course');
  const { course: main, translations, interfaces } = await readCourse(folder);
  const { languages } = main;
  const language = lang ?? (languages.includes('en') ? 'en' : languages[0]!);
  if (!languages.includes(language)) fail(`--lang must be one of the course's languages: ${languages.join(', ')}`);
  const course = { ...(translations.get(language) ?? main), languages: [language] };
  const only = folder === path ? undefined : lessonAt(path, course, folder);
  const toolkit = await requireToolkit();
  // A lesson without a folder is one of ours, which are proven already.
  if (existsSync(path) && !(await proveLessons(main, progress, folder, path))) return undefined;

  const site = siteOf(folder, { course, translations: new Map() }, toolkit);
  const read = async (file: string): Promise<Uint8Array> => Buffer.from((await site.read(`embed/v1/${file}`))!);
  const locale = localeOf(language);
  const { activities, notices } = only ? { activities: [only], notices: [] } : contentsOf(course, challenges);
  for (const notice of [...notices, ...projectNotices(activities)]) process.stderr.write(`${notice}\n`);
  if (interfaces?.has(language))
    process.stderr.write(
      `${interfaceFile(language)} doesn't apply to packages, so buttons and messages are in English\n`,
    );
  progress.show('Making the package');
  const zip = await unlessMistaken(
    makePackage(activities, locale, read, title ?? (only ? undefined : course.title[locale]), separate),
  );
  return { zip, titles: activities.map((lesson) => lesson.title[locale]) };
}
