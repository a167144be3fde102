import type { Process, Program } from '../../host/index.ts';
import { second, type Co, type Micros } from '../../sim/index.ts';
import { execRest, untilSignal } from '../shared/daemon.ts';
import { clockTime, dateOf, millis } from '../shared/dates.ts';
import { claimMemory } from '../shared/memory.ts';
import { orTaken } from '../shared/port-taken.ts';
import { isReadOnly } from '../shared/read-only.ts';
import { Accounts, saveAccounts } from './accounts.ts';
import type { Databases } from './model.ts';
import { PostgresAccess, SERVER } from './postgres-access.ts';
import { roleStatements } from './postgres-roles.ts';
import { askSql } from './client.ts';
import { table } from './psql-table.ts';
import { errorText } from './psql.ts';
import { copyFor, filesOf, follow, ownRules, primaryOf, writeNotes } from './replication.ts';
import { serveSql } from './server.ts';
import { firstStart, leftOut } from '../shared/start-files.ts';
import { EntrypointStopped, setting } from './setting.ts';

const noPassword = `Error: Database is uninitialized and superuser password is not specified.
       Set one, for example by "-e POSTGRES_PASSWORD=password" on "docker run".

       With "POSTGRES_HOST_AUTH_METHOD=trust" there is none, and everybody who
       reaches the server may do everything.
`;

/** The output of initdb. */
const initialised = (
  data: string,
): string => `The files belonging to this database system will be owned by user "postgres".
This user must also own the server process.

The database cluster will be initialized with locale "en_US.utf8".
The default database encoding has accordingly been set to "UTF8".
The default text search configuration will be set to "english".

Data page checksums are disabled.

fixing permissions on existing directory ${data} ... ok
creating subdirectories ... ok
selecting dynamic shared memory implementation ... posix
selecting default "max_connections" ... 100
selecting default "shared_buffers" ... 128MB
selecting default time zone ... Etc/UTC
creating configuration files ... ok
running bootstrap script ... ok
performing post-bootstrap initialization ... ok
syncing data to disk ... ok


Success. You can now start the database server using:

    pg_ctl -D ${data} -l logfile start

`;

const stamp = (at: Micros): string => `${dateOf(at)} ${clockTime(at)}.${millis(at)} UTC`;

/** The server's version in its log and in SQL's `version()`. */
const build = (version: string): string =>
  `PostgreSQL ${version} on x86_64-pc-linux-gnu, compiled by gcc (Debian 12.2.0-14+deb12u1) 12.2.0, 64-bit`;

const folderOf = ({ argv, env }: Process): string =>
  /(?:^| )-D ?(\S+)/.exec(argv.join(' '))?.[1] ?? env.get('PGDATA') ?? '/var/lib/postgresql/data';

/**
 * The error of the server without the entrypoint, which creates the data folder and changes the user; undefined if it
 * can start.
 */
function alone(self: Process): string | undefined {
  if (self.user.uid === 0)
    return `"root" execution of the PostgreSQL server is not permitted.
The server must be started under an unprivileged user ID to prevent
possible system security compromise.  See the documentation for
more information on how to properly start the server.
`;
  const data = folderOf(self);
  return self.space.files.exists(filesOf(data).version)
    ? undefined
    : `postgres: could not access the server configuration file "${data}/postgresql.conf": No such file or directory\n`;
}

/** Another program has the server's port. */
function unbound(port: number, { clock }: Process): string {
  const say = (text: string): string => `${stamp(clock.now)} [1] ${text}\n`;
  return (
    say('LOG:  could not bind IPv4 address "0.0.0.0": Address already in use') +
    say(`HINT:  Is another postmaster already running on port ${port}? If not, wait a few seconds and retry.`) +
    say('WARNING:  could not create listen socket for "*"') +
    say('FATAL:  could not create any TCP/IP sockets')
  );
}

/** The entrypoint of the postgres images with the server, and the server alone. */
export const server = (version: string): Program =>
  function* (self) {
    if (/^(-V|--version)$/.test(self.argv[self.argv[1] === 'postgres' ? 2 : 1] ?? '')) {
      yield* self.print(`postgres (PostgreSQL) ${version}\n`);
      return 0;
    }
    if (self.argv[0]?.endsWith('postgres')) {
      const refusal = alone(self);
      if (refusal !== undefined) {
        yield* self.printError(refusal);
        return self.user.uid === 0 ? 1 : 2;
      }
      self.argv = ['docker-entrypoint.sh', 'postgres', ...self.argv.slice(1)];
    }
    if (self.argv[1] !== 'postgres' && !self.argv[1]?.startsWith('-')) return yield* execRest(self);
    try {
      return yield* orTaken(() => serve(self, version), unbound)(self);
    } catch (error) {
      if (error instanceof EntrypointStopped) return 1;
      throw error;
    }
  };

