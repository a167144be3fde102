import type { HttpRequest, Process } from '../../host/index.ts';
import type { Co } from '../../sim/index.ts';
import { accountChange } from './accounts.ts';
import { runStatement } from './engine.ts';
import { done, SqlError, type Databases, type Dialect, type Facts, type Result } from './model.ts';
import { split } from './script.ts';
import { Session } from './session.ts';

/** A client's request: its login, the database, and the SQL text. */
export interface SqlRequest {
  readonly user: string;
  readonly password: string;
  readonly database: string;
  readonly text: string;
  /** Skips statements that are not emulated, for files that were written for a real server. */
  readonly lenient?: true;
  /** Asks for all databases, in place of the queries with which real clients read the system tables. */
  readonly readsAll?: boolean;
}

export type SqlAnswer =
  | { readonly refused: 'password' | 'database' }
  | {
      readonly results: readonly Result[];
      /** The database in use afterwards. */
      readonly database?: string;
      readonly all?: Databases;
      readonly version?: string;
      readonly left?: readonly string[];
      readonly error?: { kind: SqlError['kind']; subject: string };
      /** The statements after the one that failed. */
      readonly rest?: string;
    };

/** The properties in which database servers differ. */
export interface DatabaseServer {
  readonly dialect: Dialect;
  readonly port: number;
  /** The file with the databases. */
  readonly file: string;
  /** The databases of a new server. */
  readonly fresh: Databases;
  readonly facts: () => Facts;
  /** Whether a client may log in; `from` is its address. */
  readonly admits: (user: string, password: string, from: string) => boolean;
  /** Logs a login that was refused. */
  readonly logRefusal?: (user: string, password: string) => Co<void>;
  /** Sets the password of a user, or (undefined) removes it. */
  readonly account: (user: string, password: string | undefined) => void;
  /** Answers a standby's request for a copy of the files. */
  readonly copy?: (request: HttpRequest, from: string) => unknown;
  /** Updates the files of a standby, which refuses changes by clients. */
  readonly follow?: (() => Co<void>) | undefined;
}

/** Statements that a standby refuses. */
const changing = /^(insert|update|delete|create|drop|alter|truncate|grant|revoke|vacuum|copy)\b/i;

/** Runs a statement, or one of the clients' commands that a start-up file needs. */
function run(session: Session, statement: string, isFile: boolean): Result {
  const [, database] = (isFile && /^\\c(?:onnect)? +"?([\w-]+)/.exec(statement)) || [];
  if (database === undefined) {
    const text = statement.replace(/^\\(use [^;]*);?$/i, '$1');
    if (isFile && text.startsWith('\\')) throw new SqlError('beyond', text);
    return runStatement(session, text);
  }
  if (!Object.hasOwn(session.all, database)) throw new SqlError('database', database);
  session.database = database;
  return done('CONNECT');
}

/** Whether a start-up file goes on after an error, because a real server may well have accepted the statement. */
const isExcused = ({ kind }: SqlError, statement: string, hasSkipped: boolean): boolean =>
  kind === 'beyond' ||
  (/^(duplicate|invalid)$/.test(kind) && !/^(create|drop)/i.test(statement)) ||
  (hasSkipped && /^(table|column|syntax)$/.test(kind));

/** The statements without the first transaction that has a ROLLBACK; undefined if there's none. */
function withoutRollback(statements: readonly string[]): string[] | undefined {
  const at = statements.findIndex((each) => /^(rollback|abort)\b/i.test(each));
  if (at < 0) return undefined;
  const first = statements.findLastIndex((each, n) => n < at && /^(begin|start)\b/i.test(each));
  const last = statements.findIndex((each, n) => n >= at && /^(commit|end|abort|rollback)\b(?!.*\bto\b)/i.test(each));
  return statements.filter((_, n) => n < (first < 0 ? at : first) || (last >= 0 && n > last));
}

/** Answers clients on the server's port. Every change is written to disk at once. */
export function serveSql(self: Process, server: DatabaseServer): void {
  const { dialect, port, file, fresh, facts, admits, logRefusal, account, copy, follow } = server;
  const { files } = self.space;
  const read = (): Databases => (files.exists(file) ? (JSON.parse(files.readFile(file)) as Databases) : fresh);
  self.serve(port, function* (request, from) {
    const { method, body } = request;
    if (method === 'COPY' && copy) return { status: 200, headers: {}, body: copy(request, from) };
    if (method !== 'SQL') return { status: 400, headers: {}, body: '' };
    const { user, password, database, text, lenient = false, readsAll } = body as SqlRequest;
    const reply = (answer: SqlAnswer) => ({ status: 200, headers: {}, body: answer });
    if (follow && (text !== '' || readsAll)) yield* follow();
    if (!admits(user, password, from)) {
      if (logRefusal) yield* logRefusal(user, password);
      return reply({ refused: 'password' });
    }
    const all = read();
    if (database !== '' && !(database in all)) return reply({ refused: 'database' });
    if (readsAll) return reply({ results: [], all, version: String(facts()['version()']) });
    const session = new Session(all, database, facts(), dialect);
    const results: Result[] = [];
    const left: string[] = [];
    const statements = split(text, dialect).pieces;
    const others = !lenient && withoutRollback(statements);
    if (others) return reply({ results, rest: others.join(';\n'), error: { kind: 'rollback', subject: '' } });
    let [next, isChanged] = [0, !files.exists(file)];
    try {
      for (const statement of statements) {
        next++;
        if (follow && changing.test(statement)) throw new SqlError('standby', statement.split(/\s/)[0] ?? '');
        const change = accountChange(statement);
        if (change) account(change.user ?? user, change.password);
        // Even an INSERT that fails uses up a number of its sequence.
        isChanged ||= changing.test(statement) || /setval\(/i.test(statement);
        try {
          results.push(change ? done(change.done) : run(session, statement, lenient));
        } catch (error) {
          if (!lenient || !(error instanceof SqlError) || !isExcused(error, statement, left.length > 0)) throw error;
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
    }
  });
}
