import { makePackage } from '../../embed/scorm/package.ts';
import { localeOf } from '../../i18n/text.ts';
import { fail } from '../../cli/options.ts';
import { readCourse, requireToolkit, siteOf, unlessMistaken } from './own-course.ts';
import { proveLessons } from './prove-course.ts';
import { contentsOf } from './scorm-contents.ts';

/** The SCORM package of a course in one of its languages; undefined if `prove` rejects the course. */
export async function packCourse(
  folder: string,
  {
    lang,
    title,
    challenges = false,
  }: { lang?: string | undefined; title?: string | undefined; challenges?: boolean | undefined },
): Promise<{ zip: Uint8Array; titles: string[] } | undefined> {
  const { course: main, translations } = await readCourse(folder);
  const { languages } = main;
  const language = lang ?? (languages.includes('en') ? 'en' : languages[0]!);
  if (!languages.includes(language)) fail(`--lang must be one of the course's languages: ${languages.join(', ')}`);
  const toolkit = await requireToolkit();
  if (!(await proveLessons(main, folder))) return undefined;

  const course = { ...(translations.get(language) ?? main), languages: [language] };
  const site = siteOf(folder, { course, translations: new Map() }, toolkit);
  const read = async (file: string): Promise<Uint8Array> => Buffer.from((await site.read(`embed/v1/${file}`))!);
  const locale = localeOf(language);
  const { activities, notices } = contentsOf(course, challenges);
  for (const notice of notices) process.stderr.write(`${notice}\n`);
  const zip = await unlessMistaken(makePackage(activities, locale, read, title ?? course.title[locale]));
  return { zip, titles: activities.map((lesson) => lesson.title[locale]) };
}
