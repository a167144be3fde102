import type { ReplayResult } from '../../model/marks/assignments.ts';
import { rowsOf, statement, type Database } from '../database.ts';

/** The columns of a submission that grading needs. */
export interface GradingJob {
  readonly item: string;
  readonly part: string;
  readonly body: string;
}

type Grade = (job: GradingJob, signal: AbortSignal) => Promise<ReplayResult>;
type StoredJob = GradingJob & { readonly id: string; readonly class: string | null };

const failed = JSON.stringify({ verdict: 'failed', solved: [] } satisfies ReplayResult);
/** Milliseconds between two tries at the submissions whose replay has failed. */
const retryEvery = 3_600_000;
/** Milliseconds for which one submission may hold up the others. */
const patience = 10_000;
/**
 * The queue is sorted again for every submission, so that urgent work gets ahead. Sorting a long queue holds up the
 * server, so that waits until this share of it is graded.
 */
const sharePerSort = 1 / 200;

/**
 * Grades each submission once, and stores the result, so that no later release can change it. That is also why work
 * that hasn't been assigned is graded, although last. The database is the queue, so a killed server loses nothing.
 *
 * Two submissions are graded at once. One that turns out to be slow moves to a lane of its own, where it may take any time.
 */
export class GradingQueue {
  readonly #database: Database;
  readonly #grade: Grade;
  readonly #now: () => number;
  /** The IDs of the submissions that belong to the slow lane. */
  readonly #slow = new Set<string>();
  #quickLane: Promise<void> | undefined;
  #slowLane: Promise<void> | undefined;
  #retryAt = -Infinity;

  constructor(database: Database, grade: Grade, now = Date.now) {
    this.#database = database;
    this.#grade = grade;
    this.#now = now;
  }

  /** Grades everything that is waiting. Rejects if the database fails. */
  async drain(): Promise<void> {
    await (this.#quickLane ??= this.#gradeQuick().finally(() => (this.#quickLane = undefined)));
    if (this.#slow.size > 0) await this.#openSlowLane();
  }

  async #gradeQuick(): Promise<void> {
    // A failure says nothing about the work: the server may have been busy or short of memory, or had another course.
    if (this.#now() >= this.#retryAt) {
      await this.#database.write([statement('UPDATE submissions SET result = NULL WHERE result = $1', failed)]);
      this.#retryAt = this.#now() + retryEvery;
    }
    for await (const job of this.#jobs(false)) {
      const postponed = new AbortController();
      const grading = this.#gradeOne(job, postponed.signal);
      if (await endsWithin(grading, patience)) continue;
      this.#slow.add(job.id);
      if (this.#slowLane) postponed.abort();
      // If the database fails meanwhile, the next `drain` opens the lane again.
      this.#openSlowLane(grading).catch(() => undefined);
    }
  }

  /** @param begun a grading that is under way, and continues there if the lane is free */
  #openSlowLane(begun?: Promise<void>): Promise<void> {
    const gradeAll = async (): Promise<void> => {
      await begun;
      for await (const job of this.#jobs(true)) await this.#gradeOne(job);
    };
    return (this.#slowLane ??= gradeAll().finally(() => (this.#slowLane = undefined)));
  }

  async #gradeOne(job: StoredJob, signal = new AbortController().signal): Promise<void> {
    const result = await this.#grade(job, signal).catch(() => undefined);
    if (signal.aborted) return;
    const text = !result || result.verdict === 'failed' ? failed : JSON.stringify(result);
    // Another server of the same database may have been faster.
    await this.#database.write(
      [statement('UPDATE submissions SET result = $2 WHERE id = $1 AND result IS NULL', job.id, text)],
      job.class === null ? [] : [rowsOf(job.class)],
    );
  }

  /** The submissions of a lane, until it has none. Another server may take some of them meanwhile. */
  async *#jobs(isSlow: boolean): AsyncGenerator<StoredJob> {
    for (let ids = await this.#waiting(isSlow); ids.length > 0; ids = await this.#waiting(isSlow))
      for (const id of ids.slice(0, Math.ceil(ids.length * sharePerSort)))
        yield* await this.#database.read<StoredJob>(
          `SELECT id, item, part, body, (SELECT class FROM learners WHERE learners.id = submissions.learner) AS class
          FROM submissions WHERE id = $1 AND result IS NULL`,
          id,
        );
  }

  /** The IDs that wait in a lane. Shifts come first, because a teacher may be watching an exam. */
  async #waiting(isSlow: boolean): Promise<string[]> {
    const slow = [...this.#slow];
    const waiting = await this.#database.read<{ id: string }>(
      `SELECT id FROM submissions AS waiting WHERE result IS NULL
      ORDER BY item NOT LIKE 'shift/%', NOT EXISTS (
        SELECT 1 FROM learners JOIN assignments ON assignments.class = learners.class
        WHERE learners.id = waiting.learner AND assignments.item = waiting.item), received`,
    );
    const ids = new Set(waiting.map(({ id }) => id));
    for (const id of slow) if (!ids.has(id)) this.#slow.delete(id);
    return [...ids].filter((id) => this.#slow.has(id) === isSlow);
  }
}

async function endsWithin(work: Promise<void>, milliseconds: number): Promise<boolean> {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const late = new Promise<false>((resolve) => (timer = setTimeout(resolve, milliseconds, false)));
  return Promise.race([work.then(() => true), late]).finally(() => clearTimeout(timer));
}
