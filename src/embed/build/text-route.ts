import type { APIRoute } from 'astro';
import { patternOf, type OutputPattern } from '../../lessons/run/own-output.ts';
import { notFound } from '../../ui/render/addresses.ts';
import { lessonText, textScript } from './lesson-text.ts';

/*
 * `embed/v1/texts/LESSON.js`. Unlike the other scripts, these are routes of the site, so they share the outputs that its
 * pages have already recorded.
 */

export const GET: APIRoute = async ({ params, locals: { site } }) => {
  const id = params['lesson']!;
  const documents = site.source.course.documents.get(id);
  if (!documents) return notFound();
  const { lessons, guides } = site.source.course;
  const lesson = [...lessons, ...guides].find((each) => each.id === id)!;
  const patterns: Record<string, OutputPattern> = {};
  const text = await lessonText(documents, async (step, name) => {
    const sample = await site.output(id, step, name);
    patterns[`${step}/${name}`] = patternOf(lesson, step, name, sample);
    return sample;
  });
  return new Response(textScript({ ...text, patterns }), {
    headers: { 'content-type': 'text/javascript; charset=utf-8' },
  });
};
