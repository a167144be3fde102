import type { FileSystem, Process } from '../../host/index.ts';
import { SqlError } from './model.ts';

/** Something that a user may do or is, and the object that it applies to: `['joe', 'SELECT', 'table shop.orders']`. */
export type Grant = readonly [user: string, privilege: string, object: string];

export interface AccountData {
  /** By user. Empty for one who has none. */
  readonly passwords: Readonly<Record<string, string>>;
  readonly grants: readonly Grant[];
}

/** The paths at which a server stores each part. */
export type AccountFiles = Readonly<Record<keyof AccountData, string>>;

const parseJson = (text: string): unknown => JSON.parse(text);

export function readAccounts({ space: { files }, host }: Process, paths: AccountFiles): AccountData {
  const read = <T>(path: string, none: T): T =>
    files.exists(path) ? (host.memos.read(parseJson, files.readFile(path)) as T) : none;
  return { passwords: read(paths.passwords, {}), grants: read(paths.grants, []) };
}

export function saveAccounts(files: FileSystem, paths: AccountFiles, { passwords, grants }: AccountData): void {
  files.writeFile(paths.passwords, JSON.stringify(passwords));
  files.writeFile(paths.grants, JSON.stringify(grants));
}

const differ = (a: object, b: object): boolean => a !== b && JSON.stringify(a) !== JSON.stringify(b);

/** The users of a database server, and their privileges. */
export class Accounts {
  readonly passwords: Map<string, string>;
  /** Whether it runs an older script, in which only passwords are checked. */
  readonly isLenient: boolean;
  #grants: readonly Grant[];
  readonly #asRead: AccountData;

  constructor(data: AccountData, isLenient = false) {
    this.passwords = new Map(Object.entries(data.passwords));
    this.#grants = data.grants;
    this.isLenient = isLenient;
    this.#asRead = data;
  }

  get data(): AccountData {
    return { passwords: Object.fromEntries(this.passwords), grants: this.#grants };
  }

  /** The data with empty passwords. */
  get publicData(): AccountData {
    return { ...this.data, passwords: Object.fromEntries([...this.passwords.keys()].map((user) => [user, ''])) };
  }

  get isChanged(): boolean {
    const { passwords, grants } = this.data;
    return differ(passwords, this.#asRead.passwords) || differ(grants, this.#asRead.grants);
  }

  /** The grants that match. Undefined matches anything. */
  find(...[user, privilege, object]: Partial<Grant>): Grant[] {
    return this.#grants.filter(
      (grant) =>
        grant[0] === (user ?? grant[0]) && grant[1] === (privilege ?? grant[1]) && grant[2] === (object ?? grant[2]),
    );
  }

  has(...wanted: Partial<Grant>): boolean {
    return this.find(...wanted).length > 0;
  }

  grant(...grant: Grant): void {
    if (!this.has(...grant)) this.#grants = [...this.#grants, grant];
  }

  /** Removes the grants that match. */
  revoke(...wanted: Partial<Grant>): void {
    const gone = this.find(...wanted);
    this.#grants = this.#grants.filter((grant) => !gone.includes(grant));
  }

  remove(user: string): void {
    this.passwords.delete(user);
    this.revoke(user);
  }

  /** Fails the statement with the server's message. A lenient server goes on. */
  deny(message: string): void {
    if (!this.isLenient) throw new SqlError('denied', message);
  }
}
