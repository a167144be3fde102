import type { Process, Program } from '../../host/index.ts';
import { second, type Co } from '../../sim/index.ts';
import { execRest, untilSignal } from '../shared/daemon.ts';
import { clockTime, dateOf } from '../shared/dates.ts';
import { claimMemory } from '../shared/memory.ts';
import { orTaken } from '../shared/port-taken.ts';
import { isReadOnly } from '../shared/read-only.ts';
import { Accounts, saveAccounts } from './accounts.ts';
import type { Databases } from './model.ts';
import { allPrivileges, MysqlAccess } from './mysql-access.ts';
import { userStatements } from './mysql-users.ts';
import { askSql } from './client.ts';
import { errorText } from './mysql.ts';
import { serveSql } from './server.ts';
import { firstStart, leftOut } from '../shared/start-files.ts';
import { EntrypointStopped, setting } from './setting.ts';

/** The differences between MySQL's and MariaDB's images. */
export interface Flavour {
  readonly version: string;
  readonly maria: boolean;
}

const data = '/var/lib/mysql';

const unsaid = ({ maria }: Flavour): string =>
  maria
    ? 'Database is uninitialized and password option is not specified\n\tSet MARIADB_ROOT_PASSWORD, MARIADB_ROOT_PASSWORD_HASH, MARIADB_ALLOW_EMPTY_ROOT_PASSWORD or MARIADB_RANDOM_ROOT_PASSWORD'
    : 'Database is uninitialized and password option is not specified\n    Set one of these variables:\n    - MYSQL_ROOT_PASSWORD\n    - MYSQL_ALLOW_EMPTY_PASSWORD\n    - MYSQL_RANDOM_ROOT_PASSWORD';

/** The server's log lines once it accepts connections. */
function ready({ version, maria }: Flavour, at: string): string {
  const socket = maria ? '/run/mysqld/mysqld.sock' : '/var/run/mysqld/mysqld.sock';
  const about = `Version: '${version}'  socket: '${socket}'  port: 3306`;
  if (maria)
    return `${at.replace('T', ' ')} 0 [Note] mariadbd: ready for connections.\n${about}  mariadb.org binary distribution\n`;
  return version.startsWith('5.')
    ? `${at}.000000Z 0 [Note] mysqld: ready for connections.\n${about}  MySQL Community Server (GPL)\n`
    : `${at}.000000Z 0 [System] [MY-010931] [Server] /usr/sbin/mysqld: ready for connections. ${about}  MySQL Community Server - GPL.\n`;
}

/** Another program has the server's port. */
function unbound(port: number, { clock }: Process): string {
  const say = (code: string, text: string): string =>
    `${dateOf(clock.now)}T${clockTime(clock.now)}.000000Z 0 [ERROR] [MY-${code}] [Server] ${text}\n`;
  return (
    say('010262', "Can't start server: Bind on TCP/IP port: Address already in use") +
    say('010257', `Do you already have another mysqld server running on port: ${port} ?`) +
    say('010119', 'Aborting')
  );
}

/** The server's last words if it cannot create its temporary files or its socket; undefined if it can. */
function unwritable(self: Process, { maria }: Flavour): string | undefined {
  const option = (name: string): string | undefined => new RegExp(`--${name}=(\\S+)`).exec(self.argv.join(' '))?.[1];
  const say = (text: string): string =>
    `${dateOf(self.clock.now)}T${clockTime(self.clock.now)}.000000Z 0 [ERROR] ${text}\n`;
  const file = `${option('tmpdir') ?? self.env.get('TMPDIR') ?? '/tmp'}/ib${self.chance.base36('mysql', 'temporary', 7).slice(1)}`;
  if (isReadOnly(self, file))
    return (
      `${maria ? 'mariadbd' : 'mysqld'}: Can't create/write to file '${file}' (Errcode: 30 - Read-only file system)\n` +
      say('InnoDB: Unable to create temporary file; errno: 30') +
      say('Aborting')
    );
  const socket = option('socket') ?? '/var/run/mysqld/mysqld.sock';
  if (!isReadOnly(self, socket)) return undefined;
  const problem = maria
    ? "Can't start server : Bind on unix socket: Read-only file system"
    : `Could not create unix socket lock file ${socket}.lock.`;
  return say(problem) + say('Aborting');
}

/** The images' entrypoint with the server. Like the real ones, it refuses a first start without a root password. */
export const mysqld = (flavour: Flavour): Program =>
  function* (self) {
    const asked = self.argv[1] ?? '';
    if (
      /^(-V|--version)$/.test((asked.startsWith('-') ? asked : self.argv[2]) ?? '') &&
      /^(-|mysqld|mariadbd)/.test(asked)
    ) {
      const { version, maria } = flavour;
      yield* self.print(
        maria
          ? `mariadbd  Ver ${version} for debian-linux-gnu on x86_64 (mariadb.org binary distribution)\n`
          : `/usr/sbin/mysqld  Ver ${version} for Linux on x86_64 (MySQL Community Server - GPL)\n`,
      );
      return 0;
    }
    if (!['mysqld', 'mariadbd'].includes(asked) && !asked.startsWith('-')) return yield* execRest(self);
    try {
      return yield* orTaken(() => serve(self, flavour), unbound)(self);
    } catch (error) {
      if (error instanceof EntrypointStopped) return 1;
      throw error;
    }
  };

export const mysqld57 = mysqld({ version: '5.7.44', maria: false });

