import { read } from '../../../../validation/read.ts';
import { cleanName } from '../../../../text/clean-name.ts';
import { assistantPrefix, lmsPrefix, type Role } from '../../model/access.ts';
import type { Assignment } from '../../model/marks/assignments.ts';
import { day } from '../../model/term.ts';
import type { Classes } from '../classes.ts';
import { rowsOf, statement } from '../database.ts';
import { assign, assignmentsOf } from '../marks/assignments.ts';
import { item as itemSchema, points as pointsSchema } from '../requests.ts';
import { classRow } from '../rows.ts';
import { hash } from '../secrets.ts';
import { deleteClass } from '../term.ts';
import { hidesPassFail, scopes, type ResourceLinkLaunch } from './claims.ts';
import { enroll, learnerIds } from './people.ts';
import { idOf, type Platform } from './platforms.ts';
import { LtiRefusal } from './refusal.ts';
import type { ToolKey } from './tool-key.ts';

/* Each course of a platform has an ordinary class, and each of its activities is an ordinary assignment. */

/** The code of the course's class. Whoever comes first creates it, locked, and with a key that nobody has. */
export async function classFor(classes: Classes, platform: Platform, launch: ResourceLinkLaunch): Promise<string> {
  const { database, maxDays } = classes;
  const course = [idOf(platform), launch.deployment_id, launch.context.id];
  const find = async (): Promise<string | undefined> => {
    const sql = 'SELECT class FROM lti_courses WHERE platform = $1 AND deployment = $2 AND context = $3';
    return (await database.read<{ class: string }>(sql, ...course))[0]?.class;
  };
  const known = await find();
  if (known !== undefined) return known;
  const title = cleanName(launch.context.title, 100) || new URL(platform.origins[0]!).host;
  const { code } = await classes.create({ keepDays: 7, endsAt: classes.now() + maxDays * day });
  await database.write([
    statement('UPDATE classes SET door_open = 0 WHERE code = $1', code),
    statement('INSERT INTO lti_courses VALUES ($1, $2, $3, $4, $5) ON CONFLICT DO NOTHING', code, ...course, title),
  ]);
  const first = (await find())!;
  if (first !== code) await deleteClass(database, code);
  return first;
}

export const hasEnded = async ({ database, now }: Classes, code: string): Promise<boolean> =>
  (await classRow(database, code)).ends_at <= now();

/**
 * Assigns what an activity names, and notes where its scores go. The activity itself carries that, so it survives being
 * copied to another course. Undefined if the teacher has picked nothing.
 * @throws Refused if the server's course has no such lesson
 */
export async function assignmentFor(
  classes: Classes,
  code: string,
  launch: ResourceLinkLaunch,
): Promise<Assignment | undefined> {
  const { database, findLesson } = classes;
  const { custom, endpoint, resource_link: link } = launch;
  if (custom.item.trim() === '') return undefined;
  const item = read(itemSchema, custom.item.trim());
  if (item === undefined) throw new LtiRefusal('noLesson', custom.item);
  const find = async () => (await assignmentsOf(database, code)).find((each) => each.item === item);
  if (await hasEnded(classes, code)) return find();

  const title = cleanName(link.title, 100);
  const lineItem = endpoint?.scope.includes(scopes.score) ? endpoint.lineitem : null;
  const [stored] = await database.read<{ item: string; line_item: string | null; title: string; pass_fail: number }>(
    'SELECT * FROM lti_links WHERE class = $1 AND link = $2',
    code,
    link.id,
  );
  // An activity sets the points when it's first opened. After that, they're the teacher's to change.
  const known = await find();
  if (!known || stored?.item !== item) {
    const points = read(pointsSchema, custom.points);
    await assign(
      database,
      code,
      { item, ...(points && { points }), ...(known?.isWithdrawn && { isWithdrawn: true }) },
      findLesson,
    );
  }
  // An activity that doesn't say goes on as it has, and a new one takes no risk.
  const passFail = custom.grading
    ? Number(custom.grading !== 'points')
    : (stored?.pass_fail ?? Number(hidesPassFail(launch)));
  if (stored?.item !== item || stored.line_item !== lineItem || stored.title !== title || stored.pass_fail !== passFail)
    await database.write(
      [
        statement(
          `INSERT INTO lti_links VALUES ($1, $2, $3, $4, $5, $6)
          ON CONFLICT (class, link) DO UPDATE SET item = excluded.item, line_item = excluded.line_item,
            title = excluded.title, pass_fail = excluded.pass_fail`,
          ...[code, link.id, item, lineItem, title, passFail],
        ),
        // Another column starts without scores.
        ...(stored?.line_item === lineItem
          ? []
          : [statement('DELETE FROM lti_scores WHERE class = $1 AND link = $2', code, link.id)]),
      ],
      [rowsOf(code)],
    );
  return find();
}

/** How long a launch opens the board. After that, the LMS has to confirm the role again. */
const staffTime = day;

/**
 * Gives someone the board's key for their role, and withdraws any for another. It's the same key each time, so that a
 * board which is open stays open.
 * @returns undefined for someone who is no teacher or assistant
 */
export async function renewStaffKey(
  { database, now }: Classes,
  toolKey: ToolKey,
  code: string,
  subject: string,
  role: Role | undefined,
): Promise<string | undefined> {
  const keyFor = async (each: Role): Promise<string> =>
    (each === 'assistant' ? assistantPrefix : '') + lmsPrefix + (await toolKey.secret(`${each} ${code} ${subject}`));
  const keys = { teacher: await keyFor('teacher'), assistant: await keyFor('assistant') };
  await database.write(
    [
      statement('DELETE FROM lti_staff WHERE hash IN ($1, $2)', hash(keys.teacher), hash(keys.assistant)),
      ...(role
        ? [statement('INSERT INTO lti_staff VALUES ($1, $2, $3)', hash(keys[role]), code, now() + staffTime)]
        : []),
    ],
    [rowsOf(code)],
  );
  return role && keys[role];
}

/**
 * A learner's token, which is the same on all of their devices until the teacher replaces their link.
 * @throws LtiRefusal if the teacher has removed them, or the class ended before they came
 */
export async function learnerToken(
  classes: Classes,
  toolKey: ToolKey,
  code: string,
  launch: ResourceLinkLaunch,
): Promise<string> {
  const { database, now } = classes;
  if ((await hasEnded(classes, code)) && !(await learnerIds(database, code)).has(launch.sub))
    throw new LtiRefusal('ended');
  const person = { ...launch, user_id: launch.sub, lis_person_sourcedid: launch.lis.person_sourcedid };
  const [member] = await enroll(database, code, [person], now());
  const { id, token_hash, removed } = member!;
  if (removed !== null) throw new LtiRefusal('removed');
  const token = await toolKey.secret(`learner ${id} ${token_hash}`);
  const insert =
    'INSERT INTO tokens SELECT $1, id FROM learners WHERE id = $2 AND token_hash = $3 ON CONFLICT DO NOTHING';
  await database.write([statement(insert, hash(token), id, token_hash)]);
  return token;
}
