import type { SavedLab } from '../../client/storage/saved-lab.ts';
import type { Course } from '../../course/index.ts';
import type { View } from '../../lab/index.ts';
import type { CombinationRun, ExperimentSpec } from '../../lessons/experiments/types.ts';
import type { StepOutputs } from '../../lessons/run/outputs.ts';
import type { ShownLine } from '../../lessons/run/shown.ts';
import { localeOf } from '../../i18n/text.ts';
import type { RecordedStep } from '../lab/recorded-steps.ts';
import type { Locale } from '../words/index.ts';
import { Edition, type OwnInterface } from './edition.ts';
import type { Manual } from './manual.ts';
import type { PageLab } from './page-lab.ts';

/** What pages show of labs. The renderer has no emulator, so it asks for these. All languages share them. */
export interface LabRecordings {
  /** A lesson's outputs, by the ID of the step. */
  outputsOf(lesson: string): Promise<ReadonlyMap<string, StepOutputs>>;
  /** The cluster at the beginning of each step. */
  clustersOf(lesson: string): Promise<ReadonlyMap<string, View>>;
  /** The same with what else each step's diagram needs. */
  stepsOf(lesson: string): Promise<ReadonlyMap<string, RecordedStep>>;
  /** An experiment's runs, in the order of its combinations, and a short name that changes with them. */
  runsOf(spec: ExperimentSpec): Promise<{ readonly runs: readonly CombinationRun[]; readonly revision: string }>;
  /** The cluster of a lab without a lesson, after its set-up. */
  clusterOf(lab: Pick<PageLab, 'header' | 'setup'>): Promise<View>;
  /** The diagram of a lab that starts from a script, at the script's end. */
  startOf(start: SavedLab): Promise<RecordedStep>;
}

/** Everything from which a site is rendered. */
export interface SiteSource {
  /** The course in Korean and English. */
  readonly course: Course;
  /** The course in each of its other languages. */
  readonly translations: ReadonlyMap<string, Course>;
  /** The course's translations of the interface, by language. */
  readonly interfaces?: ReadonlyMap<string, OwnInterface>;
  readonly recordings: LabRecordings;
  /** The release of Swarmbox that renders the site, for the footer. */
  readonly version?: string;
  /** A hash of the lessons' data, so that a page never gets an older copy from the browser's cache. */
  readonly lessonsVersion?: string;
  /** A hash of the lessons and the scripts, so that a page never draws a step that another release has recorded. */
  readonly recordedVersion?: string;
  /** The web page of Swarmbox's repository, for the footer. */
  readonly repository?: string | undefined;
  /** Only our own site has it. */
  readonly manual?: Manual;
  /** Files to download, by their paths from the site's root. Only our own site has any. */
  readonly downloads?: ReadonlyMap<string, Uint8Array>;
  /** The site's public address, ending in a slash. Only metadata for other sites needs it. */
  readonly address?: URL | undefined;
  /** In an author's preview: a name that changes with a lesson's lab, so that an outdated lab is not restored. */
  readonly revisionOf?: ((lesson: string) => string) | undefined;
}

/** The site that is being rendered: our own, or that of somebody else's course. Pages find it in `Astro.locals`. */
export class Site {
  readonly source: SiteSource;
  readonly languages: readonly string[];
  readonly isBuiltIn: boolean;
  readonly #editions = new Map<string, Edition>();

  constructor(source: SiteSource) {
    this.source = source;
    this.languages = source.course.languages;
    this.isBuiltIn = source.course.isBuiltIn;
  }

  /** The file of the author's logo; undefined where the site shows ours. */
  get logo(): string | undefined {
    const { logo } = this.source.course;
    return logo && `/logo${logo.extension}`;
  }

  /** What goes before the names under which the browser stores work, so that courses on one origin keep theirs apart. */
  get storagePrefix(): string | undefined {
    return this.isBuiltIn ? undefined : `course:${this.source.course.id}:`;
  }

  edition(language: string): Edition {
    const { course, translations, interfaces } = this.source;
    const edition =
      this.#editions.get(language) ??
      new Edition(translations.get(language) ?? course, language, interfaces?.get(language));
    this.#editions.set(language, edition);
    return edition;
  }

  /** The language that best suits readers of an interface language. */
  languageFor(locale: Locale): string {
    const { languages } = this;
    return (
      [locale, ...languages].find((each) => languages.includes(each) && localeOf(each) === locale) ?? languages[0]!
    );
  }

  /** The address of a lesson's data, or without an ID that of their folder. */
  lessonData(language: string, id?: string): string {
    const { lessonsVersion } = this.source;
    return `/lessons/${language}/${id === undefined ? '' : `${id}.json`}${lessonsVersion ? `?v=${lessonsVersion}` : ''}`;
  }

  /** The folder with a file for each of a lesson's recorded steps, or of the playground's recorded starts. */
  recordedFolder(lesson: string): string {
    return `/recorded/${this.source.recordedVersion ?? 'latest'}/${lesson}/`;
  }

  /** One of the outputs that a step shows. */
  async output(lesson: string, step: string, name: string): Promise<readonly ShownLine[]> {
    const lines = (await this.source.recordings.outputsOf(lesson)).get(step)?.get(name);
    if (!lines) throw new Error(`${lesson}/${step} has no output "${name}".`);
    return lines;
  }

  /** The whole address of a path; undefined where the site's address is unknown. */
  absolute(path: string): string | undefined {
    const { address } = this.source;
    return address && new URL(path.slice(1), address).href;
  }
}
