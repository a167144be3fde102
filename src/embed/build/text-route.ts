import type { APIRoute, GetStaticPaths } from 'astro';
import { documentsOf, lessonNamed, lessons } from '../../site/build/lessons.ts';
import { shownOutput } from '../../site/build/outputs.ts';
import { lessonText, textScript } from './lesson-text.ts';

/*
 * `embed/v1/texts/LESSON.js`. Unlike the other scripts, these are routes of the site, so they share the outputs that its
 * pages have already recorded.
 */

export const getStaticPaths = (() => lessons.map(({ id }) => ({ params: { lesson: id } }))) satisfies GetStaticPaths;

export const GET: APIRoute = async ({ params }) => {
  const lesson = lessonNamed(params['lesson']!);
  const text = await lessonText(documentsOf(lesson), (step, name) => shownOutput(lesson, step, name));
  return new Response(textScript(text), { headers: { 'content-type': 'text/javascript; charset=utf-8' } });
};
