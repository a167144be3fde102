import { NetError, type Process } from '../../host/index.ts';
import type { Co } from '../../sim/index.ts';
import type { Cell, Dialect, Result } from './model.ts';
import { split } from './script.ts';
import type { SqlAnswer, SqlRequest } from './server.ts';

/** Sends SQL to a database server. Returns the text of the network error if it cannot be reached. */
export function* askSql(
  self: Process,
  host: string,
  port: number,
  request: SqlRequest,
): Co<SqlAnswer | NetError['fault']> {
  try {
    const head = { method: 'SQL', target: '/', headers: {}, body: request };
    return (yield* self.request(`tcp://${host}:${port}`, head, true)).body as SqlAnswer;
  } catch (error) {
    if (error instanceof NetError) return error.fault;
    throw error;
  }
}

/** What a client does with its input. Each function returns whether to go on. */
export interface Conversation {
  readonly dialect: Dialect;
  /** @param isContinued whether a statement has been begun */
  readonly prompt: (isContinued: boolean) => string;
  /** Sends statements to the server. */
  readonly sql: (text: string) => Co<boolean>;
  /** Runs a command of the client's own, such as `\dt`. */
  readonly command: (line: string) => Co<boolean>;
}

function* runPieces(pieces: readonly string[], { sql, command }: Conversation): Co<boolean> {
  let batch: string[] = [];
  for (const [i, piece] of pieces.entries()) {
    if (piece.startsWith('\\')) {
      if (!(yield* command(piece.replace(/\s*;$/, '')))) return false;
      continue;
    }
    batch.push(piece);
    if (pieces[i + 1]?.startsWith('\\') === false) continue;
    if (!(yield* sql(batch.join(';\n')))) return false;
    batch = [];
  }
  return true;
}

/** Runs a script, or else standard input as it arrives, with prompts on a terminal. */
export function* converse(self: Process, conversation: Conversation, script?: string): Co<void> {
  let text = script ?? '';
  for (;;) {
    if (script === undefined && self.stdin.terminal) yield* self.print(conversation.prompt(text !== ''));
    const typed = script === undefined ? yield* self.stdin.read() : '';
    const { pieces, rest } = split((text + typed).replace(/^\uFEFF/, ''), conversation.dialect, typed === '');
    if (!(yield* runPieces(pieces, conversation)) || typed === '') return;
    text = rest.trim() === '' ? '' : rest;
  }
}

export const cellText = (cell: Cell, none: string): string => (cell === null ? none : String(cell));

export const isRows = (result: Result): result is Extract<Result, { columns: unknown }> => 'columns' in result;

export const NO_ROLLBACK = 'ROLLBACK is not emulated by Swarmbox, so a transaction that is sent with it is not run';

/** Says which parts of the statements had no effect, or another one than on a real server. */
export function* warnOfLimits(self: Process, name: string, results: readonly Result[]): Co<void> {
  for (const what of new Set(results.flatMap((result) => (isRows(result) ? [] : (result.ignored ?? [])))))
    yield* self.printError(`${name}: ${what} is not emulated by Swarmbox and has no effect.\n`);
  if (results.some((result) => !isRows(result) && /^(BEGIN|START)/.test(result.done)))
    yield* self.printError(
      `${name}: transactions are not emulated by Swarmbox, so each statement takes effect at once.\n`,
    );
}
