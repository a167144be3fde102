import { cleanName } from '../../../../text/clean-name.ts';
import { nameKey, shortened, personLimits, type RosterOutcome, type RosterPerson } from '../../model/people.ts';
import { maxLearners } from '../../model/protocol.ts';
import { matchPeople } from '../../model/roster/match.ts';
import { condition, rowsOf, statement, type Database, type Statement } from '../database.ts';
import { freeName } from '../names.ts';
import { Refused } from '../refused.ts';
import { classRow } from '../rows.ts';
import { hash, newSecret } from '../secrets.ts';
import { identityColumn, identityOf, memberOf, membersOf, type Member } from './members.ts';

/* The people whom a teacher adds to a class, and the names and details that the teacher gives them. */

export interface Planned extends RosterOutcome {
  readonly id: string;
  readonly change?: Statement | readonly Statement[];
}

function validName(typed: string): string {
  const name = cleanName(typed, personLimits.name);
  if (name === '') throw new Refused('not understood');
  return name;
}

/** Returns a function that plans one new learner after another. */
export function newcomersTo(code: string, members: readonly Member[], now: number): (person: RosterPerson) => Planned {
  const taken = new Set(members.filter(({ removed }) => removed === null).map(({ name }) => name));
  let joined = Math.max(now, ...members.map((member) => member.joined + 1));
  return (person) => {
    if (taken.size >= maxLearners) throw new Refused('class full');
    const realName = validName(person.name);
    const [id, name] = [newSecret().slice(0, 10), freeName(realName, taken)];
    taken.add(name);
    const change = statement(
      `INSERT INTO learners (id, class, token_hash, name, identity, joined, real_name,
        teacher, seen, batch, lab, inputs, now, hand, agreed)
      VALUES ($1, $2, $3, $4, $5, $6, $7, 0, 0, 0, 0, 0, 0, 0, 0)`,
      id,
      code,
      hash(newSecret()),
      name,
      identityColumn(person.identity),
      joined++,
      realName,
    );
    return { status: 'new', id, name, change };
  };
}

function planImport(code: string, members: readonly Member[], roster: readonly RosterPerson[], now: number): Planned[] {
  const add = newcomersTo(code, members, now);
  const known = members
    .filter(({ teacher }) => !teacher)
    .sort((a, b) => Number(a.removed !== null) - Number(b.removed !== null))
    .map((member) => ({ member, name: member.removed_name ?? member.name, identity: identityOf(member) }));
  const people = roster.map((person) => ({ ...person, name: validName(person.name) }));
  return matchPeople(people, known).map((match, i): Planned => {
    const person = people[i]!;
    if (!match) return add(person);
    const {
      member: { id, removed },
      name,
    } = match;
    if (removed !== null) return { status: 'removed', id, name };
    if (Object.keys(person.identity).every((field) => field in match.identity)) return { status: 'known', id, name };
    const identity = identityColumn({ ...person.identity, ...match.identity });
    return {
      status: 'completed',
      id,
      name,
      change: statement('UPDATE learners SET identity = $2 WHERE id = $1', id, identity),
    };
  });
}

/** Writes a whole plan or nothing, and plans again if somebody has joined or left in the meantime. */
export async function carryOut(
  database: Database,
  code: string,
  plan: (members: Member[]) => Planned[] | Promise<Planned[]>,
): Promise<Planned[]> {
  for (;;) {
    await classRow(database, code);
    const members = await membersOf(database, code);
    const planned = await plan(members);
    const unchanged = condition(
      `UPDATE classes SET used = used WHERE code = $1
        AND (SELECT count(*) FROM learners WHERE class = $1 AND removed IS NULL) = $2`,
      code,
      members.filter(({ removed }) => removed === null).length,
    );
    if (await database.write([unchanged, ...planned.flatMap(({ change }) => change ?? [])], [rowsOf(code)]))
      return planned;
  }
}

/**
 * Adds the people on a roster who aren't in the class yet. A preview has the same answer, and changes nothing.
 * @throws Refused if they don't all fit, or a name is blank
 */
export async function importRoster(
  database: Database,
  code: string,
  roster: readonly RosterPerson[],
  { now, isPreview }: { now: number; isPreview: boolean },
): Promise<RosterOutcome[]> {
  const plan = (members: Member[]): Planned[] => planImport(code, members, roster, now);
  const planned = isPreview ? plan(await membersOf(database, code)) : await carryOut(database, code, plan);
  return planned.map(({ status, name }) => ({ status, name }));
}

/**
 * Adds a learner who hasn't come yet, even to a locked class. A name that's taken gets a number.
 * @throws Refused if the class is full or gone, or the name is blank
 */
export async function addAbsentLearner(
  database: Database,
  code: string,
  name: string,
  now: number,
): Promise<{ id: string; name: string }> {
  const [added] = await carryOut(database, code, (members) => [
    newcomersTo(code, members, now)({ name, identity: {} }),
  ]);
  return { id: added!.id, name: added!.name };
}

/** Renames a learner and changes the given details. A blank detail is deleted. */
export async function editLearner(database: Database, code: string, id: string, person: RosterPerson): Promise<void> {
  const member = await memberOf(database, code, id);
  const name = person.name === member.name ? member.name : validName(person.name);
  const update = condition(
    `UPDATE learners SET name = $3, identity = $4, real_name = $5 WHERE id = $1 AND removed IS NULL
      AND NOT EXISTS (SELECT 1 FROM learners WHERE class = $2 AND name = $3 AND id <> $1)`,
    id,
    code,
    name,
    identityColumn({ ...identityOf(member), ...person.identity }),
    name === member.name ? member.real_name : name,
  );
  if (!(await database.write([update], [rowsOf(code)]))) throw new Refused('name taken');
}

/** @throws Refused if the class is locked, so that only those who could join learn who is in it */
export async function isNameTaken(database: Database, code: string, name: string): Promise<boolean> {
  if (!(await classRow(database, code)).door_open) throw new Refused('door closed');
  const keys = new Set([nameKey(name), nameKey(shortened(name))]);
  return (await membersOf(database, code)).some((member) => member.removed === null && keys.has(nameKey(member.name)));
}
