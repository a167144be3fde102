import type { APIRoute } from 'astro';
import { embeddableIn } from '../../../../../lessons/model/embeddable.ts';
import { notFound } from '../../../../../ui/render/addresses.ts';

/** What a lesson's page draws while its lab is on the way to a step. All languages share it. */
export const GET: APIRoute = async ({ params, locals: { site } }) => {
  const { course, recordings } = site.source;
  const lesson = embeddableIn(course).find(({ id }) => id === params['lesson']);
  const recorded = lesson && (await recordings.stepsOf(lesson.id)).get(params['step']!);
  return recorded ? Response.json(recorded) : notFound();
};
