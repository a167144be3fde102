import type { DeliveryProblem, Entry, Gradebook, LmsStatus, WaitingScore } from '../../model/marks/assignments.ts';
import { entryOf, outOf, scoreOf } from '../../model/marks/entry.ts';
import { statement, type Database, type Statement } from '../database.ts';
import { gradebookOf } from '../marks/gradebook.ts';

/* Works out from the gradebook what a platform's gradebook should show, and stores that in the queue of scores. */

/** A score of the Assignment and Grade Services, without its user and time. */
export interface Score {
  /** Without it, the platform clears the grade. */
  readonly scoreGiven?: number;
  readonly scoreMaximum: number;
  readonly comment?: string;
  readonly activityProgress: 'Initialized' | 'InProgress' | 'Completed';
  readonly gradingProgress: 'NotReady' | 'FullyGraded';
  /** When the learner's latest work arrived. Without it, a platform takes the time of sending to decide who is late. */
  readonly submission?: { readonly submittedAt: string };
}

export interface StoredScore {
  class: string;
  link: string;
  subject: string;
  body: string;
  /** When the score changed. The platform gets it as the timestamp, and refuses one that's older than what it has. */
  stamp: number;
  delivered: number;
  attempts: number;
  /** 1 once the platform has been told that the learner has submitted their work. */
  submitted: number;
  /** Why the last attempt failed. */
  problem: DeliveryProblem | null;
  /** The platform's answer or the network's error, if there's a problem. */
  detail: string | null;
}

/** Moodle refuses a second score within the same second. */
export const stampGap = 1_000;

/**
 * Undefined if the platform needs no score, or none is settled.
 * @param hasRow whether it may have got one before
 * @param isPassFail whether it would take part of the points for a pass
 */
function scoreFor(entry: Entry, hasRow: boolean, isPassFail: boolean): Score | undefined {
  const { mark, override, parts } = entry;
  if (!override && mark?.isGrading) return undefined;
  const score = scoreOf(entry);
  const common = { scoreMaximum: outOf(entry), ...(override && { comment: override.reason }) };
  const isFull = override ? Number(score) >= outOf(entry) : mark?.score === parts.length;
  const isWithheld = isPassFail && !isFull && score !== 0;
  // Merely opening an activity shouldn't put a zero into the gradebook.
  if (typeof score === 'number' && (score > 0 || override) && !isWithheld) {
    const isDone = override !== undefined || mark?.score === parts.length;
    return {
      // The platform scales it to its own maximum, which would magnify a rounding error.
      scoreGiven: override ? score : Math.min((mark!.score * outOf(entry)) / parts.length, outOf(entry)),
      ...common,
      activityProgress: isDone ? 'Completed' : 'InProgress',
      gradingProgress: 'FullyGraded',
      ...(mark?.received !== undefined && { submission: { submittedAt: new Date(mark.received).toISOString() } }),
    };
  }
  return hasRow || override ? { ...common, activityProgress: 'Initialized', gradingProgress: 'NotReady' } : undefined;
}

/** Sending the same grade again could replace one that a teacher has since entered in the platform. */
const gradeIn = (body: string): string => JSON.stringify({ ...(JSON.parse(body) as Score), submission: undefined });

/**
 * Brings a class's queue up to date with its marks. A row only changes if it's still as it was before the marks were
 * read, so a server with older marks can't undo another's work.
 * @returns whether anything had to change. The caller then looks again, in case another server came in between.
 */
