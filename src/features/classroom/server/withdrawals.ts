import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { jsonIn } from '../../../text/json.ts';
import {
  actionsOf,
  condition,
  rowsOf,
  statement,
  type Database,
  type NotedWithdrawal,
  type Statement,
  type Withdrawal,
} from './database.ts';
import { hash, newSecret } from './secrets.ts';

/*
 * Links that stop working, and a journal that keeps a restored backup from bringing them back. Each server has its own
 * copy, and fills it from the table `withdrawals`, so any one of them is enough.
 */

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

const record = (change: NotedWithdrawal): Statement =>
  statement(
    'INSERT INTO withdrawals VALUES ($1, $2, $3) ON CONFLICT DO NOTHING',
    ...[change.id, change.code, JSON.stringify(change)],
  );

/** Returns false if the link has just been changed by someone else. Open streams check their keys again. */
export function withdraw(database: Database, change: Withdrawal): Promise<boolean> {
  const [noted, { code }] = [{ ...change, id: newSecret(), at: Date.now() }, change];
  database.noteWithdrawal?.(noted);
  return database.write(
    [...statementsOf(noted), record(noted)],
    [rowsOf(code), actionsOf(code), { code, what: 'withdrawals' }],
  );
}

function readJournal(file: string): NotedWithdrawal[] {
  const lines = existsSync(file) ? readFileSync(file, 'utf8').split('\n') : [];
  return lines.flatMap((line, i) => {
    // A crash may have cut a line short, and earlier releases wrote no ID or time.
    const change = jsonIn(line) as Withdrawal | undefined;
    return change ? { id: hash(`${i} ${line}`), at: 0, ...change } : [];
  });
}

const append = (file: string, change: NotedWithdrawal): void =>
  appendFileSync(file, `\n${JSON.stringify(change)}`, { mode: 0o600, flush: true });

const recordedIn = async (database: Database): Promise<NotedWithdrawal[]> =>
  (await database.read<{ body: string }>('SELECT body FROM withdrawals')).map(
    ({ body }) => JSON.parse(body) as NotedWithdrawal,
  );

function without(changes: readonly NotedWithdrawal[], others: readonly NotedWithdrawal[]): NotedWithdrawal[] {
  const known = new Set(others.map(({ id }) => id));
  return changes.filter(({ id }) => !known.has(id));
}

/** Repeats all withdrawals of each class for which the journal has one that the database lacks. */
async function repeatLost(database: Database, journal: readonly NotedWithdrawal[]): Promise<void> {
  const recorded = await recordedIn(database);
  const lost = without(journal, recorded);
  const classes = await database.read<{ code: string }>('SELECT code FROM classes');
  const codes = new Set(classes.map(({ code }) => code).filter((code) => lost.some((each) => each.code === code)));
  const changes = [...journal, ...without(recorded, journal)]
    .filter(({ code }) => codes.has(code))
    .sort((a, b) => a.at - b.at);
  await Promise.all(changes.map((change) => database.write(statementsOf(change))));
  await database.write(changes.map(record));
}

/**
 * Repeats the withdrawals in a file, in case the database is older than they are, and adds those of all servers to it.
 * @param onFailure hears why the file can't be written. Links are withdrawn all the same.
 */
export async function withJournal(
  database: Database,
  file: string,
  onFailure?: (error: Error) => void,
): Promise<Database> {
  const note = (change: NotedWithdrawal): void => {
    try {
      append(file, change);
    } catch (error) {
      onFailure?.(error as Error);
    }
  };
  const catchUp = async (): Promise<void> => without(await recordedIn(database), readJournal(file)).forEach(note);
  await repeatLost(database, readJournal(file));
  await catchUp();
  database.listen((changes) => {
    // A database that is down calls again when it's back.
    if (changes?.some(({ what }) => what === 'withdrawals') ?? true) catchUp().catch(() => undefined);
  });
  return { ...database, noteWithdrawal: note };
}
