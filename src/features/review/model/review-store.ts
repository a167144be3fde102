import type { KeyValueStore } from '../../../client/storage/backend.ts';
import {
  parseHistory,
  reviewPrefix,
  type Attempt,
  type Day,
  type History,
} from '../../../client/storage/review-history.ts';
import { withAttempt } from './schedule.ts';
import { SafeStore } from '../../../ui/storage/safe-store.ts';

/** Stores the history of each lesson's review task. Every change reads first, so that it keeps the work of other tabs. */
export class ReviewStore {
  readonly #store: SafeStore;

  constructor(values: KeyValueStore) {
    this.#store = new SafeStore(values);
  }

  /** Empty if storage is blocked. */
  read(lesson: string): History {
    return parseHistory(this.#store.readText(reviewPrefix + lesson));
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
    return this.#store.writeJson(reviewPrefix + lesson, history);
  }
}
