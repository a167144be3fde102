import { hashedKey } from '../../client/storage/hashed-key.ts';
import type { Scorm } from './api.ts';
import { readProgress, storageLimit, timespan, writeProgress } from './progress.ts';

/*
 * A package of several lessons is one activity, because an LMS has no sound default for combining the scores of several:
 * Moodle takes the highest. This gives each lesson a record of its own inside that activity's `cmi.suspend_data`:
 *
 *   c1 LESSON:SCORE:STATUS:PLACE:PROGRESS …
 *
 * PROGRESS is that of progress.ts with commas for its spaces. To fit, lessons and steps are named by short hashes.
 */

export interface CourseLesson {
  readonly id: string;
  /** The IDs of the steps of all its revisions, and their former IDs. */
  readonly steps: readonly string[];
}

interface Entry {
  readonly score: number;
  readonly isComplete: boolean;
  readonly place: string;
  readonly progress: string;
}

const format = 'c1';
const names = {
  status: 'cmi.core.lesson_status',
  score: 'cmi.core.score.raw',
  place: 'cmi.core.lesson_location',
  progress: 'cmi.suspend_data',
} as const;

const shortName = (id: string): string =>
  (parseInt(hashedKey('', [id]).slice(0, 8), 16) % 36 ** 4).toString(36).padStart(4, '0');

function entriesIn(text: string): Map<string, Entry> {
  const [version, ...words] = text.trim().split(/\s+/);
  return new Map(
    (version === format ? words : []).map((word) => {
      const [lesson = '', score, status, place = '', progress = ''] = word.split(':');
      return [lesson, { score: Number(score) || 0, isComplete: status === 'c', place, progress }];
    }),
  );
}

const textOf = (entries: ReadonlyMap<string, Entry>): string =>
  [
    format,
    ...[...entries].map(([lesson, { score, isComplete, place, progress }]) =>
      [lesson, score, isComplete ? 'c' : '', place, progress].join(':'),
    ),
  ].join(' ');

/** Whether one activity can record these lessons, however they're solved. */
export function fitsOneActivity(lessons: readonly CourseLesson[]): boolean {
  const isDistinct = (ids: readonly string[]): boolean => new Set(ids.map(shortName)).size === new Set(ids).size;
  const longest = lessons.map(({ id, steps }) => {
    const progress = writeProgress({ solved: steps.map(shortName), shown: steps.map(shortName), began: 99 });
    return [shortName(id), { score: 100, isComplete: true, place: shortName(id), progress }] as const;
  });
  const areDistinct = isDistinct(lessons.map(({ id }) => id)) && lessons.every(({ steps }) => isDistinct(steps));
  return areDistinct && textOf(new Map(longest)).length <= storageLimit;
}

/** The API as one lesson of a course sees it. The LMS gets the average of all lessons' scores. */
export class CourseRecord implements Scorm {
  readonly #api: Scorm;
  readonly #lessons: readonly string[];
  readonly #lesson: CourseLesson;
  readonly #since: number;
  #known: Map<string, Entry> | undefined;
  /** Called with this lesson's record whenever it changes, for `adopt` in other windows. */
  onChange: ((text: string) => void) | undefined;

  /** @param since when the LMS launched the activity, in milliseconds since the Unix epoch */
  constructor(api: Scorm, lessons: readonly string[], lesson: CourseLesson, since: number) {
    this.#api = api;
    this.#lessons = lessons;
    this.#lesson = lesson;
    this.#since = since;
  }

  get confirmsCommits(): boolean {
    return this.#api.confirmsCommits ?? false;
  }

  get signInAddress(): string | undefined {
    return this.#api.signInAddress;
  }

  /** Undefined if the lesson was never opened. */
  scoreOf(lesson: string): number | undefined {
    return this.#entries.get(shortName(lesson))?.score;
  }

