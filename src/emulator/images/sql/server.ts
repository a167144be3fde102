import type { HttpRequest, Process } from '../../host/index.ts';
import { memoized, type Co } from '../../sim/index.ts';
import { Accounts, readAccounts, saveAccounts, type AccountData, type AccountFiles } from './accounts.ts';
import { runStatement } from './engine.ts';
import { done, SqlError, type Access, type Databases, type Dialect, type Facts, type Result } from './model.ts';
import { split } from './script.ts';
import { Session, type Statement } from './session.ts';

/** A client's request: its login, the database, and the SQL text. */
export interface SqlRequest {
  readonly user: string;
  readonly password: string;
  readonly database: string;
  readonly text: string;
  /** Skips statements that are not emulated, for files that were written for a real server. */
  readonly lenient?: true;
  /** Asks for the catalog. */
  readonly readsAll?: boolean;
}

/** What real clients read from the system tables. */
export interface Catalog {
  readonly all: Databases;
  /** Without the passwords. */
  readonly accounts: AccountData;
  readonly version: string;
  /** The client's address. */
  readonly from: string;
}

export type SqlAnswer =
  /** Why the login failed, in the server's words. */
  | { readonly refused: string }
  | {
      readonly results: readonly Result[];
      /** The database in use afterwards. */
      readonly database?: string;
      readonly catalog?: Catalog;
      readonly left?: readonly string[];
      readonly error?: { kind: SqlError['kind']; subject: string };
      /** The statements after the one that failed. */
      readonly rest?: string;
    };

/** The properties in which database servers differ. */
export interface DatabaseServer<A extends Access> {
  readonly dialect: Dialect;
  readonly port: number;
  /** The file with the databases. */
  readonly file: string;
  /** The databases of a new server. */
  readonly fresh: Databases;
  readonly facts: () => Facts;
  readonly accountFiles: AccountFiles;
  /** Returns what the client may do, or why it's refused. `from` is its address. */
  readonly logIn: (request: SqlRequest, from: string, accounts: Accounts, all: Databases) => Co<A | string>;
  /** The statements about accounts. */
  readonly statements: readonly Statement<A>[];
  /** Answers a standby's request for a copy of the files. */
  readonly copy?: (request: HttpRequest, from: string) => unknown;
  /** Updates the files of a standby, which refuses changes by clients. */
  readonly follow?: (() => Co<void>) | undefined;
}

/** Statements that a standby refuses. */
const changing = /^(insert|update|delete|create|drop|alter|truncate|grant|revoke|vacuum|copy)\b/i;

/** Runs a statement, or one of the clients' commands that a start-up file needs. */
function run<A extends Access>(
  session: Session<A>,
  statement: string,
  isFile: boolean,
  own: readonly Statement<A>[],
): Result {
  const [, database] = (isFile && /^\\c(?:onnect)? +"?([\w-]+)/.exec(statement)) || [];
  if (database === undefined) {
    const text = statement.replace(/^\\(use [^;]*);?$/i, '$1');
    if (isFile && text.startsWith('\\')) throw new SqlError('beyond', text);
    return runStatement(session, text, own);
  }
  if (!Object.hasOwn(session.all, database)) throw new SqlError('database', database);
  session.database = database;
  return done('CONNECT');
}

/** Whether a start-up file goes on after an error, because a real server may well have accepted the statement. */
const isExcused = ({ kind }: SqlError, statement: string, hasSkipped: boolean, hasIgnored: boolean): boolean =>
  kind === 'beyond' ||
  (/^(duplicate|invalid)$/.test(kind) && !/^(create|drop)/i.test(statement)) ||
  (hasSkipped && /^(table|column|syntax|denied)$/.test(kind)) ||
  (hasIgnored && /^(grant|revoke)/i.test(statement));

/** The statements without the first transaction that has a ROLLBACK; undefined if there's none. */
function withoutRollback(statements: readonly string[]): string[] | undefined {
  const at = statements.findIndex((each) => /^(rollback|abort)\b/i.test(each));
  if (at < 0) return undefined;
  const first = statements.findLastIndex((each, n) => n < at && /^(begin|start)\b/i.test(each));
  const last = statements.findIndex((each, n) => n >= at && /^(commit|end|abort|rollback)\b(?!.*\bto\b)/i.test(each));
  return statements.filter((_, n) => n < (first < 0 ? at : first) || (last >= 0 && n > last));
}

/** Answers clients on the server's port. Every change is written to disk at once. */
export function serveSql<A extends Access>(self: Process, server: DatabaseServer<A>): void {
  const { dialect, port, file, fresh, facts, accountFiles, logIn, copy, follow } = server;
  const { files } = self.space;
  const read = (): Databases => (files.exists(file) ? (JSON.parse(files.readFile(file)) as Databases) : fresh);
  const statementsIn = memoized((text): readonly string[] => split(text, dialect).pieces);
  self.serve(port, function* (request, from) {
    const { method, body } = request;
    if (method === 'COPY' && copy) return { status: 200, headers: {}, body: copy(request, from) };
    if (method !== 'SQL') return { status: 400, headers: {}, body: '' };
    const { database, text, lenient = false, readsAll } = body as SqlRequest;
    const reply = (answer: SqlAnswer) => ({ status: 200, headers: {}, body: answer });
    if (follow && (text !== '' || readsAll)) yield* follow();
    const all = read();
    const accounts = new Accounts(readAccounts(self, accountFiles), self.host.olderRules?.has('servers are lenient'));
    const access = yield* logIn(body as SqlRequest, from, accounts, all);
    if (typeof access === 'string') return reply({ refused: access });
    if (readsAll)
      return reply({
        results: [],
        catalog: { all, accounts: accounts.publicData, version: String(facts()['version()']), from },
      });
    const session = new Session(all, database, facts(), dialect, access);
    const results: Result[] = [];
    const left: string[] = [];
    const statements = statementsIn(text);
    const others = !lenient && withoutRollback(statements);
    if (others) return reply({ results, rest: others.join(';\n'), error: { kind: 'rollback', subject: '' } });
    let [next, isChanged] = [0, !files.exists(file)];
    try {
      for (const statement of statements) {
        next++;
        if (follow && changing.test(statement)) throw new SqlError('standby', statement.split(/\s/)[0] ?? '');
        // Even an INSERT that fails uses up a number of its sequence.
        isChanged ||= changing.test(statement) || /setval\(/i.test(statement);
        try {
          results.push(run(session, statement, lenient, server.statements));
        } catch (error) {
          if (!lenient || !(error instanceof SqlError)) throw error;
          const hasIgnored = results.some((result) => 'ignored' in result);
          if (!isExcused(error, statement, left.length > 0, hasIgnored)) throw error;
          left.push(statement);
        }
      }
      return reply({ results, left, database: session.database });
    } catch (error) {
      if (!(error instanceof SqlError)) throw error;
      const rest = statements.slice(next).join(';\n');
      const { kind, subject } = error;
      return reply({ results, ...(rest && { rest }), error: { kind, subject }, database: session.database });
    } finally {
      if (isChanged) files.writeFile(file, JSON.stringify(all), { parents: true });
      if (accounts.isChanged) saveAccounts(files, accountFiles, accounts.data);
    }
  });
}
