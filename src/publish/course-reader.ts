import { resolve } from 'node:path';
import { folderAt } from '../course/files/lab-file-folder.ts';
import { contentFolder, CourseError, CourseFolder, loadCourse, type Course } from '../course/index.ts';
import { Mistakes, warningLine, type Mistake } from '../course/mistakes.ts';
import type { CourseOptions } from '../course/read/outline.ts';
import { isRelevant } from '../course/read/relevant-mistakes.ts';
import { languages as interfaceLanguages } from '../i18n/text.ts';
import { manualPages } from './manual/manual-files.ts';
import { planPages } from '../site/render/built-in-pages.ts';
import { brokenReferences, withoutDeadLinks } from '../ui/render/references.ts';
import type { SiteSource } from '../ui/render/site.ts';
import { readInterfaces } from './interface/read.ts';

/** A course in all of its languages. */
export type Editions = Pick<SiteSource, 'course' | 'translations' | 'interfaces'>;

const ourFolder = ({ only, cache }: CourseOptions): CourseFolder =>
  (only ?? cache) ? new CourseFolder(contentFolder.root, { ...contentFolder.options, only, cache }) : contentFolder;

const warningsIn = ({ warnings }: Course): Mistake[] => [...warnings.values()].flat();

/** Reads a course's folder for its site. Reading it again parses only the lessons that have changed. */
export class CourseReader {
  readonly root: string;
  readonly #main: CourseFolder;
  readonly #others = new Map<string, CourseFolder>();

  constructor(root: string, options: Pick<CourseOptions, 'withoutDrafts' | 'only' | 'isForClass' | 'cache'> = {}) {
    this.root = root;
    this.#main = resolve(root) === contentFolder.root ? ourFolder(options) : new CourseFolder(root, options);
  }

  /**
   * The lessons' folders that `course.yaml` doesn't list.
   * @throws CourseError
   */
  drafts(): readonly string[] {
    return this.#main.outline().drafts;
  }

  /**
   * The warnings are about translations, of the interface and of lessons. The course has those about its own texts.
   * @throws CourseError with the mistakes of all languages
   */
  async read(): Promise<Editions & { readonly warnings: readonly Mistake[] }> {
    const { languages, included, lessons, guides, challenges } = this.#main.outline();
    // Links to lessons that are left out for their own mistakes aren't dead.
    const listed = [...lessons, ...guides.map((id) => `guide/${id}`), ...challenges.map((id) => `challenges/${id}`)];
    const builtIn = included.size > 0 ? (await import('../course/built-in.ts')).course : undefined;
    const matters = isRelevant(this.root, this.#main.options.only);
    const mistakes = new Mistakes(matters);
    const load = async (folder: CourseFolder): Promise<Course | undefined> => {
      try {
        const course = await loadCourse(folder, builtIn);
        const morePages = [...listed, ...(course.isBuiltIn ? [...planPages, ...manualPages()] : [])];
        for (const mistake of brokenReferences(course, morePages)) mistakes.add(mistake);
        return withoutDeadLinks(course);
      } catch (error) {
        if (!(error instanceof CourseError)) throw error;
        for (const mistake of error.mistakes) mistakes.add(mistake);
        return undefined;
      }
    };
    const course = await load(this.#main);
    const translations = new Map<string, Course>();
    for (const language of languages.filter((each) => !interfaceLanguages.some((known) => known === each)))
      translations.set(language, (await load(this.#folderFor(language)))!);
    const { interfaces, warnings } = readInterfaces(folderAt(this.root), languages, mistakes);
    mistakes.throwIfAny();
    const known = new Set(warningsIn(course!).map(warningLine));
    const translated = new Mistakes((warning) => !known.has(warningLine(warning)) && matters(warning));
    for (const warning of [...translations.values()].flatMap(warningsIn)) translated.add(warning);
    return { course: course!, translations, interfaces, warnings: [...warnings, ...translated.all] };
  }

  #folderFor(edition: string): CourseFolder {
    const folder = this.#others.get(edition) ?? new CourseFolder(this.root, { ...this.#main.options, edition });
    this.#others.set(edition, folder);
    return folder;
  }
}
