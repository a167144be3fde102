import type { ReplayResult } from '../../model/marks/assignments.ts';
import { rowsOf, statement, type Database } from '../database.ts';

/** The columns of a submission that grading needs. */
export interface GradingJob {
  readonly item: string;
  readonly part: string;
  readonly body: string;
}

type StoredJob = GradingJob & { readonly id: string; readonly class: string | null };

const failed = JSON.stringify({ verdict: 'failed', solved: [] } satisfies ReplayResult);
/** Milliseconds between two tries at the submissions whose replay has failed. */
const retryEvery = 3_600_000;

/**
 * Grades each submission once, and stores the result, so that no later release can change it. That is also why work
 * that hasn't been assigned is graded, although last. The database is the queue, so a killed server loses nothing.
 */
export class GradingQueue {
  readonly #database: Database;
  readonly #grade: (job: GradingJob) => Promise<ReplayResult>;
  readonly #now: () => number;
  #running: Promise<void> | undefined;
  #retryAt = -Infinity;

  constructor(database: Database, grade: (job: GradingJob) => Promise<ReplayResult>, now = Date.now) {
    this.#database = database;
    this.#grade = grade;
    this.#now = now;
  }

  /** Grades everything that is waiting. Rejects if the database fails. */
  drain(): Promise<void> {
    return (this.#running ??= this.#gradeAll().finally(() => (this.#running = undefined)));
  }

  async #gradeAll(): Promise<void> {
    const database = this.#database;
    // A failure says nothing about the work: the server may have been busy or short of memory, or had another course.
    if (this.#now() >= this.#retryAt) {
      await database.write([statement('UPDATE submissions SET result = NULL WHERE result = $1', failed)]);
      this.#retryAt = this.#now() + retryEvery;
    }
    for (let job = await this.#next(); job; job = await this.#next()) {
      const result = await this.#grade(job).catch(() => undefined);
      const text = !result || result.verdict === 'failed' ? failed : JSON.stringify(result);
      // Another server of the same database may have been faster.
      await database.write(
        [statement('UPDATE submissions SET result = $2 WHERE id = $1 AND result IS NULL', job.id, text)],
        job.class === null ? [] : [rowsOf(job.class)],
      );
    }
  }

  /** Shifts come first, because a teacher may be watching an exam. */
  async #next(): Promise<StoredJob | undefined> {
    const [job] = await this.#database.read<StoredJob>(
      `SELECT id, item, part, body, (SELECT class FROM learners WHERE learners.id = submissions.learner) AS class
      FROM submissions WHERE id = (
        SELECT waiting.id FROM submissions AS waiting WHERE result IS NULL
        ORDER BY item NOT LIKE 'shift/%', NOT EXISTS (
          SELECT 1 FROM learners JOIN assignments ON assignments.class = learners.class
          WHERE learners.id = waiting.learner AND assignments.item = waiting.item), received
        LIMIT 1)`,
    );
    return job;
  }
}
