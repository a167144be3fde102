import { existsSync, statSync } from 'node:fs';
import { basename, dirname, join, relative } from 'node:path';
import { packageVersion } from '../../cli/package-folder.ts';
import { DiskCache } from '../../course/files/disk-cache.ts';
import { readLabName } from '../../course/files/names.ts';
import { CourseError, Mistakes, type Mistake } from '../../course/mistakes.ts';
import { proveEach } from '../../course/prove/prove-course.ts';
import type { Proof } from '../../course/prove/prove-lesson.ts';
import { isSingleLesson } from '../../course/read/single-lesson.ts';
import { embeddableIn } from '../../lessons/model/embeddable.ts';
import { CourseReader } from '../course-reader.ts';
import { versionOf } from '../preview.ts';
import { ExperimentRecorder } from '../recordings/experiment-recorder.ts';
import { record } from '../recordings/record.ts';
import { Recorder } from '../recordings/recorder.ts';
import { SiteBuilder } from '../site-builder.ts';
import { loadToolkit, readToolkitManifest } from '../toolkit.ts';
import { embedFolder, lessonOf, type OwnFiles } from './embed-files.ts';
import { misplaced } from './lab-files.ts';

export interface Findings {
  /** They fail a build. */
  readonly mistakes: readonly Mistake[];
  readonly warnings: readonly Mistake[];
}

/** A lab file or a course, ready for frames. One that can't be read has no lessons. */
interface Compiled extends Findings {
  readonly lessons: readonly string[];
  readonly files: ReadonlyMap<string, Buffer>;
}

/** A cache that another release of Swarmbox doesn't use; undefined without a folder. */
export const cacheIn = <T>(folder: string | undefined, name: string): DiskCache<T> | undefined =>
  folder === undefined
    ? undefined
    : new DiskCache(join(folder, name), `${packageVersion()} ${readToolkitManifest().frames.version}`);

/** @throws Error unless the folder has a course, or a single lesson */
export function checkCourseFolder(folder: string): void {
  if (existsSync(join(folder, 'course.yaml')) || isSingleLesson(folder)) return;
  throw new Error(`${folder} isn't a course: ${existsSync(folder) ? 'it has no course.yaml' : "it doesn't exist"}.`);
}

/** @throws Error unless it's a folder */
export function checkLabsFolder(folder: string): void {
  if (!statSync(folder, { throwIfNoEntry: false })?.isDirectory())
    throw new Error(`Can't look for lab files in ${folder}: it isn't a folder.`);
}

/** Proves and compiles the lab files and the course of somebody's site, and again only those that have changed. */
export class OwnLessons {
  readonly #course: string | undefined;
  readonly #cache: string | undefined;
  readonly #sources = new Map<string, { reader: CourseReader; recorder: Recorder }>();
  readonly #latest = new Map<string, { version: string; compiled: Promise<Compiled> }>();

  /** @param cache a folder in which to keep proofs and recordings for later builds */
  constructor(course: string | undefined, cache: string | undefined) {
    this.#course = course;
    this.#cache = cache;
  }