  /** Takes over another window's record of its lesson, so that saving here doesn't undo it. */
  adopt(text: string): void {
    for (const [lesson, entry] of entriesIn(text))
      if (lesson !== shortName(this.#lesson.id)) this.#entries.set(lesson, entry);
  }

  /** The server's entries replace this page's, unless another window has a better one that it couldn't save. */
  readonly reload = (): boolean => {
    const entries = this.#entries;
    if (!this.#api.reload?.()) return false;
    const own = shortName(this.#lesson.id);
    for (const [lesson, entry] of entriesIn(this.#api.LMSGetValue(names.progress)))
      if (lesson === own || entry.score >= (entries.get(lesson)?.score ?? 0)) entries.set(lesson, entry);
    return true;
  };

  readonly LMSInitialize = (): string => this.#api.LMSInitialize('');
  readonly LMSCommit = (): string => this.#api.LMSCommit('');
  readonly LMSFinish = (): string => this.#api.LMSFinish('');

  readonly LMSGetValue = (name: string): string => {
    const real = this.#api.LMSGetValue(name);
    if (!Object.values<string>(names).includes(name)) return real;
    // An empty status says that the session isn't open.
    if (name === names.status && !real) return '';
    const entry = this.#entries.get(shortName(this.#lesson.id));
    if (name === names.status) return entry ? (entry.isComplete ? 'completed' : 'incomplete') : 'not attempted';
    if (!entry) return '';
    if (name === names.score) return String(entry.score);
    const steps = new Map(this.#lesson.steps.map((step) => [shortName(step), step]));
    if (name === names.place) return steps.get(entry.place) ?? '';
    return renamed(entry.progress.replaceAll(',', ' '), steps);
  };

  readonly LMSSetValue = (name: string, value: string): string => {
    if (name === 'cmi.core.session_time') return this.#api.LMSSetValue(name, timespan(Date.now() - this.#since));
    if (!Object.values<string>(names).includes(name)) return this.#api.LMSSetValue(name, value);
    const key = shortName(this.#lesson.id);
    const steps = new Map(this.#lesson.steps.map((step) => [step, shortName(step)]));
    const entry = {
      ...(this.#entries.get(key) ?? { score: 0, isComplete: false, place: '', progress: '' }),
      ...(name === names.status && { isComplete: value === 'completed' }),
      ...(name === names.score && { score: Number(value) }),
      ...(name === names.place && { place: shortName(value) }),
      ...(name === names.progress && { progress: renamed(value, steps).replaceAll(' ', ',') }),
    };
    this.#entries.set(key, entry);
    this.onChange?.(textOf(new Map([[key, entry]])));
    const answers = Object.entries(this.#courseValues()).map(([each, text]) => this.#api.LMSSetValue(each, text));
    return String(!answers.map(String).includes('false'));
  };

  /** They can only be read once the session is open. */
  get #entries(): Map<string, Entry> {
    return (this.#known ??= entriesIn(this.#api.LMSGetValue(names.progress)));
  }

  /** Neither the score nor the status ever goes down, even if lessons are added to the course. */
  #courseValues(): Record<string, string> {
    const entries = this.#lessons.map((id) => this.#entries.get(shortName(id)));
    const score = Math.floor(entries.reduce((sum, entry) => sum + (entry?.score ?? 0), 0) / entries.length);
    const status = this.#api.LMSGetValue(names.status);
    const isComplete = status === 'completed' || entries.every((entry) => entry?.isComplete);
    const whole = textOf(this.#entries);
    return {
      // Steps matter more than projects' files.
      [names.progress]: whole.length <= storageLimit ? whole : whole.replace(/,~[\w-]+/g, ''),
      [names.place]: this.#lesson.id,
      ...(score > 0 && score >= Number(this.#api.LMSGetValue(names.score)) && { [names.score]: String(score) }),
      ...(status !== 'passed' && { [names.status]: isComplete ? 'completed' : 'incomplete' }),
    };
  }
}

/** A lesson's progress with other names for its steps. */
function renamed(text: string, steps: ReadonlyMap<string, string>): string {
  const { solved, shown, ...rest } = readProgress(text, [...steps.keys()]);
  const rename = (step: string): string => steps.get(step)!;
  return writeProgress({ ...rest, solved: solved.map(rename), shown: shown.map(rename) });
}
