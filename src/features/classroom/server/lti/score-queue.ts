import { z } from 'zod';
import type { DeliveryProblem } from '../../model/marks/assignments.ts';
import { condition, statement, type Database } from '../database.ts';
import { CallFailed } from './call.ts';
import { scopes } from './claims.ts';
import { allPlatforms, idOf, type Platform } from './platforms.ts';
import { queueScores, stampGap, type Score, type StoredScore } from './scores.ts';
import type { Services } from './services.ts';

type Job = StoredScore & { line_item: string; retry_at: number };

/** All in milliseconds. */
const times = {
  /** Between two readings of one class's marks. A class at work changes all the time. */
  reading: 3_000,
  /** For which a server keeps other servers away from a score that it's sending. It outlasts the requests' limits. */
  claim: 45_000,
  firstRetry: 5_000,
  longestRetry: 300_000,
  /** From a change to its sending, if nothing holds it up. */
  fresh: 15_000,
};

const row = 'WHERE class = $1 AND link = $2 AND subject = $3';
const ofPlatform = 'class IN (SELECT class FROM lti_courses WHERE platform = $1)';
/** A grade that the platform has kept waits for the teacher's word. */
const isDue = "stamp > delivered AND retry_at <= $2 AND coalesce(problem, '') <> 'kept'";
const results = z.array(
  z.object({ userId: z.coerce.string(), resultScore: z.number().nullish(), resultMaximum: z.number().nullish() }),
);

type Result = z.infer<typeof results>[number];
type Comparison = 'same' | 'different' | 'unknown';

function compare(result: Result | undefined, { scoreGiven, scoreMaximum }: Score): Comparison {
  const { resultScore, resultMaximum } = result ?? {};
  // A platform may list a new grade late, so its absence proves nothing.
  if (typeof resultScore !== 'number') return scoreGiven === undefined ? 'same' : 'unknown';
  if (scoreGiven === undefined) return 'different';
  const gap = Math.abs(resultScore / (resultMaximum ?? 1) - scoreGiven / scoreMaximum);
  // A platform may round to whole percentages.
  return gap <= 0.005 ? 'same' : 'different';
}

/** Moodle's line items end in a query, so the service's name goes before that. */
function below(lineItem: string, service: string): URL {
  const url = new URL(lineItem);
  url.pathname = `${url.pathname.replace(/\/$/, '')}/${service}`;
  return url;
}

/** Moodle answers 409, and Canvas 400 with an explanation. */
const isConflict = ({ status, message }: CallFailed): boolean =>
  status === 409 || message.includes('before last updated');

const isOutOfAttempts = (error: unknown): boolean =>
  error instanceof CallFailed && error.message.includes('allowed attempts');

function problemOf(error: CallFailed): DeliveryProblem {
  const { status = 503, message } = error;
  if (status >= 500 || status === 429) return 'unreachable';
  if (message.includes('invalid_scope')) return 'denied';
  return isConflict(error) ? 'kept' : 'refused';
}

/** Sends scores to the platforms' gradebooks. The database is the queue, so a killed server loses nothing. */
export class ScoreQueue {
  readonly #database: Database;
  readonly #services: Services;
  readonly #now: () => number;
  /** The classes whose marks may have changed; undefined if any may have. */
  #changed: Set<string> | undefined;
  #readAt = -Infinity;
  /** By platform, so that one which is down doesn't hold up the others. */
  readonly #sending = new Map<string, Promise<void>>();

  constructor(database: Database, services: Services, now: () => number) {
    this.#database = database;
    this.#services = services;
    this.#now = now;
    database.listen((changes) => {
      if (!changes) this.#changed = undefined;
      for (const { code } of changes ?? []) this.#changed?.add(code);
    });
  }

