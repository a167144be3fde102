import { createHash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { packageRepository, packageVersion } from '../cli/package-folder.ts';
import { finishFrame } from '../embed/build/finish-frame.ts';
import { lessonScript } from '../embed/build/lesson-script.ts';
import { isBuilt, isOffered } from '../course/features.ts';
import type { Course } from '../course/index.ts';
import type { Renderer } from '../site/render/renderer.ts';
import type { SiteSource } from '../ui/render/site.ts';
import { readPage, shortenProps, shortenShapes } from './html.ts';
import { addTranslation } from './not-found-page.ts';
import { addPreloads } from './preloads.ts';
import { makeRelative } from './relative-addresses.ts';
import { searchIndex } from './search-index.ts';
import { addPolicy } from './security-policy.ts';
import { makeSelfContained } from './self-contained.ts';
import { sitemaps } from './sitemap.ts';
import { siteFolder, type Toolkit } from './toolkit.ts';
import { logoFile, webAppManifest } from './web-app-manifest.ts';

export type Content = string | Uint8Array;
type Entry = readonly [file: string, make: () => Content | Promise<Content>];

const embedFolder = 'embed/v1/';
/** Besides our workshop, only the rehearsal needs it. */
const toolsScript = `${embedFolder}tools.js`;

/** The file of a path that the renderer knows: `en/nodes/index.html` for `/en/nodes/`. */
const fileOf = (path: string): string => (path === '/404' ? '404.html' : path.replace(/\/$/, '/index.html').slice(1));

/** All files of a course's site, by their paths from its root. Each is made when it is first asked for. */
export class SiteBuilder {
  readonly #source: SiteSource;
  readonly #toolkit: Toolkit;
  readonly #renderer: Renderer;
  readonly #makers: Promise<ReadonlyMap<string, Entry[1]>>;
  readonly #made = new Map<string, Promise<Content>>();
  #embedVersion: Promise<string> | undefined;

  constructor(source: SiteSource, toolkit: Toolkit) {
    this.#source = source;
    this.#toolkit = toolkit;
    this.#renderer = toolkit.createRenderer({ ...source, version: packageVersion(), repository: packageRepository() });
    this.#makers = this.#renderer.paths().then((paths) => new Map([...this.#entries(paths)]));
  }

  async files(): Promise<string[]> {
    return [...(await this.#makers).keys()];
  }

  /**
   * Undefined if the site has no such file.
   * @throws CourseError if the file shows a lab that doesn't work
   */
  async read(file: string): Promise<Content | undefined> {
    const make = (await this.#makers).get(file);
    if (make && !this.#made.has(file)) this.#made.set(file, Promise.resolve(make()));
    return this.#made.get(file);
  }

  *#entries(paths: readonly string[]): Generator<Entry> {
    const { course, address, manual, downloads, interfaces } = this.#source;
    const { languages, logo } = course;
    const stored = (file: string): Entry => [file, () => readFile(join(siteFolder, file))];
    const unused = isBuilt(course, 'rehearse') ? undefined : toolsScript;
    yield* this.#toolkit.assets.filter((file) => file !== unused).map(stored);
    for (const path of paths) yield [fileOf(path), () => this.#render(path)];
    for (const [path, picture] of manual?.pictures ?? []) yield [fileOf(path), () => picture];
    for (const [file, content] of downloads ?? []) yield [file, () => content];

    for (const { id } of [...course.lessons, ...course.challenges]) {
      const [file, published] = [`${embedFolder}lessons/${id}.js`, course.published.get(id)];
      yield published && !('builtIn' in published) ? [file, () => lessonScript(published)] : stored(file);
    }
    const pagesIn = (language: string): string[] =>
      paths.filter((path) => path.startsWith(`/${language}/`) && isOffered(course, path.split('/')[2]!));
    for (const language of languages) {
      for (const [id, lesson] of this.#courseIn(language).published)
        yield [`lessons/${language}/${id}.json`, () => JSON.stringify(lesson)];
      yield [`search/${language}.json`, () => this.#searchIndex(language, pagesIn(language))];
    }
    for (const { script } of interfaces?.values() ?? []) yield [script.file, () => script.content];
    yield ['manifest.webmanifest', () => webAppManifest(course, this.#toolkit)];
    if (logo) yield [logoFile(course)!, () => logo.content];
    const pages = languages.flatMap(pagesIn).flatMap((path) => (path.endsWith('/') ? path.slice(1) : []));
    if (address) for (const [file, xml] of sitemaps(address, languages, pages)) yield [file, () => xml];
  }

  #courseIn(language: string): Course {
    return this.#source.translations.get(language) ?? this.#source.course;
  }

  async #render(path: string): Promise<string> {
    const file = fileOf(path);
    const rendered = await this.#renderer.render(path);
    if (!file.endsWith('.html')) return rendered;
    const { frames, scripts } = this.#toolkit;
    const isFrame = file.startsWith(embedFolder);
    const page = readPage(isFrame ? finishFrame(rendered, { ...frames, version: await this.#version() }) : rendered);
    const { published, languages } = this.#source.course;
    for (const language of file === '404.html' ? languages : [])
      addTranslation(page, language, readPage(await this.#renderer.render(`${path}?language=${language}`)));
    addPreloads(page, scripts, (id) => published.has(id) && !('builtIn' in published.get(id)!));
    makeRelative(page, file);
    if (file === '404.html') await makeSelfContained(page, siteFolder);
    shortenProps(page);
    addPolicy(page);
    shortenShapes(page);
    return page.toString();
  }

  /** A hash of everything that a frame loads, so that the scripts of two releases are never mixed. */
  #version(): Promise<string> {
    return (this.#embedVersion ??= (async () => {
      const hash = createHash('sha256').update(this.#toolkit.frames.version);
      const { lessons, challenges } = this.#source.course;
      const scripts = [
        ...lessons.flatMap(({ id }) => [`lessons/${id}.js`, `texts/${id}.js`]),
        ...challenges.map(({ id }) => `lessons/${id}.js`),
      ];
      for (const script of scripts) hash.update((await this.read(embedFolder + script))!);
      return hash.digest('hex').slice(0, 8);
    })());
  }

  /** The front page only repeats the lessons' titles. */
  async #searchIndex(language: string, paths: readonly string[]): Promise<string> {
    const pages: [string, string][] = [];
    for (const file of paths.filter((path) => path.endsWith('/') && path !== `/${language}/`).map(fileOf))
      pages.push([file, String(await this.read(file))]);
    return searchIndex(this.#courseIn(language), pages);
  }
}
