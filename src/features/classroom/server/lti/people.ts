import { z } from 'zod';
import { cleanName } from '../../../../text/clean-name.ts';
import { personLimits, type RosterPerson } from '../../model/people.ts';
import { statement, type Database } from '../database.ts';
import { carryOut, editLearner, newcomersTo, type Planned } from '../people/roster.ts';
import { identityOf, membersOf, type Member } from '../people/members.ts';
import { CallFailed } from './call.ts';
import { identifier, personFields, roleOf, scopes } from './claims.ts';
import type { Platform } from './platforms.ts';
import type { Services } from './services.ts';

/* The learners of a class, as a platform describes them. */

const member = z.object({
  ...personFields,
  user_id: identifier,
  roles: z.array(z.string()),
  status: z.string().catch('Active'),
  lis_person_sourcedid: z.string().catch(''),
});

export type LmsPerson = Omit<z.infer<typeof member>, 'roles' | 'status'>;

/** For someone whose name is withheld. A teacher can look the ID up in the LMS. */
const placeholder = ({ user_id }: LmsPerson): string => `LMS user ${cleanName(user_id, 8)}`.trim();

function personOf(person: LmsPerson): RosterPerson {
  const name = cleanName(person.name || `${person.given_name} ${person.family_name}`, personLimits.name);
  const [email, studentId] = [person.email, person.lis_person_sourcedid].map((each) =>
    cleanName(each, personLimits.detail),
  );
  return { name: name || placeholder(person), identity: { ...(email && { email }), ...(studentId && { studentId }) } };
}

/** The learners' IDs, by those that the platform has for them. */
export async function learnerIds(database: Database, code: string): Promise<Map<string, string>> {
  const rows = await database.read<{ subject: string; learner: string }>(
    'SELECT * FROM lti_users WHERE class = $1',
    code,
  );
  return new Map(rows.map(({ subject, learner }) => [subject, learner]));
}

/**
 * Adds the people who aren't in the class yet, even if it's locked. Those whose names were withheld get them now.
 * @returns their rows, in the same order
 * @throws Refused if they don't all fit
 */
export async function enroll(
  database: Database,
  code: string,
  people: readonly LmsPerson[],
  now: number,
): Promise<Member[]> {
  let ids = await learnerIds(database, code);
  if (people.some(({ user_id }) => !ids.has(user_id)))
    await carryOut(database, code, async (members) => {
      ids = await learnerIds(database, code);
      const add = newcomersTo(code, members, now);
      return people.flatMap((person): Planned[] => {
        if (ids.has(person.user_id)) return [];
        const planned = add(personOf(person));
        ids.set(person.user_id, planned.id);
        const link = statement('INSERT INTO lti_users VALUES ($1, $2, $3)', code, person.user_id, planned.id);
        return [{ ...planned, change: [planned.change!, link].flat() }];
      });
    });
  const members = new Map((await membersOf(database, code)).map((each) => [each.id, each]));
  const rows = people.map(({ user_id }) => members.get(ids.get(user_id)!)!);
  for (const [i, row] of rows.entries()) {
    const { name, identity } = personOf(people[i]!);
    if (row.real_name !== placeholder(people[i]!) || name === row.real_name || row.removed !== null) continue;
    // If someone else has that name, the teacher has to choose one.
    await editLearner(database, code, row.id, { name, identity: { ...identity, ...identityOf(row) } }).catch(
      () => undefined,
    );
  }
  return rows;
}

const page = z.object({ members: z.array(member.optional().catch(undefined)) });
const maxPages = 100;

/**
 * A course's active learners, from the Names and Role Provisioning Service.
 * @throws CallFailed
 */
export async function fetchRoster(services: Services, platform: Platform, first: string): Promise<LmsPerson[]> {
  const learners: LmsPerson[] = [];
  for (let [url, n] = [first as string | undefined, 0]; url !== undefined; n++) {
    if (n === maxPages) throw new CallFailed(`The roster has more than ${maxPages} pages.`);
    const { body, headers } = await services.ask(
      platform,
      scopes.roster,
      url,
      'application/vnd.ims.lti-nrps.v2.membershipcontainer+json',
    );
    const { data } = page.safeParse(body);
    if (!data) throw new CallFailed('The roster has no list of members.');
    for (const each of data.members)
      if (each?.status === 'Active' && roleOf(each.roles) === 'learner') learners.push(each);
    url = /<([^<>]+)>[^<]*\brel="?next\b/i.exec(headers.get('link') ?? '')?.[1];
  }
  return learners;
}
