import type { Accounts } from './accounts.ts';
import { done, NAME, parts } from './model.ts';
import { allPrivileges, objects, ownerOf, PUBLIC, SERVER, setOwner, type PostgresAccess } from './postgres-access.ts';
import { createDatabase } from './schema.ts';
import type { Session, Statement } from './session.ts';

/* PostgreSQL's statements about roles, owners and privileges. The errors are those of version 15 (recording 220). */

type Client = Session<PostgresAccess>;

const ROLE = String.raw`("[^"]*"|[\w-]+)`;
const ROLES = String.raw`((?:"[^"]*"|[\w-]+)(?: ?, ?(?:"[^"]*"|[\w-]+))*)`;
const ATTRIBUTE = /\b(no)?(superuser|createdb|createrole|replication|bypassrls|login)\b/gi;

type Kind = keyof typeof allPrivileges;

function nameIn({ access }: Client, text: string): string {
  if (/^(current_(user|role)|session_user)$/i.test(text)) return access.user;
  return text.startsWith('"') ? text.slice(1, -1) : text.toLowerCase();
}

/** The name of a role that has to exist. Those that begin with `pg_` are built in. */
function roleIn(session: Client, text: string): string {
  const { accounts } = session.access;
  const name = nameIn(session, text);
  if (!accounts.passwords.has(name) && name !== PUBLIC && !name.startsWith('pg_'))
    accounts.deny(`role "${name}" does not exist`);
  return name;
}

/** Applies the options of CREATE ROLE and ALTER ROLE. */
function configure(session: Client, role: string, options: string): void {
  const { accounts } = session.access;
  const [, password] = /\bpassword (\S+)/i.exec(options) ?? [];
  if (password !== undefined) {
    if (/^('\d+'|null)$/i.test(password)) accounts.passwords.set(role, String(session.valueOf(password) ?? ''));
    else accounts.deny(`syntax error at or near "${password}"`);
  }
  for (const [, no, word = ''] of options.matchAll(ATTRIBUTE)) {
    const [attribute, isOn] = /^login$/i.test(word) ? ['NOLOGIN', !!no] : [word.toUpperCase(), !no];
    accounts[isOn ? 'grant' : 'revoke'](role, attribute, SERVER);
  }
}

/** Fails unless the user may change a role in this way. Anybody may change their own password. */
function demandControl({ access }: Client, verb: string, role: string, options = ''): void {
  const { accounts, user, major } = access;
  if (access.is('SUPERUSER') || (verb === 'alter' && role === user && options.search(ATTRIBUTE) < 0)) return;
  const concernsSuperuser = accounts.has(role, 'SUPERUSER', SERVER) || /\bsuperuser\b/i.test(options);
  const whom = verb === 'alter' ? 'superuser roles or change superuser attribute' : 'superusers';
  if (concernsSuperuser && major < 16) accounts.deny(`must be superuser to ${verb} ${whom}`);
  if (concernsSuperuser || !access.is('CREATEROLE'))
    accounts.deny(verb === 'alter' && major < 16 ? 'permission denied' : `permission denied to ${verb} role`);
}

