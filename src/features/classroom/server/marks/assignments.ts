import { folderOf } from '../../../../lessons/model/folder.ts';
import type { Lesson } from '../../../../lessons/model/schema.ts';
import { parseShiftId, shiftPath } from '../../../on-call/model/shift/id.ts';
import { maxAssignments, shiftItem, shiftOf, type Assignment } from '../../model/marks/assignments.ts';
import { rowsOf, statement, type Database, type Statement } from '../database.ts';
import { Refused } from '../refused.ts';

/** Finds a lesson or challenge of the server's course by its ID. */
export type LessonFinder = (id: string) => Promise<Lesson | undefined>;

/** The column `body`. A lesson's steps are copied into it, so that a later release can't change what it's marked out of. */
type Body = Partial<Omit<Assignment, 'item' | 'excused'>>;

async function bodiesIn(database: Database, code: string): Promise<Map<string, Body>> {
  const rows = await database.read<{ item: string; body: string }>(
    'SELECT item, body FROM assignments WHERE class = $1 ORDER BY created, item',
    code,
  );
  return new Map(rows.map(({ item, body }) => [item, JSON.parse(body) as Body]));
}

/** A class's assignments, in the order in which they were set. Shifts and exams are numbered in that order. */
export async function assignmentsOf(database: Database, code: string): Promise<Assignment[]> {
  let [shifts, exams] = [0, 0];
  return [...(await bodiesIn(database, code))].map(([item, body]) => {
    const shift = shiftOf(item);
    if (shift === undefined) return { item, ...body } as Assignment;
    const id = parseShiftId(shift);
    const n = body.isExam ? ++exams : ++shifts;
    return {
      item,
      title: body.isExam ? { en: `Exam ${n}`, ko: `시험 ${n}` } : { en: `Shift ${n}`, ko: `근무 ${n}` },
      path: shiftPath(shift),
      parts: Array.from({ length: typeof id === 'string' ? 0 : id.length }, (_, i) => String(i)),
      ...body,
    };
  });
}

async function newBody(item: string, findLesson: LessonFinder): Promise<Body> {
  if (shiftOf(item) !== undefined) return {};
  const lesson = await findLesson(item);
  if (!lesson) throw new Refused('no such lesson');
  // A step without a goal earns nothing, unless the whole lesson is reading.
  const withGoals = lesson.steps.filter(({ checks }) => checks.length > 0);
  const parts = (withGoals.length > 0 ? withGoals : lesson.steps).map(({ id }) => id);
  return { title: lesson.title, path: `${folderOf(lesson)}/`, parts };
}

const insert = `INSERT INTO assignments (class, item, created, body)
  SELECT code, $2, (SELECT coalesce(max(created), 0) + 1 FROM assignments WHERE class = $1), $3 FROM classes WHERE code = $1`;

export interface AssignmentChange {
  readonly item: string;
  /** Null removes the due date, and undefined keeps it. */
  readonly due?: number | null;
  /** Null makes each part worth one point, and undefined keeps the points. */
  readonly points?: number | null;
  readonly isWithdrawn?: boolean;
}

/**
 * Sets an assignment, or changes it.
 * @throws Refused if the course has no such lesson, or the class has too many assignments
 */
export async function assign(
  database: Database,
  code: string,
  { item, due, points, isWithdrawn }: AssignmentChange,
  findLesson: LessonFinder,
): Promise<void> {
  const bodies = await bodiesIn(database, code);
  if (!bodies.has(item) && bodies.size >= maxAssignments) throw new Refused('too many assignments');
  const known = bodies.get(item) ?? (await newBody(item, findLesson));
  const body = JSON.stringify({
    ...known,
    due: due === null ? undefined : (due ?? known.due),
    points: points === null ? undefined : (points ?? known.points),
    isWithdrawn,
  });
  await database.write(
    [statement(`${insert} ON CONFLICT (class, item) DO UPDATE SET body = excluded.body`, code, item, body)],
    [rowsOf(code)],
  );
}

/** Gives an exam its column in the gradebook. */
export const examStatement = (code: string, shift: string): Statement =>
  statement(`${insert} ON CONFLICT DO NOTHING`, code, shiftItem(shift), JSON.stringify({ isExam: true }));
