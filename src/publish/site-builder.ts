import { createHash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { packageRepository, packageVersion } from '../cli/package-folder.ts';
import { finishFrame } from '../embed/build/finish-frame.ts';
import { isBuilt, isOffered } from '../course/features.ts';
import type { Course } from '../course/index.ts';
import type { Renderer } from '../site/render/renderer.ts';
import { linkPicture } from '../ui/render/link-picture.ts';
import type { SiteSource } from '../ui/render/site.ts';
import { readPage } from './html.ts';
import { lessonFiles } from './lesson-files.ts';
import { addTranslation } from './not-found-page.ts';
import { addPreloads } from './preloads.ts';
import { makeRelative } from './relative-addresses.ts';
import { searchIndex } from './search-index.ts';
import { addPolicy } from './security-policy.ts';
import { makeSelfContained } from './self-contained.ts';
import { sitemaps } from './sitemap.ts';
import { siteFolder, type Toolkit } from './toolkit.ts';
import { removeUnusedStyles } from './unused-styles.ts';
import { logoFile, webAppManifest } from './web-app-manifest.ts';

export type Content = string | Uint8Array;
type Entry = readonly [file: string, make: () => Content | Promise<Content>];

const embedFolder = 'embed/v1/';
/** Besides our workshop, only the rehearsal needs it. */
const toolsScript = `${embedFolder}tools.js`;
/** Files among the toolkit's that other courses don't get. `public/` may have those for our host. */
const onlyOurs = [linkPicture.path.slice(1), '_headers', '_redirects', 'CNAME'];

/** The file of a path that the renderer knows: `en/nodes/index.html` for `/en/nodes/`. */
const fileOf = (path: string): string => (path === '/404' ? '404.html' : path.replace(/\/$/, '/index.html').slice(1));

function shortHash(contents: Iterable<Content>): string {
  const hash = createHash('sha256');
  for (const content of contents) hash.update(content);
  return hash.digest('hex').slice(0, 8);
}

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
    const lessons = lessonFiles(source);
    const lessonsVersion = shortHash(lessons.values());
    this.#renderer = toolkit.createRenderer({
      ...source,
      version: packageVersion(),
      repository: packageRepository(),
      lessonsVersion,
      recordedVersion: shortHash([lessonsVersion, JSON.stringify(toolkit.scripts)]),
    });
    this.#makers = this.#renderer.paths().then((paths) => new Map(this.#entries(paths, lessons)));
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

  *#entries(paths: readonly string[], lessons: ReadonlyMap<string, string>): Generator<Entry> {
    const { course, address, manual, downloads, interfaces } = this.#source;
    const { languages, logo } = course;
    const stored = (file: string): Entry => [file, () => readFile(join(siteFolder, file))];
    const unused = [...(isBuilt(course, 'rehearse') ? [] : [toolsScript]), ...(course.isBuiltIn ? [] : onlyOurs)];
    yield* this.#toolkit.assets.filter((file) => !unused.includes(file)).map(stored);
    for (const path of paths) yield [fileOf(path), () => this.#render(path)];
    for (const [path, picture] of manual?.pictures ?? []) yield [fileOf(path), () => picture];
    for (const [file, content] of [...lessons, ...(downloads ?? [])]) yield [file, () => content];

    const pagesIn = (language: string): string[] =>
      paths.filter((path) => path.startsWith(`/${language}/`) && isOffered(course, path.split('/')[2]!));
    for (const language of languages)
      yield [`search/${language}.json`, () => this.#searchIndex(language, pagesIn(language))];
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
    const { frames, scripts, styles } = this.#toolkit;
    const isFrame = file.startsWith(embedFolder);
    const page = readPage(isFrame ? finishFrame(rendered, { ...frames, version: await this.#version() }) : rendered);
    const { languages } = this.#source.course;
    for (const language of file === '404.html' ? languages : [])
      addTranslation(page, language, readPage(await this.#renderer.render(`${path}?language=${language}`)));
    removeUnusedStyles(page, styles, scripts.imports);
    addPreloads(page, scripts);
    makeRelative(page, file);
    if (file === '404.html') await makeSelfContained(page, siteFolder);
    addPolicy(page);
    return page.toString();
  }

  /** A hash of everything that a frame loads, so that the scripts of two releases are never mixed. */
  #version(): Promise<string> {
    return (this.#embedVersion ??= (async () => {
      const { lessons, challenges } = this.#source.course;
      const scripts = [
        ...lessons.flatMap(({ id }) => [`lessons/${id}.js`, `texts/${id}.js`]),
        ...challenges.map(({ id }) => `lessons/${id}.js`),
      ];
      const contents: Content[] = [this.#toolkit.frames.version];
      for (const script of scripts) contents.push((await this.read(embedFolder + script))!);
      return shortHash(contents);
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
