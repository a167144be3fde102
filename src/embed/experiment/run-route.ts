import type { APIRoute } from 'astro';
import { packRun } from '../../ui/experiment/packed-run.ts';
import { notFound } from '../../ui/render/addresses.ts';

/** `embed/v1/experiments/LESSON/ID/N.js` has one run. Sandboxed frames and pages from files can only fetch scripts. */
export const GET: APIRoute = async ({ params: { lesson, experiment, run: index }, locals: { site } }) => {
  const { course, recordings } = site.source;
  const spec = course.experiments.find((each) => each.lesson === lesson && each.id === experiment);
  const run = spec && (await recordings.runsOf(spec)).runs[Number(index)];
  if (!run) return notFound();
  const script = `(self.swarmboxRuns??=[])[${Number(index)}]=${JSON.stringify(await packRun(run))}`;
  return new Response(script, { headers: { 'content-type': 'text/javascript; charset=utf-8' } });
};
