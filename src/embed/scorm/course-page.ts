import type { Scorm } from './api.ts';
import { prefixOf } from './backup.ts';
import { CourseRecord, type CourseLesson } from './course-record.ts';

/* What the page of a lesson does in a package whose lessons are one activity: all its pages share one session. */

export interface PackagedCourse {
  /** The IDs of all lessons, in the order of the page's list. */
  readonly lessons: readonly string[];
  readonly lesson: CourseLesson;
}

/** The query with which the package's start page opens the first lesson. */
export const launchQuery = 'launch';

export class CoursePage {
  readonly record: CourseRecord;
  /** Whether the learner is on their way to another lesson, so that the session must stay open. */
  isMoving = false;
  readonly #api: Scorm;
  readonly #course: PackagedCourse;
  readonly #links = [...document.querySelectorAll<HTMLAnchorElement>('nav li a')];

  constructor(api: Scorm, course: PackagedCourse) {
    const since = Number(new URLSearchParams(location.search).get('since')) || Date.now();
    this.#api = api;
    this.#course = course;
    this.record = new CourseRecord(api, course.lessons, course.lesson, since);
    for (const link of document.querySelectorAll<HTMLAnchorElement>('nav a')) {
      link.search = `since=${since}`;
      link.addEventListener('click', ({ ctrlKey, metaKey, shiftKey }) => {
        this.isMoving = !ctrlKey && !metaKey && !shiftKey;
      });
    }
  }

  /** At a launch, goes to the lesson that the learner had open last. Returns whether that's another page. */
  resume(): boolean {
    if (!new URLSearchParams(location.search).has(launchQuery)) return false;
    try {
      this.#api.LMSInitialize('');
      const last = this.#api.LMSGetValue('cmi.core.lesson_location');
      const link = last === this.#course.lesson.id ? undefined : this.#links[this.#course.lessons.indexOf(last)];
      if (link) location.replace(link.href);
      return link !== undefined;
    } catch {
      // The page says so when it can't open the session either.
      return false;
    }
  }

  /** Shows the scores in the list of lessons, and keeps them in step with the learner's other windows. */
  follow(learner: string): void {
    const windows = new BroadcastChannel(prefixOf({ learner, path: new URL('.', location.href).pathname }));
    windows.addEventListener('message', ({ data }: MessageEvent<string>) => {
      this.record.adopt(data);
      this.#showScores();
    });
    this.record.onChange = (text) => {
      windows.postMessage(text);
      this.#showScores();
    };
    this.#showScores();
  }

  #showScores(): void {
    for (const [i, id] of this.#course.lessons.entries()) {
      const score = this.record.scoreOf(id);
      this.#links[i]!.nextElementSibling!.textContent = score ? `${score}%` : '';
    }
  }
}