  /** @param onBegin called with each lab file or course before it's proved */
  async read(
    labFiles: readonly string[],
    onBegin?: (root: string, count: { done: number; total: number }) => void,
  ): Promise<OwnFiles & Findings> {
    const [mistakes, warnings] = [new Mistakes(), new Mistakes()];
    const files = new Map<string, Buffer>();
    const owners = new Map<string, string>();
    const labs = mainFiles(labFiles, mistakes);
    const roots = [...(this.#course === undefined ? [] : [this.#course]), ...labs.values()];
    for (const [done, root] of roots.entries()) {
      onBegin?.(root, { done, total: roots.length });
      const compiled = await this.#compiled(root);
      for (const mistake of compiled.mistakes) mistakes.add(mistake);
      for (const warning of compiled.warnings) warnings.add(warning);
      for (const [file, content] of compiled.files) files.set(file, content);
      for (const id of compiled.lessons) {
        if (owners.has(id)) mistakes.add(sameName(root, owners.get(id)!, id));
        owners.set(id, root);
      }
    }
    const isCourseUnread = this.#course !== undefined && ![...owners.values()].includes(this.#course);
    return {
      files,
      labs: [...labs.keys()],
      isBroken: (id) => !owners.has(id) && (labs.has(id) || (isCourseUnread && mistakes.all.length > 0)),
      mistakes: mistakes.all,
      warnings: warnings.all,
    };
  }

  #compiled(root: string): Promise<Compiled> {
    const version = versionOf(root);
    if (this.#latest.get(root)?.version !== version) this.#latest.set(root, { version, compiled: this.#compile(root) });
    return this.#latest.get(root)!.compiled;
  }

  async #compile(root: string): Promise<Compiled> {
    const { reader, recorder } = this.#sources.get(root) ?? {
      reader: new CourseReader(root, { withoutDrafts: true }),
      recorder: new Recorder(
        root,
        cacheIn(this.#cache, 'recordings'),
        record,
        new ExperimentRecorder(cacheIn(this.#cache, 'experiments')),
      ),
    };
    this.#sources.set(root, { reader, recorder });
    const [mistakes, warnings]: [Mistake[], Mistake[]] = [[], []];
    try {
      const { warnings: ofTranslations, ...editions } = await reader.read();
      const { course } = editions;
      warnings.push(...ofTranslations, ...reader.drafts().map((id) => unlisted(root, id)));
      for await (const proof of proveEach(course, root, { cache: cacheIn<Proof>(this.#cache, 'proofs') })) {
        mistakes.push(...proof.mistakes);
        warnings.push(...proof.warnings);
      }
      // A preview also shows a lab that fails its proof, so that its author can see why.
      const site = new SiteBuilder({ ...editions, recordings: recorder.of(course) }, await loadToolkit());
      const lessons = embeddableIn(course).map(({ id }) => id);
      return { lessons, files: await frameFiles(site, lessons), mistakes, warnings };
    } catch (error) {
      if (!(error instanceof CourseError)) throw error;
      return { lessons: [], files: new Map(), mistakes: [...mistakes, ...error.mistakes], warnings };
    }
  }
}

/** The frames, scripts and recordings of some lessons, by their paths below `embedFolder`. */
async function frameFiles(site: SiteBuilder, lessons: readonly string[]): Promise<Map<string, Buffer>> {
  const files = new Map<string, Buffer>();
  for (const path of (await site.files()).filter((each) => each.startsWith(`${embedFolder}/`))) {
    const file = path.slice(embedFolder.length + 1);
    if (lessons.includes(lessonOf(file) ?? '')) files.set(file, Buffer.from((await site.read(path))!));
  }
  return files;
}

/** One file of each lab by its ID, since any of them stands for its translations too. */
function mainFiles(files: readonly string[], mistakes: Mistakes): Map<string, string> {
  const labs = new Map<string, string>();
  const languages = new Map<string, string>();
  for (const file of files) {
    const { id, language } = readLabName(basename(file))!;
    const main = labs.get(id) ?? file;
    const other = dirname(main) === dirname(file) ? languages.get(`${id}.${language}`) : main;
    if (other !== undefined)
      mistakes.add(sameName(file, other, id, ` A translation goes beside its original, as ${id}.ko.lab.md.`));
    for (const mistake of misplaced(file)) mistakes.add(mistake);
    labs.set(id, main);
    languages.set(`${id}.${language}`, file);
  }
  return labs;
}

const sameName = (file: string, other: string, id: string, advice = ''): Mistake => ({
  file: relative('', file),
  line: 1,
  message: `The name "${id}" is already taken by ${relative('', other) || 'the course'}. Rename one of the two.${advice}`,
});

const unlisted = (root: string, id: string): Mistake => ({
  file: relative('', join(root, 'course.yaml')),
  line: 1,
  message: `The lesson "${id}" is left out, because this file doesn't list it.`,
});
