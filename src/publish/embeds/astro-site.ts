import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { AstroConfig } from 'astro';
import { Mistakes } from '../../course/mistakes.ts';
import { withoutSite } from '../../embed/build/without-site.ts';
import { embedFiles, lessonOf, type OwnFiles, type Selection } from './embed-files.ts';
import { findOnSite, isElsewhere, pathOf } from './exercise-src.ts';
import { labFilesIn, misplaced } from './lab-files.ts';
import { cacheIn, checkCourseFolder, checkLabsFolder, OwnLessons, type Findings } from './own-lessons.ts';
import { atSource, labsOn, pageName } from './page-labs.ts';
import { checkLab, type LabContext } from './page-mistakes.ts';
import { projectFiles } from './project-files.ts';

export interface SiteOptions extends Selection {
  /** The folder of a course, from the project's root. All of its lessons are added. */
  readonly course?: string | undefined;
  /** The folder in and below which the `NAME.lab.md` files are. By default, the project's root. */
  readonly labs?: string | undefined;
}

/** A page as readers get it. */
export interface BuiltPage {
  /** What messages call it if a lab can't be found in the sources. */
  readonly name: string;
  /** From the server's root. */
  readonly address: string;
  readonly html: string;
}

type Copy = OwnFiles & Findings & { readonly served: ReturnType<typeof embedFiles> };

/** A lesson's file without the version of its whole course, which a frame's page contains. */
const ownPart = (file: string, content: Buffer): Buffer | string =>
  file.endsWith('.html') ? withoutSite(content.toString(), { version: 'any' }) : content;

/** The labs of an Astro site: the files that they need, and their mistakes. */
export class AstroSite {
  /** The site's path, with a slash at both ends. */
  readonly base: string;
  readonly labs: string;
  readonly course: string | undefined;
  readonly #options: SiteOptions;
  readonly #config: AstroConfig;
  readonly #cache: string;
  readonly #own: OwnLessons;
  #copy: Promise<Copy> | undefined;

  /** @throws Error if an option names something that doesn't exist */
  constructor(options: SiteOptions, config: AstroConfig) {
    const root = fileURLToPath(config.root);
    this.base = new URL(`/${config.base}/`.replace(/\/+/g, '/'), 'http://site').pathname;
    this.labs = resolve(root, options.labs ?? '');
    this.course = options.course === undefined ? undefined : resolve(root, options.course);
    this.#options = options;
    this.#config = config;
    this.#cache = join(fileURLToPath(config.cacheDir), 'swarmbox');
    this.#own = new OwnLessons(this.course, this.#cache);
    checkLabsFolder(this.labs);
    if (this.course !== undefined) checkCourseFolder(this.course);
    embedFiles(options);
  }

  /** The lab files that Astro would take for pages. It may fail on them, with a message that doesn't help. */
  misplacedLabs(): Findings['mistakes'] {
    return labFilesIn(this.labs).files.flatMap(misplaced);
  }

  /** Makes the next call look at the labs' files again. */
  refresh(): void {
    this.#copy = undefined;
  }

  copy(): Promise<Copy> {
    return (this.#copy ??= (async () => {
      const { files, warnings } = labFilesIn(this.labs);
      const own = await this.#own.read(files);
      return { ...own, warnings: [...warnings, ...own.warnings], served: embedFiles(this.#options, own) };
    })());
  }

  /**
   * What is wrong with the site's own labs, and with the elements on some pages.
   * @param built the folder of the built site; undefined in the preview
   */
  async check(pages: readonly BuiltPage[], built?: string): Promise<Findings> {
    const copy = await this.copy();
    const all: Findings[] = [copy];
    const labs = pages.flatMap(({ name, address, html }) => labsOn(name, html).map((lab) => ({ lab, address })));
    const sources = labs.length > 0 ? this.#sources().flatMap((file) => labsOn(file, readFileSync(file, 'utf8'))) : [];
    for (const { lab, address } of labs) {
      const context: LabContext = {
        files: copy.served,
        isBroken: copy.isBroken,
        find: (src) => this.#find(src, address, built),
        cache: cacheIn(this.#cache, 'exercises'),
      };
      all.push(await checkLab(atSource(lab, pathOf(address, '/').slice(this.#root.length), sources), context));
    }
    const [mistakes, warnings] = [new Mistakes(), new Mistakes()];
    for (const mistake of all.flatMap((each) => each.mistakes)) mistakes.add(mistake);
    for (const warning of all.flatMap((each) => each.warnings)) warnings.add(warning);
    return { mistakes: mistakes.all, warnings: warnings.all };
  }

  /** For the preview: a hash of what each lab on a page is made of, by its `lesson` or else its `src`. */
  async versionsOn({ name, address, html }: BuiltPage): Promise<Record<string, string>> {
    const { files } = await this.copy();
    const versions = labsOn(name, html).flatMap(({ attributes: { lesson, src } }) => {
      const hash = createHash('sha256');
      const found = !lesson && src && !isElsewhere(src) ? this.#find(src, address, undefined) : undefined;
      if (found && 'path' in found) hash.update(readFileSync(found.path));
      if (lesson)
        for (const [file, content] of files) if (lessonOf(file) === lesson) hash.update(ownPart(file, content));
      const key = lesson || src;
      return key ? [[key, hash.digest('hex')] as const] : [];
    });
    return Object.fromEntries(versions);
  }

  /** The base as it's spelled on disk. */
  get #root(): string {
    return pathOf(this.base, '/');
  }

  #sources(name = pageName): string[] {
    return projectFiles(fileURLToPath(this.#config.srcDir), name).map((file) => relative('', file));
  }

  #find(src: string, address: string, built: string | undefined): ReturnType<LabContext['find']> {
    const path = pathOf(src, address);
    const found = findOnSite(src, path, this.#root, [fileURLToPath(this.#config.publicDir), ...(built ? [built] : [])]);
    // An endpoint may make the file when it's asked for.
    const mayBeMade = built ? this.#config.adapter !== undefined : this.#sources(/\.json\.[jt]s$/).length > 0;
    return 'problem' in found && path.startsWith(this.#root) && mayBeMade ? undefined : found;
  }
}
