import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { jsonIn } from '../../../text/json.ts';
import { actionsOf, condition, rowsOf, statement, type Database, type Statement, type Withdrawal } from './database.ts';

/* Links that stop working, and a journal that keeps a restored backup from bringing them back. */

/** Each change applies only to the state that it was made in, so repeating all of them in order changes nothing. */
const statementsOf = (change: Withdrawal): Statement[] =>
  'learner' in change
    ? [
        condition(
          'UPDATE learners SET token_hash = $3 WHERE class = $1 AND token_hash = $2 AND id = $4',
          ...[change.code, change.from, change.to, change.learner],
        ),
        statement('DELETE FROM tokens WHERE learner = $1', change.learner),
      ]
    : [
        condition(
          'UPDATE classes SET key_hash = $3, assistant_salt = $4, assistant_hash = $5 WHERE code = $1 AND key_hash = $2',
          ...[change.code, change.from, change.to, change.assistantSalt, change.assistantHash],
        ),
      ];

/** Returns false if the link has just been changed by someone else. Open streams check their keys again. */
export function withdraw(database: Database, change: Withdrawal): Promise<boolean> {
  database.noteWithdrawal?.(change);
  return database.write(statementsOf(change), [rowsOf(change.code), actionsOf(change.code)]);
}

/** Repeats the withdrawals in a file, in case the database is older than they are, and adds new ones to it. */
export async function withJournal(database: Database, file: string): Promise<Database> {
  const lines = existsSync(file) ? readFileSync(file, 'utf8').split('\n') : [];
  // A crash may have cut a line short.
  const changes = lines.flatMap((line) => (jsonIn(line) as Withdrawal | undefined) ?? []);
  await Promise.all(changes.map((change) => database.write(statementsOf(change))));
  return {
    ...database,
    noteWithdrawal: (change) => appendFileSync(file, `\n${JSON.stringify(change)}`, { mode: 0o600, flush: true }),
  };
}