function* serve(self: Process, flavour: Flavour): Co<number> {
  const { version, maria } = flavour;
  const { files } = self.space;
  const log = (kind: string, text: string): string =>
    `${dateOf(self.clock.now)} ${clockTime(self.clock.now)}+00:00 [${kind}] [Entrypoint]: ${text}\n`;
  const note = (text: string): Co<void> => self.print(log('Note', text));
  const both = (text: string): string => log('ERROR', text);
  const named = function* (name: string): Co<string> {
    const own = maria ? yield* setting(self, `MARIADB_${name}`, both) : '';
    return own || (yield* setting(self, `MYSQL_${name}`, both));
  };
  yield* note(
    `Entrypoint script for ${maria ? 'MariaDB' : 'MySQL'} Server ${self.env.get(maria ? 'MARIADB_VERSION' : 'MYSQL_VERSION') ?? version} started.`,
  );
  const password = yield* named('ROOT_PASSWORD');
  const [user, userPassword, database] = [yield* named('USER'), yield* named('PASSWORD'), yield* named('DATABASE')];
  const accountFiles = { passwords: `${data}/users.json`, grants: `${data}/grants.json` };
  const file = `${data}/databases.json`;
  const listen = (): void =>
    serveSql(self, {
      dialect: 'mysql',
      port: 3306,
      file,
      fresh: {},
      facts: () => ({
        'version()': version,
        '@@version': version,
        '@@hostname': self.space.hostname,
        'now()': `${dateOf(self.clock.now)} ${clockTime(self.clock.now)}`,
      }),
      accountFiles,
      statements: userStatements,
      *logIn({ user: name, password: given, database: wanted }, from, accounts, all) {
        const access = new MysqlAccess(accounts, name, from);
        return access.refusalAt(given, wanted, all) ?? access;
      },
    });
  yield* claimMemory(self, maria ? 'mariadb' : 'mysql', version);
  const lastWords = unwritable(self, flavour);
  if (lastWords !== undefined) {
    yield* self.printError(lastWords);
    return 1;
  }
  if (!files.exists(accountFiles.passwords)) {
    const excused = ['ALLOW_EMPTY_PASSWORD', 'ALLOW_EMPTY_ROOT_PASSWORD', 'RANDOM_ROOT_PASSWORD'].some(
      (name) => self.env.get(`MYSQL_${name}`) ?? self.env.get(`MARIADB_${name}`),
    );
    if (!password && !excused) {
      yield* self.printError(log('ERROR', unsaid(flavour)));
      return 1;
    }
    yield* note('Initializing database files');
    yield* self.sleep(3 * second);
    yield* note('Database files initialized');
    yield* note('Starting temporary server');
    yield* self.sleep(second);
    yield* note('Temporary server started.');
    const random = self.env.get('MYSQL_RANDOM_ROOT_PASSWORD') ?? self.env.get('MARIADB_RANDOM_ROOT_PASSWORD');
    const root = password || (random ? self.chance.base36('mysql', 'root', 32) : '');
    if (!password && random) yield* note(`GENERATED ROOT PASSWORD: ${root}`);
    const system = ['information_schema', 'mysql', 'performance_schema', 'sys'];
    const fresh: Databases = Object.fromEntries([...system, ...(database ? [database] : [])].map((name) => [name, {}]));
    files.writeFile(file, JSON.stringify(fresh), { parents: true });
    files.writeFile(
      `${data}/README.swarmbox`,
      "Swarmbox stores this server's data as JSON. A real one has binary files.\n",
    );
    const accounts = new Accounts({ passwords: { root, ...(user && { [user]: userPassword }) }, grants: [] });
    for (const host of ['localhost', '%']) accounts.grant('root', 'HOST', host);
    for (const privilege of [...allPrivileges, 'GRANT OPTION']) accounts.grant('root', privilege, '*.*');
    if (user) accounts.grant(user, 'HOST', '%');
    if (user && database) for (const privilege of allPrivileges) accounts.grant(user, privilege, `${database}.*`);
    saveAccounts(files, accountFiles, accounts.data);
    if (database) yield* note(`Creating database ${database}`);
    if (user) yield* note(`Creating user ${user}`);
    if (user && database) yield* note(`Giving user ${user} access to schema ${database}`);
    listen();
    const status = yield* firstStart(self, {
      note,
      failed: 1,
      *sql(text) {
        const request = { user: 'root', password: root, database, text, lenient: true } as const;
        const answer = yield* askSql(self, '127.0.0.1', 3306, request);
        if (typeof answer === 'string' || 'refused' in answer) return false;
        yield* self.printError(leftOut(answer.left));
        if (!answer.error) return true;
        yield* self.printError(`${errorText(answer.error, database)}\n`);
        return false;
      },
    });
    if (status !== 0) return status;
    yield* note('Stopping temporary server');
    yield* note('Temporary server stopped');
    yield* note(`${maria ? 'MariaDB' : 'MySQL'} init process done. Ready for start up.`);
    yield* self.print('\n');
  } else listen();
  self.argv = self.argv[1]?.startsWith('-') ? ['mysqld', ...self.argv.slice(1)] : self.argv.slice(1);
  yield* self.printError(ready(flavour, `${dateOf(self.clock.now)}T${clockTime(self.clock.now)}`));
  yield* untilSignal(self, ['SIGTERM', 'SIGQUIT']);
  return 0;
}
