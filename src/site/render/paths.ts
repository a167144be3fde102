import { getCollection } from 'astro:content';
import { plans } from '../../../content/plans/plans.ts';
import { reviewedStep } from '../../lessons/review-task.ts';
import { locales } from '../words/index.ts';
import type { Edition } from './edition.ts';
import { manualPath } from './manual.ts';
import type { Site } from './site.ts';

/** The files that the routes render for a site, from its root. A path that ends in a slash is a page. */
export async function pathsOf(site: Site): Promise<string[]> {
  const { lessons } = site.source.course;
  const texts = (await getCollection('pages')).flatMap(({ id }) => /^en\/(.+)/.exec(id)?.[1] ?? []);
  const pages = site.languages
    .map((language) => site.edition(language))
    .flatMap((course) => pagesOf(site, course, texts).map((page) => course.href(page)));
  const frames = locales.flatMap((locale) => ['', ...lessons.map(({ id }) => `${id}/`)].map((id) => `${locale}/${id}`));
  const embedded = [...frames, ...lessons.map(({ id }) => `texts/${id}.js`)].map((path) => `/embed/v1/${path}`);
  const previews = site.source.address
    ? site.languages.flatMap((language) => lessons.map(({ id }) => `/oembed/${language}/${id}.json`))
    : [];
  const manual = [...(site.source.manual?.pages.keys() ?? [])].map(manualPath);
  return ['/', '/404', ...pages, ...manual, ...embedded, ...previews];
}

/** @param texts the folders of `content/pages` */
function pagesOf(site: Site, course: Edition, texts: readonly string[]): string[] {
  const folders = [
    ...['menu', 'challenges', 'review', ...texts].filter((page) => course.hasPage(page)),
    ...course.lessons.flatMap(({ id }) => [id, `teach/handouts/${id}`]),
    ...course.guides.map(({ id }) => `guide/${id}`),
    ...course.challenges.map(({ id }) => `challenges/${id}`),
    ...course.lessons.filter(reviewedStep).map(({ id }) => `review/${id}`),
    'teach/notes',
    'teach/slides',
    'teach/handouts',
    ...(site.isBuiltIn ? plans.map(({ id }) => `teach/${id}`) : []),
  ];
  return ['', ...folders.map((folder) => `${folder}/`)];
}
