import { day } from '../../model/term.ts';
import { condition, statement, type Database, type Statement } from '../database.ts';
import { hash, newSecret } from '../secrets.ts';

/* The learning management systems that the operator has let in. LTI calls them platforms. */

/** What the operator says about a platform. */
export interface Invitation {
  /** The class server's public address, without a trailing slash. */
  readonly address: string;
  /** The only origins that the server calls for this platform, or sends browsers to. */
  readonly origins: readonly string[];
}

export interface Platform extends Invitation {
  readonly issuer: string;
  readonly clientId: string;
  readonly deployments: readonly string[];
  readonly loginUrl: string;
  readonly tokenUrl: string;
  readonly keysUrl: string;
}

/** It depends on nothing else, so a platform that is removed and added again gets its classes back. */
export const idOf = ({ issuer, clientId }: Pick<Platform, 'issuer' | 'clientId'>): string =>
  hash(JSON.stringify([issuer, clientId]))
    .replaceAll(/[-_]/g, '')
    .slice(0, 12);

export const belongsTo = ({ origins }: Pick<Invitation, 'origins'>, url: string): boolean =>
  URL.canParse(url) && origins.includes(new URL(url).origin);

/** The tool's own addresses. */
export const toolUrl = ({ address }: Pick<Invitation, 'address'>, name: string): string =>
  `${address}/class/lti/${name}`;

async function platformsWhere(database: Database, where: string, ...values: string[]): Promise<Platform[]> {
  const rows = await database.read<{ body: string }>(
    `SELECT body FROM lti_platforms ${where} ORDER BY issuer, id`,
    ...values,
  );
  return rows.map(({ body }) => JSON.parse(body) as Platform);
}

export const allPlatforms = (database: Database): Promise<Platform[]> => platformsWhere(database, '');

export const platformsOf = (database: Database, issuer: string): Promise<Platform[]> =>
  platformsWhere(database, 'WHERE issuer = $1', issuer);

export const platformWith = async (database: Database, id: string): Promise<Platform | undefined> =>
  (await platformsWhere(database, 'WHERE id = $1', id))[0];

const insertion = (platform: Platform, otherwise: string): Statement =>
  statement(
    `INSERT INTO lti_platforms (id, issuer, body) VALUES ($1, $2, $3) ON CONFLICT (id) DO ${otherwise}`,
    idOf(platform),
    platform.issuer,
    JSON.stringify(platform),
  );

export const savePlatform = (database: Database, platform: Platform): Promise<unknown> =>
  database.write([insertion(platform, 'UPDATE SET body = excluded.body')]);

/** Its classes stay until their time is up, but no teacher can open them. Returns false if there was none. */
export const removePlatform = (database: Database, id: string): Promise<boolean> =>
  database.write([
    condition('DELETE FROM lti_platforms WHERE id = $1', id),
    statement('DELETE FROM lti_staff WHERE class IN (SELECT class FROM lti_courses WHERE platform = $1)', id),
  ]);

export const invitationDays = 7;

/** Returns the link with which an administrator can register one platform. */
export async function invite(database: Database, invitation: Invitation, now: number): Promise<string> {
  const token = newSecret();
  await database.write([
    statement('DELETE FROM lti_invitations WHERE expires <= $1', now),
    statement(
      'INSERT INTO lti_invitations VALUES ($1, $2, $3)',
      hash(token),
      now + invitationDays * day,
      JSON.stringify(invitation),
    ),
  ]);
  return `${toolUrl(invitation, 'register')}?invitation=${token}`;
}

export async function invitationFor(database: Database, token: string, now: number): Promise<Invitation | undefined> {
  const sql = 'SELECT body FROM lti_invitations WHERE hash = $1 AND expires > $2';
  const [found] = await database.read<{ body: string }>(sql, hash(token), now);
  return found && (JSON.parse(found.body) as Invitation);
}

/** Uses an invitation up. Returns false if someone else just has. It never changes a platform that is registered. */
export const acceptInvitation = (database: Database, token: string, platform: Platform): Promise<boolean> =>
  database.write([
    condition('DELETE FROM lti_invitations WHERE hash = $1', hash(token)),
    insertion(platform, 'NOTHING'),
  ]);

/** Adds the two origins that all schools on hosted Canvas share, if one of these belongs to it. Beta and test have their own. */
export function withCanvasOrigins(origins: readonly string[]): string[] {
  const shared = origins.flatMap((origin) => {
    const [isHosted, stage = ''] =
      /^https:\/\/[\w-]+(\.beta|\.test)?\.(?:instructure|canvaslms)\.com$/.exec(origin) ?? [];
    return isHosted ? [`https://canvas${stage}.instructure.com`, `https://sso${stage}.canvaslms.com`] : [];
  });
  return [...new Set([...origins, ...shared])];
}