/** From 18 on the images refuse the mount that older ones had. */
const oldMount = `Error: in 18+, these Docker images are configured to store database data in a
       folder named after the major version: /var/lib/postgresql/18/docker

       Here is a mount that older versions used:
         /var/lib/postgresql/data (unused mount/volume)

       Mount the volume at /var/lib/postgresql instead. Data of an older version
       must be upgraded first, with "pg_upgrade".
`;

/** How the log names the entrypoint's rule for remote clients; empty if pg_hba.conf no longer has it. */
function matchedRule(rules: string, path: string, version: string): string {
  const lines = rules.split('\n');
  const at = lines.findIndex((line) => line.startsWith('host all all all '));
  const file = Number(majorOf(version)) >= 16 ? `file "${path}"` : 'pg_hba.conf';
  return at < 0 ? '' : `Connection matched ${file} line ${at + 1}: "${lines[at]}"`;
}

function* serve(self: Process, version: string): Co<number> {
  const { files } = self.space;
  const both = (text: string): string => `error: ${text.replace('Both', 'both')}\n`;
  const password = yield* setting(self, 'POSTGRES_PASSWORD', both);
  const user = (yield* setting(self, 'POSTGRES_USER', both)) || 'postgres';
  const database = (yield* setting(self, 'POSTGRES_DB', both)) || user;
  const data = folderOf(self);
  const trust = self.env.get('POSTGRES_HOST_AUTH_METHOD') === 'trust';
  const { databases: file, accounts: accountFiles, hba } = filesOf(data);
  const say = (text: string, pid = 1): string => `${stamp(self.clock.now)} [${pid}] LOG:  ${text}\n`;
  const words = self.argv.join(' ');
  const rules = /(?:-c ?|--)hba_file=(\S+)/.exec(words)?.[1] ?? hba;
  const port = Number(/(?:^| )(?:-p ?|(?:-c ?|--)port=)(\d+)/.exec(words)?.[1] ?? self.env.get('PGPORT') ?? 5432);
  // PostgreSQL turns keepalive on for every client. The setting's default, 0, means the kernel's.
  const [, idle, minutes] = /(?:-c ?|--)tcp[_-]keepalives[_-]idle=(\d+)(min)?/.exec(words) ?? [];
  self.onAccept((connection) => connection.setKeepAlive(Number(idle) * (minutes ? 60 : 1) * second || undefined));
  const major = Number(majorOf(version));
  let listens = false;
  /** Each connection is served by a process of its own. */
  let backend = 60;
  /** Logs a refused login, and returns what the client is told. */
  function* refuse(why: string, detail = ''): Co<string> {
    const prefix = `${stamp(self.clock.now)} [${++backend}]`;
    yield* self.printError(`FATAL:  ${why}\n${detail && `DETAIL:  ${detail}\n`}`.replace(/^(?=\w)/gm, `${prefix} `));
    return `FATAL:  ${why}`;
  }
  const listen = (primary?: ReturnType<typeof primaryOf>): void => {
    const trustsAll =
      files.exists(rules) && /^host\s+all\s+all\s+all\s+(\S+)/m.exec(files.readFile(rules))?.[1] === 'trust';
    serveSql(self, {
      dialect: 'postgres',
      port,
      file,
      fresh: {},
      facts: () => ({
        'version()': build(version),
        'now()': `${stamp(self.clock.now).slice(0, -4)}+00`,
        'pg_is_in_recovery()': primary ? 't' : 'f',
      }),
      copy: (request, from) => copyFor(self, data, rules, request, from),
      follow:
        primary &&
        function* () {
          yield* follow(self, data, primary);
        },
      accountFiles,
      statements: roleStatements,
      *logIn({ user: name, password: given, database: wanted }, from, accounts, all) {
        const isTrusted = trust || trustsAll || from === '127.0.0.1';
        // A client that has no password hangs up when it's asked for one, which the server doesn't log.
        if (!isTrusted && given === '') return 'fe_sendauth: no password supplied';
        if (isTrusted || given === accounts.passwords.get(name)) {
          const access = new PostgresAccess(accounts, name, all, major);
          const why = access.refusalAt(wanted);
          return why === undefined ? access : yield* refuse(why);
        }
        const role = accounts.passwords.has(name) ? '' : `Role "${name}" does not exist.\n\t`;
        const detail = role + matchedRule(files.exists(rules) ? files.readFile(rules) : '', rules, version);
        return yield* refuse(`password authentication failed for user "${name}"`, detail);
      },
    });
    listens = true;
  };
  const sockets =
    /(?:^| )(?:-k ?|(?:-c ?|--)unix_socket_directories=)([^\s,]*)/.exec(words)?.[1] ?? '/var/run/postgresql';
  const lock = `${sockets}/.s.PGSQL.${port}.lock`;
  const unlocked =
    sockets.startsWith('/') && isReadOnly(self, lock)
      ? `${stamp(self.clock.now)} [1] FATAL:  could not create lock file "${lock}": Read-only file system\n${say('database system is shut down')}`
      : undefined;
  yield* claimMemory(self, 'postgres', version);
  if (files.exists(`${data}/PG_VERSION`)) {
    const written = files.readFile(`${data}/PG_VERSION`).trim();
    yield* self.print('\nPostgreSQL Database directory appears to contain a database; Skipping initialization\n\n');
    if (written !== majorOf(version)) {
      yield* self.printError(
        `${stamp(self.clock.now)} [1] FATAL:  database files are incompatible with server\n${stamp(self.clock.now)} [1] DETAIL:  The data directory was initialized by PostgreSQL version ${written}, which is not compatible with this version ${version}.\n`,
      );
      return 1;
    }
  } else {
    if (password === '' && !trust) {
      yield* self.printError(noPassword);
      return 1;
    }
    const isMounted = files.mounts.some(({ target }) => target === '/var/lib/postgresql/data');
    if (/^\/var\/lib\/postgresql\/\d+\/docker$/.test(data) && major >= 18 && isMounted) {
      yield* self.printError(oldMount);
      return 1;
    }
    yield* self.print(initialised(data));
    yield* self.sleep(1.2 * second);
    const fresh: Databases = { postgres: {}, [database]: {} };
    files.writeFile(`${data}/PG_VERSION`, `${majorOf(version)}\n`, { parents: true });
    files.writeFile(hba, ownRules(self.env.get('POSTGRES_HOST_AUTH_METHOD') ?? 'scram-sha-256'));
    writeNotes(files, data);
    const accounts = new Accounts({ passwords: { [user]: password }, grants: [] });
    for (const attribute of ['SUPERUSER', 'CREATEROLE', 'CREATEDB', 'REPLICATION', 'BYPASSRLS'])
      accounts.grant(user, attribute, SERVER);
    for (const name of Object.keys(fresh)) new PostgresAccess(accounts, user, fresh, major).created(name);
    saveAccounts(files, accountFiles, accounts.data);
    files.writeFile(file, JSON.stringify(fresh), { parents: true });
    if (unlocked) {
      yield* self.print(`waiting for server to start....${unlocked} stopped waiting\n`);
      yield* self.printError('pg_ctl: could not start server\nExamine the log output.\n');
      return 1;
    }
    yield* self.print('waiting for server to start.... done\nserver started\n\n');
    listen();
    self.env.set('PGPASSWORD', password);
    const status = yield* firstStart(self, {
      note: (text) => self.print(`\n${text}\n`),
      failed: 3,
      *sql(text, path) {
        const request = { user, password, database, text, lenient: true } as const;
        const answer = yield* askSql(self, '127.0.0.1', port, request);
        if (typeof answer === 'string' || 'refused' in answer) return false;
        const layout = { bare: false, loose: false, mark: '|' };
        yield* self.print(answer.results.map((result) => table(result, layout)).join(''));
        yield* self.printError(leftOut(answer.left));
        if (answer.error) yield* self.printError(`psql:${path}:1: ERROR:  ${errorText(answer.error)}\n`);
        return !answer.error;
      },
    });
    if (status !== 0) return status;
    self.env.delete('PGPASSWORD');
    yield* self.print(
      '\n\nwaiting for server to shut down.... done\nserver stopped\n\nPostgreSQL init process complete; ready for start up.\n\n',
    );
  }
  if (unlocked) {
    yield* self.printError(unlocked);
    return 1;
  }
  self.argv = self.argv[1] === 'postgres' ? self.argv.slice(1) : ['postgres', ...self.argv.slice(1)];
  const primary = primaryOf(files, data);
  if (!listens) listen(primary);
  yield* self.printError(
    say(`starting ${build(version)}`) +
      say(`listening on IPv4 address "0.0.0.0", port ${port}`) +
      say(`listening on IPv6 address "::", port ${port}`) +
      say(`listening on Unix socket "/var/run/postgresql/.s.PGSQL.${port}"`) +
      say(`database system was shut down at ${dateOf(self.clock.now)} ${clockTime(self.clock.now)} UTC`, 62) +
      (primary ? say('entering standby mode', 62) + say('consistent recovery state reached at 0/3000100', 62) : '') +
      say(`database system is ready to accept ${primary ? 'read-only ' : ''}connections`),
  );
  if (primary) {
    const fault = yield* follow(self, data, primary);
    yield* self.printError(
      fault === undefined
        ? say('started streaming WAL from primary at 0/4000000 on timeline 1', 63)
        : say(fault, 63).replace('LOG:  ', 'FATAL:  could not connect to the primary server: '),
    );
  }
  const signal = yield* untilSignal(self, ['SIGTERM', 'SIGINT']);
  yield* self.printError(
    say(`received ${signal === 'SIGINT' ? 'fast' : 'smart'} shutdown request`) +
      say('shutting down', 60) +
      say('database system is shut down'),
  );
  return 0;
}

const majorOf = (version: string): string =>
  Number(version.split('.')[0]) < 10 ? version.split('.').slice(0, 2).join('.') : (version.split('.')[0] ?? '');
