import { createHash } from 'node:crypto';
import { existsSync, readdirSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { filesIn } from '../course/files/files-in.ts';
import { isLabFile } from '../course/files/lab-file-folder.ts';
import { CourseError } from '../course/index.ts';
import { warningLine } from '../course/mistakes.ts';
import { isTextFile } from '../course/files/names.ts';
import { CourseReader } from './course-reader.ts';
import { previewTag, problemPage } from './preview-page.ts';
import { Recorder, revisionOf } from './recordings/recorder.ts';
import { SiteBuilder, type Content } from './site-builder.ts';
import type { Toolkit } from './toolkit.ts';

/** Unlike a lab's frame, it can be opened as a page of its own. */
const experimentFrame = /^embed\/v1(\/[^/]+){3}\/index\.html$/;

/** What the preview has for an address. */
export interface PreviewFile {
  readonly status: number;
  /** The name that gives its type. */
  readonly file: string;
  readonly content: Content;
}

/** A course's site as its folder is right now. Only the files that are asked for are made. */
export class Preview {
  readonly #reader: CourseReader;
  readonly #recorder: Recorder;
  readonly #toolkit: Toolkit;
  readonly #report: (mistakes: string | undefined) => void;
  #current: { version: string; site: Promise<SiteBuilder> } | undefined;

  /** @param report gets the mistakes or warnings of each version of the course, or undefined if it has none */
  constructor(root: string, toolkit: Toolkit, report: (mistakes: string | undefined) => void) {
    this.#reader = new CourseReader(root);
    this.#recorder = new Recorder(root);
    this.#toolkit = toolkit;
    this.#report = report;
  }

  version(): string {
    return versionOf(this.#reader.root);
  }

  /** Reads the course if it has changed. */
  site(version = this.version()): Promise<SiteBuilder> {
    if (this.#current?.version !== version) {
      const site = this.#read();
      site.catch((error: unknown) => this.#report((error as Error).message));
      this.#current = { version, site };
    }
    return this.#current.site;
  }

  /** @param file from the site's root: `en/nodes/index.html` */
  async read(file: string): Promise<PreviewFile> {
    const version = this.version();
    const page = (status: number, html: Content): PreviewFile => {
      const content = String(html).replace('</head>', `${previewTag(version)}</head>`);
      return { status, file: 'index.html', content };
    };
    let site: SiteBuilder | undefined;
    try {
      site = await this.site(version);
      const content = await site.read(file);
      if (content === undefined) return page(404, (await site.read('404.html'))!);
      const isReloaded = file.startsWith('embed/') ? experimentFrame.test(file) : file.endsWith('.html');
      return isReloaded ? page(200, content) : { status: 200, file, content };
    } catch (error) {
      const { message, stack = message } = error as Error;
      // A lab that doesn't work is only noticed when a page needs it.
      if (site) this.#report(message);
      return page(500, problemPage(error instanceof CourseError ? message : stack));
    }
  }

  async #read(): Promise<SiteBuilder> {
    const { warnings, ...editions } = await this.#reader.read();
    const { course } = editions;
    const source = {
      ...editions,
      recordings: this.#recorder.of(course),
      revisionOf: (id: string) => revisionOf(course, id),
    };
    this.#report([warnings, ...course.warnings.values()].flat().map(warningLine).join('\n') || undefined);
    return new SiteBuilder(source, this.#toolkit);
  }
}

/**
 * Changes whenever a file of a course does. Looking at the files works everywhere, whereas file systems in containers and
 * on networks often don't report changes.
 */
export function versionOf(root: string): string {
  const hash = createHash('sha256');
  try {
    for (const file of courseFiles(root)) {
      const { mtimeMs, size } = statSync(file);
      hash.update(`${file}\0${mtimeMs}\0${size}\0`);
    }
  } catch {
    // An editor is replacing a file, or the folder is gone. The next look will tell.
  }
  return hash.digest('hex').slice(0, 16);
}

/** The files at the top of a course, and all in its lessons. Built sites and packages may lie beside those. */
function courseFiles(root: string): string[] {
  // Its translations and pictures are beside it.
  if (isLabFile(root))
    return readdirSync(dirname(root), { withFileTypes: true }).flatMap((entry) =>
      entry.isFile() ? join(dirname(root), entry.name) : [],
    );
  return readdirSync(root, { withFileTypes: true }).flatMap((entry) => {
    const path = join(root, entry.name);
    if (!entry.isDirectory()) return entry.isFile() ? path : [];
    const isContent =
      ['guide', 'challenges', 'files'].includes(entry.name) ||
      existsSync(join(path, 'lab.yaml')) ||
      readdirSync(path).some(isTextFile);
    return isContent ? filesIn(path) : [];
  });
}
