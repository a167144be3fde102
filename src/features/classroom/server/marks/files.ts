import type { StoredFile } from '../../model/marks/assignments.ts';
import type { FileLab } from '../../model/marks/file-labs.ts';
import type { Classes } from '../classes.ts';
import { rowsOf, statement, type Database } from '../database.ts';
import { memberOf } from '../people/members.ts';
import { addAbsentLearner } from '../people/roster.ts';
import { assign, assignmentsOf } from './assignments.ts';
import { submissionStatement } from './submissions.ts';

/* The hand-in files that a teacher adds to a class. The page has already split each one into its labs. */

interface NewFile {
  readonly file: string;
  readonly item: string;
  readonly labs: readonly FileLab[];
  /** Whose file it is. Without it, `name` joins the class. */
  readonly learner?: string;
  readonly name: string;
  /** The teacher got the file before the due date. */
  readonly isOnTime: boolean;
}

/** Stores a file for grading. A lesson or shift that was never assigned gets a column without a due date. */
export async function addFile(classes: Classes, code: string, added: NewFile): Promise<{ learner: string }> {
  const { database, findLesson } = classes;
  const { file, item, labs, name, isOnTime } = added;
  const now = classes.now();
  const member = added.learner === undefined ? undefined : await memberOf(database, code, added.learner);
  const known = (await assignmentsOf(database, code)).find((each) => each.item === item);
  if (!known) await assign(database, code, { item }, findLesson);
  const { id: learner } = member ?? (await addAbsentLearner(database, code, name, now));
  const due = known?.due ?? now;
  const received = isOnTime ? Math.min(now, due) : now;
  await database.write(
    labs.map(({ part, ...lab }) => submissionStatement({ learner, item, part, received, file, lab })),
    [rowsOf(code)],
  );
  return { learner };
}

export async function removeFile(database: Database, code: string, { learner, item, file }: StoredFile): Promise<void> {
  await memberOf(database, code, learner);
  await database.write(
    [statement('DELETE FROM submissions WHERE learner = $1 AND item = $2 AND file = $3', learner, item, file)],
    [rowsOf(code)],
  );
}
