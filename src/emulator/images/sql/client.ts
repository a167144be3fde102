import { NetError, type Process } from '../../host/index.ts';
import type { Co } from '../../sim/index.ts';
import type { Cell, Result } from './engine.ts';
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

/** Reads statements from a prompt or a pipe, one by one, until the end of the input. */
export function* converse(
  self: Process,
  prompts: readonly [first: string, more: string],
  run: (text: string) => Co<boolean>,
): Co<void> {
  let text = '';
  for (;;) {
    if (self.stdin.terminal) yield* self.print(text === '' ? prompts[0] : prompts[1]);
    const typed = yield* self.stdin.read();
    if (typed === '') {
      if (text.trim() !== '') yield* run(text.trim());
      return;
    }
    text += typed;
    const whole = /;\s*$/.test(text) || /^\s*(\\|exit|quit)/i.test(text);
    if (text.trim() === '') text = '';
    else if (whole) {
      if (!(yield* run(text.trim()))) return;
      text = '';
    }
  }
}

export const cellText = (cell: Cell, none: string): string => (cell === null ? none : String(cell));

export const isRows = (result: Result): result is Extract<Result, { columns: unknown }> => 'columns' in result;

export const NO_ROLLBACK = 'ROLLBACK is not emulated by Swarmbox, so a transaction that is sent with it is not run';

export function* warnOfTransactions(self: Process, name: string, results: readonly Result[]): Co<void> {
  if (results.some((result) => !isRows(result) && /^(BEGIN|START)/.test(result.done)))
    yield* self.printError(
      `${name}: transactions are not emulated by Swarmbox, so each statement takes effect at once.\n`,
    );
}
