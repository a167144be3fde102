import { defineMiddleware } from 'astro:middleware';
import { notFound } from '../ui/render/addresses.ts';

/**
 * Tells a page's components which language it is in. Pages outside the languages' folders are in the one that the query
 * names, or else in the first.
 */
export const onRequest = defineMiddleware(async ({ locals, params, url }, next) => {
  const { site } = locals;
  const { language = url.searchParams.get('language') ?? site.languages[0]! } = params;
  if (!site.languages.includes(language)) return notFound();
  locals.course = site.edition(language);
  locals.locale = locals.course.locale;
  try {
    return await next();
  } catch (error) {
    if (!locals.onError) throw error;
    locals.onError(error);
    return new Response('', { status: 500 });
  }
});
