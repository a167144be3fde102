import type { KeyValueStore } from '../../../client/storage/backend.ts';
import {
  parseHistory,
  reviewPrefix,
  type Attempt,
  type Day,
  type History,
} from '../../../client/storage/review-history.ts';
import { withAttempt } from './schedule.ts';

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
