import type { HttpRequest, Process } from '../../host/index.ts';
import type { Co } from '../../sim/index.ts';
import { accountChange } from './accounts.ts';
import { Session, SqlError, type Databases, type Facts, type Result } from './engine.ts';

/** A client's request: its login, the database, and the SQL text. */
export interface SqlRequest {
  readonly user: string;
  readonly password: string;
  readonly database: string;
  readonly text: string;
  /** Skips statements that are not emulated, for files that were written for a real server. */
  readonly lenient?: true;
}

export type SqlAnswer =
  | { readonly refused: 'password' | 'database' }
  | {
      readonly results: readonly Result[];
      readonly left?: readonly string[];
      readonly error?: { kind: SqlError['kind']; subject: string };
      /** The statements after the one that failed. */
      readonly rest?: string;
    };

/** The properties in which database servers differ. */
export interface DatabaseServer {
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
const changing = /^(insert|update|delete|create|drop|alter|truncate|grant|revoke|vacuum)\b/i;

/** The statements of a text, without comments. Strings, and bodies between dollar signs, may contain semicolons. */
function statementsOf(text: string): string[] {
  const pieces = text.match(/'(?:[^']|'')*'|"[^"]*"|\$(\w*)\$[^]*?\$\1\$|--[^\n]*|\/\*[^]*?\*\/|[^]/g) ?? [];
  const all = [''];
  for (const piece of pieces)
    if (piece === ';') all.push('');
    else if (!/^(--|\/\*)/.test(piece)) all.push((all.pop() ?? '') + piece);
  return all.map((each) => each.trim()).filter((each) => each !== '');
}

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
  const { port, file, fresh, facts, admits, logRefusal, account, copy, follow } = server;
  const { files } = self.space;
  const read = (): Databases => (files.exists(file) ? (JSON.parse(files.readFile(file)) as Databases) : fresh);
  self.serve(port, function* (request, from) {
    const { method, body } = request;
    if (method === 'COPY' && copy) return { status: 200, headers: {}, body: copy(request, from) };
    if (method !== 'SQL') return { status: 400, headers: {}, body: '' };
    const { user, password, database, text, lenient } = body as SqlRequest;
    const reply = (answer: SqlAnswer) => ({ status: 200, headers: {}, body: answer });
    if (follow && text !== '') yield* follow();
    if (!admits(user, password, from)) {
      if (logRefusal) yield* logRefusal(user, password);
      return reply({ refused: 'password' });
    }
    const all = read();
    if (database !== '' && !(database in all)) return reply({ refused: 'database' });
    const session = new Session(all, database, facts());
    const results: Result[] = [];
    const left: string[] = [];
    const statements = statementsOf(text);
    const others = !lenient && withoutRollback(statements);
    if (others) return reply({ results, rest: others.join(';\n'), error: { kind: 'rollback', subject: '' } });
    try {
      for (const statement of statements) {
        if (follow && changing.test(statement)) throw new SqlError('standby', statement.split(/\s/)[0] ?? '');
        const change = accountChange(statement);
        if (change) account(change.user ?? user, change.password);
        try {
          results.push(change ? { done: change.done, count: 0 } : session.run(statement));
        } catch (error) {
          // A duplicate may be the result of a statement that was left out, such as TRUNCATE.
          if (!lenient || !(error instanceof SqlError) || !['beyond', 'duplicate'].includes(error.kind)) throw error;
          left.push(statement);
        }
      }
      return reply({ results, left });
    } catch (error) {
      if (!(error instanceof SqlError)) throw error;
      const rest = statements.slice(results.length + left.length + 1).join(';\n');
      return reply({ results, ...(rest && { rest }), error: { kind: error.kind, subject: error.subject } });
    } finally {
      if (!files.exists(file) || results.some((result) => 'done' in result))
        files.writeFile(file, JSON.stringify(all), { parents: true });
    }
  });
}
