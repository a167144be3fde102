import { lessonScript } from '../embed/build/lesson-script.ts';
import type { SiteSource } from '../ui/render/site.ts';

/** The files that carry a course's lessons to pages and to embedded labs, by their paths from the site's root. */
export function lessonFiles({
  course,
  translations,
}: Pick<SiteSource, 'course' | 'translations'>): Map<string, string> {
  const files = new Map<string, string>();
  for (const language of course.languages)
    for (const [id, lesson] of (translations.get(language) ?? course).published)
      files.set(`lessons/${language}/${id}.json`, JSON.stringify(lesson));
  for (const { id } of [...course.lessons, ...course.challenges])
    files.set(`embed/v1/lessons/${id}.js`, lessonScript(id, course.published.get(id)!));
  return files;
}
