import { recordedAs, recordedStarts } from '../../features/playground/model/recorded-starts.ts';
import { locales } from '../../ui/words/index.ts';
import { kitPages, planPages } from './built-in-pages.ts';
import { embeddableIn } from '../../lessons/model/embeddable.ts';
import { frameFolder, runFiles } from '../../ui/experiment/recorded-experiment.ts';
import { hasRecording } from '../../ui/lab/recorded-steps.ts';
import { manualPath } from '../../ui/render/manual.ts';
import type { Site } from '../../ui/render/site.ts';

/** The files that the routes render for a site, from its root. A path that ends in a slash is a page. */
export function pathsOf(site: Site): string[] {
  const { lessons, experiments } = site.source.course;
  const embeddable = embeddableIn(site.source.course);
  const pages = site.languages.flatMap((language) => {
    const course = site.edition(language);
    const folders = [...course.pages, ...(site.isBuiltIn ? [...planPages, ...kitPages(course)] : [])];
    return [course.href(), ...folders.map((folder) => course.href(`${folder}/`))];
  });
  const framed = ['', ...embeddable.map(({ id }) => `${id}/`), ...(site.isBuiltIn ? ['on-call/'] : [])];
  const frames = locales.flatMap((locale) => framed.map((folder) => `${locale}/${folder}`));
  const texts = lessons.flatMap(({ id }) => [`texts/${id}.js`, ...locales.map((locale) => `texts/${locale}/${id}.js`)]);
  const languages = [...new Set([...locales, ...site.languages])];
  const figures = experiments.flatMap((spec) => [
    ...languages.map((each) => frameFolder(each, spec)),
    ...runFiles(spec),
  ]);
  const embedded = [...frames, ...texts, ...figures].map((path) => `/embed/v1/${path}`);
  const previews = site.source.address
    ? site.languages.flatMap((language) => embeddable.map(({ id }) => `/oembed/${language}/${id}.json`))
    : [];
  const recorded = embeddable.flatMap((lesson) =>
    lesson.steps.flatMap(({ id }) => (hasRecording(lesson, id) ? `${site.recordedFolder(lesson.id)}${id}.json` : [])),
  );
  const starts = site.edition(site.languages[0]!).pages.has(recordedAs) ? recordedStarts(site.source.course) : [];
  recorded.push(...starts.map((name) => `${site.recordedFolder(recordedAs)}${name}.json`));
  const manual = site.source.manual?.pages.map(({ name }) => manualPath(name)) ?? [];
  return ['/', '/404', ...pages, ...manual, ...embedded, ...previews, ...recorded];
}