  /** Queues the marks that have changed, and sends what is due. Call it often. Rejects if the database fails. */
  async work(): Promise<void> {
    if (Math.abs(this.#now() - this.#readAt) >= times.reading) await this.#readMarks();
    const rounds = (await allPlatforms(this.#database)).map((platform) => {
      const id = idOf(platform);
      if (!this.#sending.has(id))
        this.#sending.set(
          id,
          this.#sendAll(platform).finally(() => this.#sending.delete(id)),
        );
      return this.#sending.get(id)!;
    });
    await Promise.all(rounds);
  }

  async #readMarks(): Promise<void> {
    const changed = this.#changed;
    [this.#changed, this.#readAt] = [new Set(), this.#now()];
    try {
      for (const { class: code } of await this.#database.read<{ class: string }>('SELECT class FROM lti_courses'))
        if ((changed?.has(code) ?? true) && (await queueScores(this.#database, code, this.#now())))
          this.#changed?.add(code);
    } catch (error) {
      this.#changed = undefined;
      throw error;
    }
  }

  async #sendAll(platform: Platform): Promise<void> {
    for (;;) {
      const [job] = await this.#database.read<Job>(
        `SELECT lti_scores.*, line_item FROM lti_scores JOIN lti_links USING (class, link)
        WHERE ${ofPlatform} AND ${isDue} AND line_item IS NOT NULL ORDER BY retry_at, stamp LIMIT 1`,
        idOf(platform),
        this.#now(),
      );
      if (!job) return;
      const claim = condition(
        `UPDATE lti_scores SET retry_at = $4 ${row} AND retry_at = $5 AND stamp = $6`,
        ...[job.class, job.link, job.subject, this.#now() + times.claim, job.retry_at, job.stamp],
      );
      if (await this.#database.write([claim])) await this.#send(platform, job);
    }
  }

  async #send(platform: Platform, job: Job): Promise<void> {
    const score = JSON.parse(job.body) as Score;
    // Canvas counts each score as an attempt unless it's told otherwise, so only the finished work is a submission.
    const isSubmission = !job.submitted && score.activityProgress === 'Completed' && score.submission !== undefined;
    try {
      await this.#post(platform, job, score, isSubmission).catch((error: unknown) => {
        if (!isSubmission || !isOutOfAttempts(error)) throw error;
        return this.#post(platform, job, score, false);
      });
      // Moodle accepts a score, but goes on showing a grade that a teacher has entered there.
      if ((await this.#readBack(platform, job, score)) === 'different') return await this.#postpone(job, 'kept');
    } catch (error) {
      if (!(error instanceof CallFailed)) throw error;
      // A server that was killed may have sent it without noting that.
      if (!isConflict(error) || (await this.#readBack(platform, job, score)) !== 'same')
        return this.#handleFailure(platform, job, error);
    }
    const done = `UPDATE lti_scores SET delivered = $4, retry_at = 0, attempts = 0, problem = NULL, submitted = $5 ${row}`;
    const submitted = isSubmission ? 1 : job.submitted;
    await this.#database.write([statement(done, job.class, job.link, job.subject, job.stamp, submitted)]);
  }

  #post(platform: Platform, job: Job, score: Score, isSubmission: boolean): Promise<unknown> {
    const url = below(job.line_item, 'scores').href;
    return this.#services.ask(platform, scopes.score, url, 'application/vnd.ims.lis.v1.score+json', {
      ...score,
      userId: job.subject,
      timestamp: new Date(job.stamp).toISOString(),
      'https://canvas.instructure.com/lti/submission': { new_submission: isSubmission },
    });
  }

  /** Compares the grade that the platform shows with the score. */
  async #readBack(platform: Platform, { line_item, subject }: Job, score: Score): Promise<Comparison> {
    const url = below(line_item, 'results');
    url.searchParams.set('user_id', subject);
    const answer = await this.#services
      .ask(platform, scopes.result, url.href, 'application/vnd.ims.lis.v2.resultcontainer+json')
      .catch(() => undefined);
    const { data } = results.safeParse(answer?.body);
    if (!data) return 'unknown';
    const result = data.find(({ userId }) => userId === subject);
    return compare(result, score);
  }

  async #handleFailure(platform: Platform, job: Job, error: CallFailed): Promise<void> {
    const now = this.#now();
    // Unless the score has been held up, nobody can have overtaken it, and a conflict is down to the clocks.
    const isClash = isConflict(error) && job.problem === null && now - job.stamp < times.fresh && job.attempts < 3;
    if (isClash) return this.#postpone(job, null, null, Math.max(this.#retryTime(job), job.stamp + stampGap));
    await this.#postpone(job, problemOf(error), error.message);
    if (error.status !== undefined) return;
    // The others would each wait for an answer in vain too.
    const update = `UPDATE lti_scores SET retry_at = $3, attempts = attempts + 1, problem = $4, detail = $5
      WHERE ${ofPlatform} AND ${isDue}`;
    await this.#database.write([
      statement(update, idOf(platform), now, this.#retryTime(job), problemOf(error), error.message),
    ]);
  }

  #retryTime({ attempts }: Job): number {
    return this.#now() + Math.min(times.firstRetry * 2 ** attempts, times.longestRetry);
  }

  /** @param stamp with which the score is sent next time */
  async #postpone(job: Job, problem: Job['problem'], detail: Job['detail'] = null, stamp = job.stamp): Promise<void> {
    const place = [job.class, job.link, job.subject];
    await this.#database.write([
      statement(`UPDATE lti_scores SET retry_at = $4 ${row}`, ...place, problem === 'kept' ? 0 : this.#retryTime(job)),
      // A score that has changed in the meantime starts afresh.
      statement(
        `UPDATE lti_scores SET attempts = attempts + 1, problem = $5, detail = $6, stamp = $7 ${row} AND stamp = $4`,
        ...[...place, job.stamp, problem, detail, stamp],
      ),
    ]);
  }
}
