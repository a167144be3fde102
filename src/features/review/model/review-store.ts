import type { KeyValueStore } from '../../../client/storage/backend.ts';
import {
  parseHistory,
  reviewPrefix,
  type Attempt,
  type Day,
  type History,
} from '../../../client/storage/review-history.ts';
import { webStorage } from '../../../client/storage/web-storage.ts';
import { withAttempt } from './schedule.ts';
import { storagePrefix } from '../../../ui/storage/course-storage.ts';
import { SafeStore } from '../../../ui/storage/safe-store.ts';

/** Stores the history of each lesson's review task, and of each missed question. Every change reads first, so that it keeps the work of other tabs. */
export class ReviewStore {
  readonly #store: SafeStore;

  constructor(values: KeyValueStore) {
    this.#store = new SafeStore(values);
  }

  /** Empty if storage is blocked. */
  read(task: string): History {
    return parseHistory(this.#store.readText(reviewPrefix + task));
  }

  /** Records work on a review task. Returns false if storage is blocked or full. */
  recordReview(lesson: string, day: Day, attempt: Attempt): boolean {
    return this.#write(lesson, withAttempt(this.read(lesson), day, attempt));
  }

  /** Records that the task was solved in its lesson. Returns false if storage is blocked or full. */
  recordLearned(lesson: string, day: Day, attempt: Omit<Attempt, 'solved'>): boolean {
    return this.#write(lesson, { learned: day, ...withAttempt(this.read(lesson), day, { ...attempt, solved: true }) });
  }

  /** Records the day on which a question was missed in its lesson, unless that is known already. */
  recordMiss(question: string, day: Day): void {
    const history = this.read(question);
    if (history.learned === undefined) this.#write(question, { ...history, learned: day });
  }

  /** Records a day's first answer to a question. Returns false if storage is blocked or full. */
  recordAnswer(question: string, day: Day, isRight: boolean): boolean {
    return day in this.read(question).days || this.recordReview(question, day, { hints: 0, solved: isRight });
  }

  #write(task: string, history: History): boolean {
    return this.#store.writeJson(reviewPrefix + task, history);
  }
}

/** The histories in this browser. */
export const browserReviews = (): ReviewStore => new ReviewStore(webStorage(() => localStorage, storagePrefix()));
