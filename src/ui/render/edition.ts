import { isOffered, offers, type Feature } from '../../course/features.ts';
import type { Course } from '../../course/index.ts';
import { isGuideWithoutGoals } from '../../lessons/model/validate.ts';
import type { Challenge } from '../../lessons/model/challenge.ts';
import { hiddenControls, type Control } from '../../lessons/model/controls.ts';
import { nodesOf, type LessonDocument } from '../../lessons/model/document.ts';
import { isOptional, roleOf, withRole } from '../../lessons/model/roles.ts';
import type { Lesson } from '../../lessons/model/schema.ts';
import { localeOf } from '../../i18n/text.ts';
import { usagesOf, type Usage } from '../lesson/recall/taught-commands.ts';
import { challengeWords } from '../words/sections/challenge.ts';
import { commonWords } from '../words/sections/common.ts';
import { searchWords } from '../words/sections/search.ts';
import { fill, type Locale } from '../words/index.ts';
import type { Translation } from '../words/current-translation.ts';
import { pagesOf } from './optional-pages.ts';

/** A course's translation of the interface into one of its languages. */
export interface OwnInterface {
  readonly translation: Translation;
  /** The script that hands it to a page's other scripts, and its path from the site's root. */
  readonly script: { readonly file: string; readonly content: string };
}

/** A course in one language, as its pages show it. */
export class Edition {
  /** The language of the lessons, and the first folder of their addresses. */
  readonly language: string;
  /** The language of the interface, which is also the key of this edition's words in every `Text`. */
  readonly locale: Locale;
  readonly ownInterface: OwnInterface | undefined;
  readonly title: string;
  readonly description: string;
  readonly parts: Course['parts'];
  readonly lab: Course['lab'];
  readonly lessons: readonly Lesson[];
  /** The lessons of its core route. Empty if it has none. */
  readonly core: readonly Lesson[];
  readonly guides: readonly Lesson[];
  readonly challenges: readonly Challenge[];
  /** The commands that the course teaches, in its order, without those of a primer. */
  readonly usages: readonly Usage[];
  /** The folders of the site's pages, such as `commands` or `guide/diagnosis`. */
  readonly pages: ReadonlySet<string>;
  readonly #course: Course;
  readonly #usagesByLesson: ReadonlyMap<string, readonly Usage[]>;

  constructor(course: Course, language: string, ownInterface?: OwnInterface) {
    this.#course = course;
    this.ownInterface = ownInterface;
    this.language = language;
    this.locale = localeOf(language);
    this.title = course.title[this.locale];
    this.description = course.description[this.locale];
    this.parts = course.parts;
    this.lab = course.lab;
    this.lessons = course.lessons;
    this.core = course.lessons.filter(({ id }) => course.core?.includes(id));
    this.guides = course.guides;
    this.challenges = course.challenges;
    this.pages = new Set(pagesOf(course));
    this.#usagesByLesson = new Map(this.lessons.map(({ id }) => [id, usagesOf(course.documents.get(id)!)]));
    // Many learners skip a primer, so its commands don't count as known.
    this.usages = this.lessons.filter(({ primer }) => !primer).flatMap((lesson) => this.usagesOf(lesson));
  }

  /** The lessons that it takes to finish the course, without its projects. */
  get required(): Lesson[] {
    return withRole(this.lessons, 'lesson').filter((lesson) => !isOptional(lesson, this.parts));
  }

  /** For the `lang` attribute of the interface's parts; undefined where that is the page's language anyway. */
  get interfaceLanguage(): Locale | undefined {
    return this.ownInterface || this.language.split('-')[0] === this.locale ? undefined : this.locale;
  }

  /** For the `dir` attribute of the lessons' text. */
  get direction(): 'rtl' | undefined {
    return /^(Arab|Hebr|Thaa)$/.test(new Intl.Locale(this.language).maximize().script ?? '') ? 'rtl' : undefined;
  }

