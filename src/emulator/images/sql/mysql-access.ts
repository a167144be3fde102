import { wholePattern } from '../../text/pattern.ts';
import { parseRange } from '../shared/address-ranges.ts';
import type { Accounts } from './accounts.ts';
import type { Access, Databases, Facts, Privilege } from './model.ts';

/*
 * What an account may do in MySQL, as recording 222 shows.
 *
 * Privileges apply to `*.*`, `shop.*` or `shop.orders`. The grants also hold the hosts that a user may come from (HOST).
 * Unlike on a real server, all of a user's hosts share one password and one set of privileges.
 */

/** What ALL stands for. Privileges without an effect here are left out. */
export const allPrivileges = 'SELECT,INSERT,UPDATE,DELETE,CREATE,DROP,ALTER,INDEX,LOCK TABLES,CREATE USER'.split(',');

/** Matches a pattern with the wildcards of LIKE. */
const isLike = (pattern: string, text: string): boolean =>
  wholePattern(pattern.replace(/\\.|[%_]/g, (mark) => ({ '%': '*', _: '?' })[mark] ?? mark)).test(text);

export class MysqlAccess implements Access {
  readonly accounts: Accounts;
  readonly user: string;
  /** The client's address, or `localhost`. */
  readonly client: string;
  /** The host in the name of the account that the client fits best; undefined if it fits none. */
  readonly host: string | undefined;

  constructor(accounts: Accounts, user: string, from: string) {
    this.accounts = accounts;
    this.user = user;
    this.client = from === '127.0.0.1' ? 'localhost' : from;
    this.host = accounts
      .find(user, 'HOST')
      .map(([, , host]) => host)
      .sort((a, b) => b.length - a.length)
      .find((host) => isLike(host, this.client) || parseRange(host)?.(from));
  }

  /** The account as errors name it. */
  get account(): string {
    return `'${this.user}'@'${this.host ?? this.client}'`;
  }

  factsIn(database: string): Facts {
    const account = this.account.replaceAll("'", '');
    return {
      current_user: account,
      'current_user()': account,
      'user()': `${this.user}@${this.client}`,
      'database()': database || null,
    };
  }

  /** Why the user can't log in; undefined if they can. */
  refusalAt(password: string, database: string, all: Databases): string | undefined {
    const { accounts, user, client, host } = this;
    if (accounts.passwords.get(user) !== password || (host === undefined && !accounts.isLenient))
      return `1045 (28000): Access denied for user '${user}'@'${client}' (using password: ${password === '' ? 'NO' : 'YES'})`;
    if (database === '') return undefined;
    if (!this.sees(database)) return this.denialOf(database);
    return Object.hasOwn(all, database) ? undefined : `1049 (42000): Unknown database '${database}'`;
  }

  /** The user's privileges that cover a table, or with `*` all tables. Without a table, those on any table count. */
  #privileges(database: string, table: string | undefined): string[] {
    return this.accounts
      .find(this.user)
      .filter(([, privilege, object]) => {
        const [place = '', name] = object.split('.');
        const isThere = place === '*' || isLike(place, database);
        return privilege !== 'HOST' && isThere && (table === undefined || name === '*' || name === table);
      })
      .map(([, privilege]) => privilege);
  }

  holds(privilege: string, database = '*', table = '*'): boolean {
    return this.#privileges(database, table).includes(privilege);
  }

  sees(database: string, table?: string): boolean {
    return (
      this.accounts.isLenient ||
      /^(information|performance)_schema$/.test(database) ||
      this.#privileges(database, table).length > 0
    );
  }

  /** The error about a database, or about a privilege on one of its tables. */
  denialOf(database: string, table?: string, privilege?: string): string {
    return table === undefined
      ? `1044 (42000): Access denied for user ${this.account} to database '${database}'`
      : `1142 (42000): ${privilege} command denied to user '${this.user}'@'${this.client}' for table '${table}'`;
  }

  demand(wanted: Privilege, database: string, table?: string): void {
    const privilege = wanted === 'TRUNCATE' ? 'DROP' : wanted;
    if (database === '' || (privilege === 'USE' ? this.sees(database) : this.holds(privilege, database, table))) return;
    this.accounts.deny(this.denialOf(database, table, privilege));
  }

  // Privileges belong to names, so they don't change with the tables, and counters need none of their own.
  demandSequences(): void {}
  created(): void {}
  dropped(): void {}
}
