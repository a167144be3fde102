import type { Action, TeacherAction } from '../model/protocol.ts';
import { meetingLength } from '../model/term.ts';
import { statement, type Database, type Statement } from './database.ts';
import { assignmentsOf, examStatement } from './marks/assignments.ts';

/* The stored actions of a class's teachers. */

interface StoredAction {
  n: number;
  body: string;
}

/** Actions that hold until the next one of their type; learners who join later get the last of each. */
const lasting = new Set<TeacherAction['type']>(['open', 'pause', 'lesson', 'look', 'agenda', 'shift']);

/** These would damage or interrupt whatever lab an absent learner opens next. */
const momentary = new Set<TeacherAction['type']>(['fault', 'input', 'ask']);
/** What takes the place of a control that the teacher has left on, so that it doesn't block homework. */
const lifted: Partial<Record<TeacherAction['type'], TeacherAction>> = {
  open: { type: 'open', steps: null },
  pause: { type: 'pause', paused: false },
  look: { type: 'look', learner: null },
};

const hasHomework = async (database: Database, code: string): Promise<boolean> =>
  (await assignmentsOf(database, code)).some(({ isExam, isWithdrawn }) => !isExam && !isWithdrawn);

/** Reads actions as they apply now. Those from before 1.0.0 may have no time, and then never lapse. */
async function actionsFrom(
  database: Database,
  code: string,
  rows: readonly StoredAction[],
  now: number,
): Promise<Action[]> {
  const all = rows.map(({ n, body }) => {
    const { at = now, ...action } = JSON.parse(body) as Omit<Action, 'n'> & { at?: number };
    return { action: { n, ...action }, isOld: now - at > meetingLength };
  });
  const lapses = all.some(({ isOld }) => isOld) && (await hasHomework(database, code));
  return all
    .filter(({ action, isOld }) => !isOld || !momentary.has(action.deed.type))
    .map(({ action, isOld }) => (isOld && lapses ? lapsed(action) : action));
}

function lapsed(action: Action): Action {
  const { type } = action.deed;
  return type === 'lesson' || type === 'agenda'
    ? { ...action, isPast: true }
    : { ...action, deed: lifted[type] ?? action.deed };
}

/** What else changes in the database with an action that has just been stored. */
export function consequences(code: string, action: TeacherAction, to: readonly string[] | undefined): Statement[] {
  const { type } = action;
  if (type === 'shift') return action.shift === null ? [] : [examStatement(code, action.shift)];
  // Each agenda replaces the one before, and is too large to keep reading old ones.
  if (type === 'agenda' && !to)
    return [
      statement(
        `DELETE FROM actions WHERE class = $1 AND body LIKE '{"deed":{"type":"agenda"%'
        AND n < (SELECT max(n) FROM actions WHERE class = $1)`,
        code,
      ),
    ];
  if (type !== 'lower' && type !== 'hint') return [];
  // A page that has been closed can't lower its own hand.
  const lower = 'UPDATE learners SET hand = 0, hand_since = NULL WHERE class = $1';
  return to ? to.map((id) => statement(`${lower} AND id = $2`, code, id)) : [statement(lower, code)];
}

/** The actions for the whole class that are still in effect. Without `now`, none has lapsed. */
export async function lastingActions(database: Database, code: string, now = 0): Promise<Action[]> {
  // Skip the actions for single learners, whose JSON begins with `to`: typing along makes thousands of them.
  const rows = await database.read<StoredAction>(
    `SELECT n, body FROM actions WHERE class = $1 AND body LIKE '{"deed"%' ORDER BY n`,
    code,
  );
  const all = (await actionsFrom(database, code, rows, now)).filter(({ deed: action }) => lasting.has(action.type));
  return [...new Map(all.map((action) => [action.deed.type, action])).values()];
}

export async function actionsAfter(database: Database, code: string, after: number, now: number): Promise<Action[]> {
  const rows = await database.read<StoredAction>(
    'SELECT n, body FROM actions WHERE class = $1 AND n > $2 ORDER BY n',
    code,
    after,
  );
  return actionsFrom(database, code, rows, now);
}