  /** The address of a page in this language, from the site's root: `/en/nodes/` for `nodes/`. */
  href(path = ''): string {
    return `/${this.language}/${path}`;
  }

  hasPage(page: string): boolean {
    return this.pages.has(page);
  }

  /** Whether the site has a page, and its menus and buttons lead there. */
  linksTo(page: string): boolean {
    return this.hasPage(page) && isOffered(this.#course, page);
  }

  offers(feature: Feature): boolean {
    return offers(this.#course, feature);
  }

  /** @throws Error where there is no lesson or guide of that name */
  lesson(id: string): Lesson {
    const found = [...this.lessons, ...this.guides].find((lesson) => lesson.id === id);
    if (!found) throw new Error(`There is no lesson "${id}".`);
    return found;
  }

  /** Whether a lesson was written by the author of another course, and is not one of ours. */
  isOwn({ id }: Pick<Lesson, 'id'>): boolean {
    const published = this.#course.published.get(id);
    return published !== undefined && !('builtIn' in published);
  }

  /** The controls that a step hides. Where another course includes our lessons, they neither hide nor introduce any. */
  hiddenControls({ id }: Lesson, step: string): Control[] {
    const lessons = this.lessons.filter((lesson) => this.#course.isBuiltIn || this.isOwn(lesson));
    return hiddenControls(lessons, id, step);
  }

  documentOf({ id }: Lesson): LessonDocument {
    return this.#course.documents.get(id)![this.locale];
  }

  /** Whether it's a guide that only shows experiments, and so has no use for a lab. */
  isForReading(lesson: Lesson): boolean {
    const kinds = nodesOf(this.documentOf(lesson)).map(({ type }) => type);
    const needsLab = kinds.some((kind) => ['command', 'prediction'].includes(kind));
    return isGuideWithoutGoals(lesson) && kinds.includes('experiment') && !needsLab;
  }

  /** The commands that a lesson teaches. */
  usagesOf({ id }: Lesson): readonly Usage[] {
    return this.#usagesByLesson.get(id) ?? [];
  }

  /** Whether a step's text or tests say that one of its commands fails. */
  meansToFail({ id }: Lesson, step: string | undefined, line: string): boolean {
    return this.#course.intendedFailures.get(id)?.some((each) => each.step === step && each.line === line) ?? false;
  }

  /** The number that readers see: its position among the lessons or the projects, 0 for a primer, or a challenge's number. */
  numberOf(lesson: Lesson): number {
    if (lesson.kind) return lesson.number;
    return lesson.primer ? 0 : withRole(this.lessons, roleOf(lesson)).findIndex(({ id }) => id === lesson.id) + 1;
  }

  /** That number where lessons and projects share a list: `7` or `P2`. */
  shortLabelOf(lesson: Lesson): string {
    const n = this.numberOf(lesson);
    return lesson.project ? fill(searchWords[this.locale].projectShort, { n }) : String(n);
  }

  /** A lesson's title with its number; guides have none. */
  titleOf(lesson: Lesson): string {
    const title = lesson.title[this.locale];
    if (lesson.kind === 'guide') return title;
    // Part of a review task is to recognize what it's about.
    if (lesson.kind === 'review') return this.labelOf(lesson);
    if (lesson.kind ?? lesson.project) return `${this.labelOf(lesson)} · ${title}`;
    return fill(commonWords[this.locale].lessonTitle, { n: this.numberOf(lesson), title });
  }

  /** What a lesson is called beside the title of one of its steps: `Lesson 7`. */
  labelOf(lesson: Lesson): string {
    if (lesson.kind === 'guide') return lesson.title[this.locale];
    if (lesson.kind === 'review') return searchWords[this.locale].review;
    const label =
      lesson.kind === 'challenge'
        ? challengeWords[this.locale].number
        : searchWords[this.locale][lesson.project ? 'project' : 'lesson'];
    return fill(label, { n: this.numberOf(lesson) });
  }
}
