import { signal } from '@preact/signals-core';
import {
  newProgress,
  parseProgress,
  progressToStore,
  serialize,
  storedProgress,
  type Progress,
} from '../../lessons/model/progress.ts';
import type { Lesson } from '../../lessons/model/schema.ts';
import { problemOf, type KeyValueStore, type StorageProblem } from './backend.ts';

export const progressPrefix = 'swarmbox:progress:';

/** The key of a lesson's progress. */
export const progressKey = (lesson: string): string => progressPrefix + lesson;

/** The key of the files that passed a project. */
export const filesKey = (project: string): string => `swarmbox:project:${project}`;

export const isFilesKey = (key: string): boolean => key.startsWith(filesKey(''));

/** The key of the lesson that the learner worked on last. */
export const lastLessonKey = 'swarmbox:last-lesson';

/** Stores the learner's progress in lessons. */
export class ProgressStore {
  /** Why the latest progress is not stored; undefined if it is. */
  readonly problem = signal<StorageProblem | undefined>(undefined);
  readonly #values: KeyValueStore;
  /** Each lesson's progress as this page last read or stored it. */
  readonly #seen = new Map<string, Progress>();

  constructor(values: KeyValueStore) {
    this.#values = values;
  }

  read(lesson: Lesson): Progress {
    try {
      const progress = parseProgress(this.#values.get(progressKey(lesson.id)), lesson);
      this.#seen.set(lesson.id, progress);
      return progress;
    } catch (error) {
      this.problem.value = problemOf(error);
      return newProgress(lesson.id);
    }
  }

  /**
   * Stores progress. Whatever another tab or another version of the lesson has achieved is kept.
   *
   * @param isInCourse whether the course continues from this lesson, which it does not from a challenge or a guide
   */
  write(progress: Progress, isInCourse: boolean): void {
    const key = progressKey(progress.lesson);
    try {
      const stored = storedProgress(this.#values.get(key), progress.lesson);
      const seen = this.#seen.get(progress.lesson) ?? newProgress(progress.lesson);
      this.#values.set(key, serialize(progressToStore(progress, stored, seen)));
      this.#seen.set(progress.lesson, progress);
      if (isInCourse) {
        this.#values.set(lastLessonKey, progress.lesson);
        // LookBack.astro reads this at the beginning of a lesson.
        this.#values.set('swarmbox:last-day', new Date().toDateString());
      }
      this.problem.value = undefined;
    } catch (error) {
      this.problem.value = problemOf(error);
    }
  }
}
