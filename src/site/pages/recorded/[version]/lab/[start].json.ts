import type { APIRoute } from 'astro';
import { builtInStart } from '../../../../../features/playground/model/playground-address.ts';
import { recordedStarts } from '../../../../../features/playground/model/recorded-starts.ts';
import { notFound } from '../../../../../ui/render/addresses.ts';

/** What the playground draws while its lab is on the way to a starting point. */
export const GET: APIRoute = async ({ params, locals: { site } }) => {
  const { course, recordings } = site.source;
  const name = recordedStarts(course).find((each) => each === params['start']);
  return name ? Response.json(await recordings.startOf(builtInStart(name, course.lab)!)) : notFound();
};