export async function queueScores(database: Database, code: string, now: number): Promise<boolean> {
  const links = await database.read<{ link: string; item: string; pass_fail: number }>(
    'SELECT link, item, pass_fail FROM lti_links WHERE class = $1 AND line_item IS NOT NULL',
    code,
  );
  if (links.length === 0) return false;
  const stored = await database.read<StoredScore>('SELECT * FROM lti_scores WHERE class = $1', code);
  const known = new Map(stored.map((row) => [JSON.stringify([row.link, row.subject]), row]));
  const users = await database.read<{ subject: string; learner: string }>(
    'SELECT * FROM lti_users WHERE class = $1',
    code,
  );
  const { assignments, rows } = await gradebookOf(database, code);
  const learners = new Map(rows.map((row) => [row.id, row]));

  const statements = links.flatMap(({ link, item, pass_fail }) => {
    const assignment = assignments.find((each) => each.item === item && !each.isWithdrawn);
    return users.flatMap(({ subject, learner }): Statement[] => {
      const [row, old] = [learners.get(learner), known.get(JSON.stringify([link, subject]))];
      const place = 'WHERE class = $1 AND link = $2 AND subject = $3 AND stamp = $4';
      // The platform keeps what it has of a withdrawn assignment or a removed learner.
      if (!row || !assignment)
        return old && old.stamp > old.delivered
          ? [statement(`DELETE FROM lti_scores ${place}`, code, link, subject, old.stamp)]
          : [];
      const score = scoreFor(entryOf(row, assignment), old !== undefined, pass_fail === 1);
      const body = JSON.stringify(score);
      if (!score || (old && gradeIn(body) === gradeIn(old.body))) return [];
      if (old) {
        const stamp = Math.max(now, old.stamp + stampGap);
        return [
          statement(
            `UPDATE lti_scores SET body = $5, stamp = $6, attempts = 0, problem = NULL ${place}`,
            code,
            link,
            subject,
            old.stamp,
            body,
            stamp,
          ),
        ];
      }
      const insert = `INSERT INTO lti_scores (class, link, subject, body, stamp, delivered, retry_at, attempts)
        SELECT class, $2, subject, $4, CAST($5 AS BIGINT), 0, 0, 0 FROM lti_users WHERE class = $1 AND subject = $3
        ON CONFLICT DO NOTHING`;
      return [statement(insert, code, link, subject, body, now)];
    });
  });
  return statements.length > 0 && database.write(statements);
}

/** Tries every waiting score at once, with the present time, so that it also replaces a newer one in the platform. */
export async function resendScores(database: Database, code: string, now: number): Promise<void> {
  const update = `UPDATE lti_scores SET retry_at = 0, attempts = 0, problem = NULL,
    stamp = CASE WHEN stamp < $2 THEN $2 ELSE stamp + ${stampGap} END WHERE class = $1 AND stamp > delivered`;
  await database.write([statement(update, code, now)]);
}

/** Stops sending scores to an activity, until someone opens it again. A platform doesn't tell when one is deleted. */
export async function forgetActivity(database: Database, code: string, link: string): Promise<void> {
  const tables = ['lti_links', 'lti_scores'];
  await database.write(
    tables.map((table) => statement(`DELETE FROM ${table} WHERE class = $1 AND link = $2`, code, link)),
  );
}

/** What a teacher sees of the queue; undefined for a class that belongs to no platform. */
export async function lmsStatus(
  database: Database,
  code: string,
  { assignments }: Gradebook,
): Promise<LmsStatus | undefined> {
  const [course] = await database.read<{ title: string }>('SELECT title FROM lti_courses WHERE class = $1', code);
  if (!course) return undefined;
  const graded = await database.read<{ item: string }>(
    'SELECT item FROM lti_links WHERE class = $1 AND line_item IS NOT NULL',
    code,
  );
  const waiting = await database.read<
    Omit<WaitingScore, 'problem' | 'detail'> & Pick<StoredScore, 'problem' | 'detail'>
  >(
    `SELECT learner, item, link, title, problem, detail
    FROM lti_scores JOIN lti_links USING (class, link) JOIN lti_users USING (class, subject)
    WHERE class = $1 AND stamp > delivered ORDER BY item, learner`,
    code,
  );
  return {
    name: course.title,
    waiting: waiting.map(({ problem, detail, ...place }) => ({
      ...place,
      ...(problem && { problem, ...(detail && { detail }) }),
    })),
    ungraded: assignments.flatMap(({ item, isWithdrawn }) =>
      isWithdrawn || graded.some((each) => each.item === item) ? [] : item,
    ),
  };
}
