import type { LabHeader } from '../../../lab/index.ts';
import { handInName, type HandedInLab, type IncidentHandIn } from '../model/protocol.ts';
import { condition, statement, type Database, type Statement } from './database.ts';

/*
 * The incidents of a shift that learners have handed in. Each is stored as a record and a lab under its `handInName`. These labs
 * have negative numbers, so the batches of a live lab never touch them.
 */

/** Stores a hand-in, unless the learner has already handed in that incident or has left the class. */
export function handInStatements(learner: string, handIn: IncidentHandIn, now: number): Statement[] {
  const { shift, index, outcome, seconds, header, lines } = handIn;
  const name = handInName(shift, index);
  return [
    condition(
      `INSERT INTO records (learner, lesson, began, body)
      SELECT id, $2, CAST($3 AS BIGINT), $4 FROM learners WHERE id = $1 AND removed IS NULL ON CONFLICT DO NOTHING`,
      learner,
      name,
      now,
      JSON.stringify({ solved: [], hints: 0, handIn: { shift, index, outcome, seconds } }),
    ),
    statement(
      `INSERT INTO labs (learner, lab, lesson, header)
      SELECT $1, coalesce(min(lab), 0) - 1, $2, $3 FROM labs WHERE learner = $1 AND lab < 0`,
      learner,
      name,
      JSON.stringify(header),
    ),
    statement(
      `INSERT INTO lines (learner, lab, first, since, lines)
      SELECT learner, lab, 0, CAST($3 AS BIGINT), $4 FROM labs WHERE learner = $1 AND lesson = $2`,
      learner,
      name,
      header.start,
      lines,
    ),
  ];
}

/** The lab that a learner of a class has handed in under a name; undefined if there is none. */
export async function handedInLab(
  database: Database,
  code: string,
  learner: string,
  name: string,
): Promise<HandedInLab | undefined> {
  const [found] = await database.read<{ header: string; lines: string }>(
    `SELECT labs.header, lines.lines FROM labs
    JOIN lines ON lines.learner = labs.learner AND lines.lab = labs.lab
    JOIN learners ON learners.id = labs.learner
    WHERE learners.class = $1 AND labs.learner = $2 AND labs.lesson = $3`,
    code,
    learner,
    name,
  );
  return found && { header: JSON.parse(found.header) as LabHeader, lines: found.lines };
}
