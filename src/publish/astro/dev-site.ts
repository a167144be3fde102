/* Gives the pages of `npm run dev` our own course. Vite runs this module again whenever `content/` changes. */
import { defineMiddleware } from 'astro:middleware';
import { course } from '../../course/built-in.ts';
import { Site } from '../../site/render/site.ts';
import { LocalRecorder } from '../recordings/local.ts';

const site = new Site({ course, translations: new Map(), recordings: new LocalRecorder('content').of(course) });

export const onRequest = defineMiddleware(({ locals }, next) => {
  locals.site = site;
  return next();
});
