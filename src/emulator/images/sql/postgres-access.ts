import type { Accounts } from './accounts.ts';
import type { Access, Databases, Facts, Privilege } from './model.ts';

/*
 * What a role may do in PostgreSQL, as its manual's chapter "Privileges" describes and recording 220 shows.
 *
 * Besides privileges, the grants hold a role's attributes (on `server`), what it owns (OWNER) and the roles that it
 * belongs to (MEMBER).
 */

export const SERVER = 'server';
export const PUBLIC = 'public';

/** The names of objects in grants. Only the schema `public` exists, and a table's sequences count as one object. */
export const objects = {
  role: (name: string) => `role ${name}`,
  database: (database: string) => `database ${database}`,
  schema: (database: string) => `schema ${database}`,
  table: (database: string, table: string) => `table ${database}/${table}`,
  sequence: (database: string, table: string) => `sequence ${database}/${table}`,
  /** The default privileges for the tables or sequences that a role creates. */
  future: (kind: string, database: string, creator: string) => `future-${kind} ${database}/${creator}`,
};

/** What ALL stands for. Privileges without an effect here are left out, except where dumps show them. */
export const allPrivileges = {
  table: ['SELECT', 'INSERT', 'REFERENCES', 'DELETE', 'TRIGGER', 'TRUNCATE', 'UPDATE'],
  sequence: ['SELECT', 'USAGE', 'UPDATE'],
  database: ['CONNECT'],
  schema: ['CREATE'],
} as const;

/** The major version in the answer of `version()`. */
export const majorIn = (version: string): number => Number(/\d+/.exec(version)?.[0]);

export const ownerOf = (accounts: Accounts, object: string): string | undefined =>
  accounts.find(undefined, 'OWNER', object)[0]?.[0];

export function setOwner(accounts: Accounts, object: string, owner: string): void {
  accounts.revoke(undefined, 'OWNER', object);
  accounts.grant(owner, 'OWNER', object);
}

export class PostgresAccess implements Access {
  readonly accounts: Accounts;
  readonly user: string;
  /** The server's major version. */
  readonly major: number;
  readonly #all: Databases;

  constructor(accounts: Accounts, user: string, all: Databases, major: number) {
    this.accounts = accounts;
    this.user = user;
    this.#all = all;
    this.major = major;
  }

  factsIn(database: string): Facts {
    const { user } = this;
    return { current_user: user, current_role: user, session_user: user, user, 'current_database()': database };
  }

  /** Whether the user has an attribute such as CREATEDB. A superuser has them all. */
  is(attribute: string): boolean {
    return ['SUPERUSER', attribute].some((each) => this.accounts.has(this.user, each, SERVER));
  }

  /** Whether the user has the privileges of a role. */
  belongsTo(role: string): boolean {
    const roles = new Set([this.user, PUBLIC]);
    for (const each of roles)
      for (const [, , object] of this.accounts.find(each, 'MEMBER')) roles.add(object.replace('role ', ''));
    return roles.has(role) || this.is('SUPERUSER');
  }

  /** Whether the user owns an object, or has a privilege on it. */
  holds(privilege: string, object: string): boolean {
    const holders = ['OWNER', privilege].flatMap((each) => this.accounts.find(undefined, each, object));
    return this.is('SUPERUSER') || holders.some(([role]) => this.belongsTo(role));
  }

  /** Why the user can't connect after giving the right password; undefined if they can. */
  refusalAt(database: string): string | undefined {
    const { accounts, user } = this;
    if (!accounts.isLenient && !accounts.passwords.has(user)) return `role "${user}" does not exist`;
    if (!accounts.isLenient && accounts.has(user, 'NOLOGIN', SERVER))
      return `role "${user}" is not permitted to log in`;
    if (!Object.hasOwn(this.#all, database)) return `database "${database}" does not exist`;
    return accounts.isLenient || this.holds('CONNECT', objects.database(database))
      ? undefined
      : `permission denied for database "${database}"\nDETAIL:  User does not have CONNECT privilege.`;
  }

  sees(): boolean {
    return true;
  }

  demand(privilege: Privilege, database: string, table?: string): void {
    const denial = table === undefined ? this.#onDatabase(privilege, database) : this.#on(privilege, database, table);
    if (denial) this.accounts.deny(denial);
  }

  /** Throws SqlError unless the user may read (SELECT) or advance (USAGE) the sequences of a table. */
  demandSequences(privilege: 'SELECT' | 'USAGE', database: string, table: string, sequence: string): void {
    const object = objects.sequence(database, table);
    const isAllowed =
      this.holds('OWNER', objects.table(database, table)) ||
      this.holds(privilege, object) ||
      (privilege === 'SELECT'
        ? this.belongsTo('pg_read_all_data')
        : this.holds('UPDATE', object) || this.belongsTo('pg_write_all_data'));
    if (!isAllowed) this.accounts.deny(`permission denied for sequence ${sequence}`);
  }

  #onDatabase(privilege: Privilege, database: string): string | false {
    if (privilege === 'CREATE') return !this.is('CREATEDB') && 'permission denied to create database';
    const isOwn = !Object.hasOwn(this.#all, database) || this.holds('OWNER', objects.database(database));
    return !isOwn && `must be owner of database ${database}`;
  }

  #on(privilege: Privilege, database: string, table: string): string | false {
    const ownsSchema = this.holds('OWNER', objects.database(database)) || this.holds('OWNER', objects.schema(database));
    if (privilege === 'CREATE') {
      const isAllowed = table.includes('.') || ownsSchema || this.holds('CREATE', objects.schema(database));
      return !isAllowed && 'permission denied for schema public';
    }
    if (!Object.hasOwn(this.#all[database] ?? {}, table)) return false;
    const object = objects.table(database, table);
    if (/^(ALTER|DROP|INDEX)$/.test(privilege))
      return !this.holds('OWNER', object) && !(privilege === 'DROP' && ownsSchema) && `must be owner of table ${table}`;
    const hasAll =
      privilege !== 'TRUNCATE' && this.belongsTo(`pg_${privilege === 'SELECT' ? 'read' : 'write'}_all_data`);
    return !hasAll && !this.holds(privilege, object) && `permission denied for table ${table}`;
  }

  created(database: string, table?: string): void {
    const { accounts, user } = this;
    if (table === undefined) {
      setOwner(accounts, objects.database(database), user);
      accounts.grant(PUBLIC, 'CONNECT', objects.database(database));
      if (this.major < 15) accounts.grant(PUBLIC, 'CREATE', objects.schema(database));
      return;
    }
    setOwner(accounts, objects.table(database, table), user);
    for (const kind of ['table', 'sequence'] as const)
      for (const [role, privilege] of accounts.find(undefined, undefined, objects.future(kind, database, user)))
        accounts.grant(role, privilege, objects[kind](database, table));
  }

  dropped(database: string, table?: string): void {
    for (const [, , object] of this.accounts.find()) {
      const [, kind = '', place, name] = /^(\S+) ([^/]*)(?:\/(.*))?/.exec(object) ?? [];
      const isPart = table === undefined ? kind !== 'role' : /^(table|sequence)$/.test(kind) && name === table;
      if (isPart && place === database) this.accounts.revoke(undefined, undefined, object);
    }
  }
}
