import type { APIRoute } from 'astro';
import type { LessonDocument } from '../../lessons/model/document.ts';
import type { LessonText } from '../../ui/embedded/lesson-text.ts';
import { cardsOf, diagramFiles, runFiles } from '../../ui/experiment/recorded-experiment.ts';
import type { ShownDocument } from '../../ui/lesson/text/LessonText.tsx';
import { passagesOf, referencesOf } from '../../ui/lesson/text/references.ts';
import { notFound } from '../../ui/render/addresses.ts';
import { locales, type Locale } from '../../ui/words/index.ts';
import { readingPage } from './reading-page.tsx';

/*
 * `embed/v1/texts/LESSON.js` has a lesson's text for its lab, and `texts/LOCALE/LESSON.js` has it as HTML, to read before
 * the lab starts. They are scripts, because sandboxed frames and pages from files can't fetch anything else. As routes of
 * the site, they share the outputs that its pages have already recorded.
 */

const shown = ({ introduction, steps, recap }: LessonDocument): ShownDocument => ({
  introduction,
  steps: steps.map(({ id, body, afterwards }) => ({ id, body, afterwards })),
  recap,
});

export const GET: APIRoute = async ({ params, locals: { site } }) => {
  const { lessons, guides, documents } = site.source.course;
  const lesson = [...lessons, ...guides].find(({ id }) => id === params['lesson']);
  if (!lesson) return notFound();
  const { ko, en } = documents.get(lesson.id)!;
  const course = site.edition(site.languageFor('en'));
  const references = await referencesOf({ site, course }, lesson, [ko, en].flatMap(passagesOf));
  const cardsIn = (locale: Locale) => cardsOf(site, course, lesson.id, locale);
  const specs = site.source.course.experiments.filter((each) => each.lesson === lesson.id);
  const text: LessonText = {
    documents: { ko: shown(ko), en: shown(en) },
    ...references,
    ...(specs.length > 0 && {
      experiments: { ko: await cardsIn('ko'), en: await cardsIn('en') },
      experimentFiles: specs.flatMap((spec) => [...runFiles(spec), ...diagramFiles(spec)]),
    }),
  };
  const locale = locales.find((each) => each === params['locale']);
  const script = locale
    ? `self.swarmboxReading=${JSON.stringify(readingPage(lesson, text, locale))}`
    : `self.swarmboxText=${JSON.stringify(text)}`;
  return new Response(script, { headers: { 'content-type': 'text/javascript; charset=utf-8' } });
};
