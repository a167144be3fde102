import { parseHistory, withAttempt, type Attempt, type Day, type History } from '../review-schedule.ts';
import type { KeyValueStore } from './backend.ts';

/** A lesson's ID follows it. The value is the `History` of the lesson's review task, as JSON. */
export const reviewPrefix = 'swarmbox:review:';

/** Stores the history of each lesson's review task. Every change reads first, so that it keeps the work of other tabs. */
export class ReviewStore {
  readonly #values: Pick<KeyValueStore, 'get' | 'set'>;

  constructor(values: Pick<KeyValueStore, 'get' | 'set'>) {
    this.#values = values;
  }

  /** Empty if storage is blocked. */
  read(lesson: string): History {
    try {
      return parseHistory(this.#values.get(reviewPrefix + lesson));
    } catch {
      return { days: {} };
    }
  }

  /** Records work on a review task. Returns false if storage is blocked or full. */
  recordReview(lesson: string, day: Day, attempt: Attempt): boolean {
    return this.#write(lesson, withAttempt(this.read(lesson), day, attempt));
  }

  /** Records that the task was solved in its lesson. Returns false if storage is blocked or full. */
  recordLearned(lesson: string, day: Day, hints: number): boolean {
    return this.#write(lesson, { learned: day, ...withAttempt(this.read(lesson), day, { hints, solved: true }) });
  }

  #write(lesson: string, history: History): boolean {
    try {
      this.#values.set(reviewPrefix + lesson, JSON.stringify(history));
      return true;
    } catch {
      return false;
    }
  }
}
