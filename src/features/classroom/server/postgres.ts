import pg from 'pg';
import { statement, type Change, type Database, type Statement } from './database.ts';
import { GroupCommit } from './group-commit.ts';
import { upToDate, versionTable } from './schema.ts';

const channel = 'swarmbox_class';
/** Milliseconds before connecting again, and between two checks that the connection for notifications still answers. */
const [reconnectAfter, checkEvery] = [500, 30_000];
/** Milliseconds after which PostgreSQL ends a transaction that has gone quiet: less than others wait for its locks. */
const abandonedAfter = 3_000;
/**
 * PostgreSQL allows 8,000 bytes for a notification. A longer list of changes is sent as an empty one: any class may
 * have changed.
 */
const payloadLimit = 7_900;

/**
 * An error of one statement (class 22: a value that PostgreSQL refuses, such as a NUL character; 23: a constraint), or
 * one that a retry cures (class 40: a conflict between two servers).
 */
const isOwnFault = (error: unknown): boolean => /^(22|23|40)/.test((error as { code?: string }).code ?? '');

/**
 * A PostgreSQL database, which several servers can share.
 * @param url `postgres://user:password@host:port/database`
 * @param answerWithin milliseconds after which a silent connection counts as lost. A page waits ten seconds for its
 *   answer.
 */
export async function openPostgres(url: string, answerWithin = 5_000): Promise<Database> {
  // By default, 64-bit numbers arrive as text; none above 2^53 occurs here.
  pg.types.setTypeParser(pg.types.builtins.INT8, Number);
  const settings: pg.ClientConfig = {
    connectionString: url,
    connectionTimeoutMillis: answerWithin,
    query_timeout: answerWithin,
    // Load balancers forget connections that were quiet: a swarm's after 900 seconds.
    keepAlive: true,
    keepAliveInitialDelayMillis: 60_000,
  };
  const pool = new pg.Pool({ ...settings, max: 8 });
  // Without error listeners, a lost connection would end the server. The statement that uses it fails, and the pool
  // makes another.
  pool.on('error', () => undefined);
  pool.on('connect', (connection) => connection.on('error', () => undefined));

  const setUp = await pool.connect();
  try {
    // Lock, because several servers may start at the same time.
    await setUp.query('BEGIN; SELECT pg_advisory_xact_lock(7492)');
    await setUp.query(versionTable);
    const { rows } = await setUp.query<{ version: number }>('SELECT version FROM schema_version');
    for (const sql of upToDate('postgres', rows[0]?.version)) await setUp.query(sql);
    await setUp.query('COMMIT');
  } finally {
    // Closing the connection rolls back an open transaction.
    setUp.release(true);
  }

  const commit = async (writes: readonly (readonly Statement[])[], changes: readonly Change[]): Promise<boolean[]> => {
    const connection = await pool.connect();
    let broken = false;
    try {
      // With READ COMMITTED, statements see what the lock's previous holder wrote. The timeout frees the locks of a
      // server that has lost its network, which would otherwise block its classes on all other servers.
      await connection.query(
        `BEGIN ISOLATION LEVEL READ COMMITTED; SET LOCAL idle_in_transaction_session_timeout = ${abandonedAfter}`,
      );
      if (changes.length > 0) await run(connection, [lockClasses(changes)]);
      const written: boolean[] = [];
      for (const statements of writes) written.push(await run(connection, statements));
      if (changes.length > 0) {
        const payload = JSON.stringify(changes);
        await connection.query('SELECT pg_notify($1, $2)', [channel, payload.length > payloadLimit ? '' : payload]);
      }
      await connection.query('COMMIT');
      return written;
    } catch (error) {
      // Errors of the server have a code. After any other, the connection may still owe an answer.
      broken = !(error instanceof pg.DatabaseError);
      if (!broken) await connection.query('ROLLBACK').catch(() => (broken = true));
      throw error;
    } finally {
      connection.release(broken);
    }
  };

  const changeListener = new ChangeListener(settings);
  const commits = new GroupCommit(commit, isOwnFault);
  return {
    read: async <Row>(sql: string, ...values: Statement['values']) => {
      const { rows } = await pool.query({ name: nameOf(sql), text: sql, values: [...values] });
      return rows as Row[];
    },
    write: (statements, changes) => commits.write(statements, changes),
    // PostgreSQL reuses the space of deleted rows by itself.
    purge: () => Promise.resolve(),
    listen: (listener) => changeListener.listen(listener),
    close: async () => {
      await changeListener.close();
      await pool.end();
    },
  };
}

/** Locks classes until the transaction ends. All servers take the locks in the same order, so they cannot deadlock. */
const lockClasses = (changes: readonly Change[]): Statement =>
  statement(
    `SELECT pg_advisory_xact_lock(7492, key)
    FROM (SELECT DISTINCT hashtext(code) AS key FROM json_array_elements_text($1) AS code ORDER BY key) AS keys`,
    JSON.stringify(changes.map(({ code }) => code)),
  );

/** Runs the statements of one write. Resolves to false if its condition does not hold. */
async function run(connection: pg.PoolClient, statements: readonly Statement[]): Promise<boolean> {
  for (const { sql, values, isCondition } of statements) {
    const { rowCount } = await connection.query({ name: nameOf(sql), text: sql, values: [...values] });
    if (isCondition && rowCount === 0) return false;
  }
  return true;
}

const names = new Map<string, string>();

/** The name under which a connection keeps a statement prepared. */
function nameOf(sql: string): string {
  let name = names.get(sql);
  if (name === undefined) names.set(sql, (name = `s${names.size}`));
  return name;
}

/** Learns from PostgreSQL which classes have changed, on any server. It gets no rows: the listeners read them. */
class ChangeListener {
  readonly #settings: pg.ClientConfig;
  readonly #listeners: ((changes: readonly Change[] | undefined) => void)[] = [];
  #client: pg.Client | undefined;
  #closed = false;

  constructor(settings: pg.ClientConfig) {
    this.#settings = settings;
    void this.#connect();
  }

  listen(listener: (changes: readonly Change[] | undefined) => void): void {
    this.#listeners.push(listener);
  }

  async close(): Promise<void> {
    this.#closed = true;
    await this.#client?.end();
  }

  async #connect(): Promise<void> {
    if (this.#closed) return;
    const client = new pg.Client(this.#settings);
    this.#client = client;
    let lost = false;
    const again = (): void => {
      if (lost) return;
      lost = true;
      clearInterval(check);
      void client.end().catch(() => undefined);
      setTimeout(() => void this.#connect(), reconnectAfter);
    };
    const check = setInterval(() => void client.query('SELECT 1').catch(again), checkEvery);
    client.on('error', again);
    client.on('end', again);
    client.on('notification', ({ payload }) =>
      this.#notify(payload ? (JSON.parse(payload) as readonly Change[]) : undefined),
    );
    try {
      await client.connect();
      await client.query(`LISTEN ${channel}`);
      // Changes may have been missed while there was no connection.
      this.#notify(undefined);
    } catch {
      again();
    }
  }

  #notify(changes: readonly Change[] | undefined): void {
    for (const listener of this.#listeners) listener(changes);
  }
}
