import type { APIRoute } from 'astro';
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
  const text = await lessonText(documents, (step, name) => site.output(id, step, name));
  return new Response(textScript(text), { headers: { 'content-type': 'text/javascript; charset=utf-8' } });
};
