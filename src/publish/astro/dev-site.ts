/* Gives the pages of `npm run dev` our own course. Vite runs this module again whenever `content/` changes. */
import { defineMiddleware } from 'astro:middleware';
import { lookup } from 'mrmime';
import { packageRepository, packageVersion } from '../../cli/package-folder.ts';
import { course } from '../../course/built-in.ts';
import { downloadsOf } from '../../site/build/downloads.ts';
import { Site } from '../../ui/render/site.ts';
import { lessonFiles } from '../lesson-files.ts';
import { readManual } from '../manual/read-manual.ts';
import { Recorder } from '../recordings/recorder.ts';

const recordings = new Recorder('content').of(course);
const source = {
  course,
  translations: new Map(),
  recordings,
  version: packageVersion(),
  repository: packageRepository(),
};
const site = new Site(source);
const lessons = lessonFiles(source);

export const onRequest = defineMiddleware(async ({ locals, url }, next) => {
  const lesson = lessons.get(url.pathname.slice(1));
  if (lesson) return new Response(lesson, { headers: { 'content-type': `${lookup(url.pathname)}; charset=utf-8` } });
  // Vite doesn't watch `kit/`, so the downloads are made again for each request.
  const download = url.pathname.startsWith('/swarmbox-kit') && downloadsOf(course).get(url.pathname.slice(1));
  if (download) return new Response(Buffer.from(download));
  // Nor does it watch `docs/`, so the manual is read again for each of its pages.
  const manual = url.pathname.split('/')[2] === 'docs' ? await readManual() : undefined;
  const picture = manual?.pictures.get(url.pathname);
  if (picture) return new Response(picture);
  locals.site = manual ? new Site({ ...source, manual }) : site;
  return next();
});