/** The lines in which the server says why a role can't be dropped. */
function dependents(accounts: Accounts, role: string): string[] {
  const lines = accounts
    .find(role)
    .filter(([, privilege, object]) => object !== SERVER && privilege !== 'MEMBER' && !object.startsWith('sequence'))
    .map(([, privilege, object]) => {
      const what = object
        .replace(/^future-(\w+) .*\/(.*)/, 'default privileges on new $1s belonging to role $2')
        .replace(/ .*\//, ' ')
        .replace(/^schema .*/, 'schema public');
      return `${privilege === 'OWNER' ? 'owner of' : 'privileges for'} ${what}`;
    });
  return [...new Set(lines)];
}

/** An object that a statement names, and whether the user owns it. */
interface Target {
  readonly object: string;
  readonly name: string;
  readonly isOwn: boolean;
}

function targetOf(session: Client, kind: Kind, text: string): Target {
  const { access, database, all } = session;
  const target = (object: string, name: string, ...owners: string[]): Target => ({
    object,
    name,
    isOwn: [object, ...owners].some((each) => access.holds('OWNER', each)),
  });
  if (kind === 'schema') return target(objects.schema(database), 'public', objects.database(database));
  if (kind === 'database') {
    const name = text.replaceAll('"', '');
    if (!Object.hasOwn(all, name)) access.accounts.deny(`database "${name}" does not exist`);
    return target(objects.database(name), name);
  }
  const [tables, name] = session.locate(text);
  if (Object.hasOwn(tables, name)) return target(objects[kind](database, name), name, objects.table(database, name));
  const user = Object.entries(tables).find(([, { columns }]) =>
    columns.some(({ sequence }) => sequence?.name === name),
  );
  if (!user) access.accounts.deny(`relation "${name}" does not exist`);
  return target(objects.sequence(database, user?.[0] ?? name), name, objects.table(database, user?.[0] ?? name));
}

/** Grants or revokes privileges. */
function assign(session: Client, verb: string, privileges: string, kind: Kind, on: string[], roles: string): void {
  const words = /^all\b/i.test(privileges) ? allPrivileges[kind] : parts(privileges.toUpperCase());
  const change = /^g/i.test(verb) ? 'grant' : 'revoke';
  for (const role of parts(roles).map((text) => roleIn(session, text)))
    for (const object of on) for (const word of words) session.access.accounts[change](role, word, object);
}

const PRIVILEGES = String.raw`(grant|revoke) (?!grant option)([a-z, ]+?) on`;
const GRANTEES = String.raw`(?:to|from) ${ROLES}(?: cascade)?`;

function grant(session: Client, verb: string, privileges: string, kind: Kind, names: string[], roles: string) {
  const targets = names.map((text) => targetOf(session, kind, text));
  const foreign = targets.find(({ isOwn }) => !isOwn);
  if (foreign) session.access.accounts.deny(`permission denied for ${kind} ${foreign.name}`);
  const on = targets.map(({ object }) => object);
  assign(session, verb, privileges, kind, on, roles);
  return done(verb.toUpperCase());
}

/** The role that is to own an object. The user has to be a member of it. */
function newOwnerIn(session: Client, text: string): string {
  const role = roleIn(session, text);
  if (!session.access.belongsTo(role)) session.access.accounts.deny(`must be member of role "${role}"`);
  return role;
}

export const roleStatements: readonly Statement<PostgresAccess>[] = [
  [
    new RegExp(`^create (user|role|group) (?!mapping |if not )${ROLE}( .*)?$`, 'i'),
    (session, [kind = '', text = '', options = '']) => {
      const { accounts } = session.access;
      const role = nameIn(session, text);
      demandControl(session, 'create', '', options);
      if (accounts.passwords.has(role)) accounts.deny(`role "${role}" already exists`);
      const [, groups] = new RegExp(` in (?:role|group) ${ROLES}`, 'i').exec(options) ?? [];
      const joined = (groups ? parts(groups) : []).map((each) => roleIn(session, each));
      configure(session, role, /^user$/i.test(kind) ? options : `nologin${options}`);
      accounts.passwords.set(role, accounts.passwords.get(role) ?? '');
      for (const group of joined) accounts.grant(role, 'MEMBER', objects.role(group));
      return done('CREATE ROLE');
    },
  ],
  [
    new RegExp(`^alter (?:user|role) ${ROLE} (?!(?:re)?set |in database |rename )(.*)$`, 'i'),
    (session, [text = '', options = '']) => {
      const role = roleIn(session, text);
      demandControl(session, 'alter', role, options);
      configure(session, role, options);
      return done('ALTER ROLE');
    },
  ],
  [
    new RegExp(`^drop (?:user|role|group) (if exists )?${ROLES}$`, 'i'),
    (session, [ifExists, names = '']) => {
      const { accounts, user } = session.access;
      for (const role of parts(names).map((text) => (ifExists ? nameIn : roleIn)(session, text))) {
        demandControl(session, 'drop', role);
        if (role === user) accounts.deny('current user cannot be dropped');
        const lines = dependents(accounts, role).join('\n');
        if (lines)
          accounts.deny(`role "${role}" cannot be dropped because some objects depend on it\nDETAIL:  ${lines}`);
        accounts.remove(role);
        accounts.revoke(undefined, 'MEMBER', objects.role(role));
      }
      return done('DROP ROLE');
    },
  ],
  [
    new RegExp(`^(grant|revoke) ${ROLES} ${GRANTEES}$`, 'i'),
    (session, [verb = '', groups = '', roles = '']) => {
      const names = parts(groups).map((text) => roleIn(session, text));
      const { access } = session;
      if (!access.is('CREATEROLE')) access.accounts.deny(`must have admin option on role "${names[0]}"`);
      assign(session, verb, 'member', 'table', names.map(objects.role), roles);
      return done(`${verb.toUpperCase()} ROLE`);
    },
  ],
  [
    new RegExp(`^${PRIVILEGES} all (table|sequence)s in schema (\\S+) ${GRANTEES}(?: with grant option)?$`, 'i'),
    (session, [verb = '', privileges = '', kind = '', schema = '', roles = '']) => {
      const names = Object.keys(session.locate('')[0]).filter(
        (name) => (/^(.*)\./.exec(name)?.[1] ?? 'public') === nameIn(session, schema),
      );
      return grant(session, verb, privileges, kind.toLowerCase() as Kind, names, roles);
    },
  ],
  [
    new RegExp(
      `^${PRIVILEGES} (?:(table|sequence|database|schema(?= "?public"? )) )?((?:[^ ,]+ ?, ?)*[^ ,]+) ${GRANTEES}(?: with grant option)?$`,
      'i',
    ),
    (session, [verb = '', privileges = '', kind = 'table', names = '', roles = '']) =>
      grant(session, verb, privileges, kind.toLowerCase() as Kind, parts(names), roles),
  ],
  [
    new RegExp(
      `^alter default privileges (?:for (?:role|user) ${ROLE} )?(?:in schema \\S+ )?${PRIVILEGES} (table|sequence)s ${GRANTEES}$`,
      'i',
    ),
    (session, [creator = 'current_user', verb = '', privileges = '', noun = '', roles = '']) => {
      const kind = noun.toLowerCase() as Kind;
      const object = objects.future(kind, session.database, newOwnerIn(session, creator));
      assign(session, verb, privileges, kind, [object], roles);
      return done('ALTER DEFAULT PRIVILEGES');
    },
  ],
  [
    new RegExp(
      `^alter (table|database|schema(?= "?public"? )) (?:if exists )?(?:only )?${NAME} owner to ${ROLE}$`,
      'i',
    ),
    (session, [noun = '', text = '', role = '']) => {
      const { accounts } = session.access;
      const kind = noun.toLowerCase() as Kind;
      const newOwner = roleIn(session, role);
      // Dumps also give sequences and views their owners in this way.
      if (kind !== 'table' || session.find(text)) {
        const { object, name, isOwn } = targetOf(session, kind, text);
        if (!isOwn) accounts.deny(`must be owner of ${kind} ${name}`);
        if (ownerOf(accounts, object) !== newOwner) setOwner(accounts, object, newOwnerIn(session, role));
      }
      return done(`ALTER ${noun.toUpperCase()}`);
    },
  ],
  [
    new RegExp(`^create database ${NAME}( .*)?$`, 'i'),
    (session, [text = '', options = '']) => {
      const [, role = 'current_user'] = new RegExp(` owner(?: ?= ?| )${ROLE}`, 'i').exec(options) ?? [];
      const owner = newOwnerIn(session, role);
      const result = createDatabase(session, text, false);
      setOwner(session.access.accounts, objects.database(text.replaceAll('"', '')), owner);
      const copies = / template(?: ?= ?| )(?![= ]|"?template[01]\b|default\b)/i.test(options);
      return copies ? { ...result, ignored: 'TEMPLATE' } : result;
    },
  ],
];
