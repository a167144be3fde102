import { NetError, type FileSystem, type HttpRequest, type Process, type Program } from '../../host/index.ts';
import { oneOf, program, readOptions } from '../../programs/shared/options.ts';
import { second, type Co } from '../../sim/index.ts';
import { readAccounts, saveAccounts, type AccountData } from './accounts.ts';
import type { Databases } from './model.ts';
import { LOGIN_OPTIONS, loginOf, refusal, unreachable } from './login.ts';

/*
 * Standbys of PostgreSQL: `pg_basebackup` copies the primary's files, and the server that starts on them follows it. A
 * copy contains all databases and accounts, and a standby fetches it again before each answer.
 */

/** The login of a standby that requests a copy. */
interface Standby {
  readonly user: string;
  readonly password: string;
}

/** The files that a server stores in its data folder. */
export interface Copy {
  readonly version: string;
  readonly databases: Databases;
  readonly accounts: AccountData;
  readonly rules: string;
}

type Answer = Copy | { readonly refused: string };

/** The files of a server in its data folder. */
export const filesOf = (data: string) => ({
  databases: `${data}/base/databases.json`,
  accounts: { passwords: `${data}/accounts.json`, grants: `${data}/grants.json` },
  version: `${data}/PG_VERSION`,
  hba: `${data}/pg_hba.conf`,
});

/** The files that somebody looks for in a data folder, with what they should know about them. */
export function writeNotes(files: FileSystem, data: string): void {
  const notes = {
    'README.swarmbox':
      "Swarmbox stores this server's data as JSON. A real one has binary files, in base, global and pg_wal.",
    'postgresql.conf': '# Swarmbox abridges this file, and reads no setting from it except primary_conninfo.',
  };
  for (const [name, note] of Object.entries(notes)) files.writeFile(`${data}/${name}`, `${note}\n`);
}

/** The lines that initdb and the image's entrypoint write into pg_hba.conf. */
export const ownRules = (
  method: string,
): string => `# TYPE  DATABASE        USER            ADDRESS                 METHOD
local   all             all                                     trust
host    all             all             127.0.0.1/32            trust
host    all             all             ::1/128                 trust
local   replication     all                                     trust
host    replication     all             127.0.0.1/32            trust
host    replication     all             ::1/128                 trust

host all all all ${method}
`;

const number = (address: string): number => address.split('.').reduce((sum, part) => sum * 256 + Number(part), 0);

/** Whether an address is in `10.0.0.0/8`, `all` or `samenet`. */
function covers(range: string, mask: string | undefined, address: string): boolean {
  if (/^(all|samenet|samehost)$/.test(range)) return range !== 'samehost' || address === '127.0.0.1';
  const [base = '', bits] = range.split('/');
  if (!/^[\d.]+$/.test(base)) return false;
  const size = bits === undefined ? 2 ** 32 - number(mask ?? '255.255.255.255') : 2 ** (32 - Number(bits));
  return Math.floor(number(base) / size) === Math.floor(number(address) / size);
}

/**
 * The method of the first rule that matches a standby's connection; undefined if none does. Connections are not
 * encrypted.
 */
function ruleFor(rules: string, user: string, from: string): string | undefined {
  for (const line of rules.replace(/#.*$/gm, '').split('\n')) {
    const [type = '', databases = '', users = '', range = '', ...rest] = line.trim().split(/\s+/);
    if (!/^host(nossl)?$/.test(type) || !databases.split(',').includes('replication')) continue;
    if (!users.split(',').some((name) => name === 'all' || name.replace(/^"|"$/g, '') === user)) continue;
    const isMask = /^\d+\.\d+\.\d+\.\d+$/.test(rest[0] ?? '');
    if (covers(range, isMask ? rest[0] : undefined, from)) return rest[isMask ? 1 : 0];
  }
  return undefined;
}

/** The answer to a standby. pg_hba.conf determines who may copy; its keyword `all` does not include replication. */
export function copyFor(self: Process, data: string, hba: string, { body }: HttpRequest, from: string): Answer {
  const { user, password } = body as Standby;
  const { files } = self.space;
  const own = filesOf(data);
  const method = ruleFor(files.exists(hba) ? files.readFile(hba) : '', user, from);
  if (method === undefined || method === 'reject')
    return {
      refused: `FATAL:  ${method ? 'pg_hba.conf rejects' : 'no pg_hba.conf entry for'} replication connection ${method ? 'for' : 'from'} host "${from}", user "${user}", no encryption`,
    };
  const accounts = readAccounts(self, own.accounts);
  const { passwords } = accounts;
  if (method !== 'trust' && password === '') return { refused: 'fe_sendauth: no password supplied' };
  if (!Object.hasOwn(passwords, user) || (method !== 'trust' && passwords[user] !== password))
    return {
      refused:
        method === 'trust'
          ? `FATAL:  role "${user}" does not exist`
          : `FATAL:  password authentication failed for user "${user}"`,
    };
  return {
    version: files.readFile(own.version),
    databases: JSON.parse(files.readFile(own.databases)) as Databases,
    accounts,
    rules: files.exists(own.hba) ? files.readFile(own.hba) : '',
  };
}

/** The address of a standby's primary, and the standby's login there. */
interface Primary extends Standby {
  readonly host: string;
  readonly port: number;
}

function* askPrimary(self: Process, { host, port, ...standby }: Primary): Co<Answer | NetError['fault']> {
  try {
    const request = { method: 'COPY', target: '/', headers: {}, body: standby };
    return (yield* self.request(`tcp://${host}:${port}`, request, true)).body as Answer;
  } catch (error) {
    if (error instanceof NetError) return error.fault;
    throw error;
  }
}

function store(files: FileSystem, data: string, { version, databases, accounts, rules }: Copy): void {
  const own = filesOf(data);
  files.writeFile(own.version, version, { parents: true });
  files.writeFile(own.databases, JSON.stringify(databases), { parents: true });
  saveAccounts(files, own.accounts, accounts);
  files.writeFile(own.hba, rules);
}

/** The primary that a data folder's configuration names; undefined if its server is no standby. */
export function primaryOf(files: FileSystem, data: string): Primary | undefined {
  const read = (name: string): string => (files.exists(`${data}/${name}`) ? files.readFile(`${data}/${name}`) : '');
  if (!files.exists(`${data}/standby.signal`) && !/^\s*standby_mode\s*=\s*'?on/m.test(read('recovery.conf')))
    return undefined;
  const text = ['postgresql.conf', 'recovery.conf', 'postgresql.auto.conf'].map(read).join('\n');
  const said = [...text.matchAll(/^\s*primary_conninfo\s*=\s*'((?:''|[^'])*)'/gm)].at(-1)?.[1] ?? '';
  const values = new Map(
    [...said.replaceAll("''", "'").matchAll(/(\w+)\s*=\s*(?:'([^']*)'|(\S+))/g)].map(([, key = '', quoted, plain]) => [
      key,
      quoted ?? plain ?? '',
    ]),
  );
  return {
    host: values.get('host') ?? '127.0.0.1',
    port: Number(values.get('port') ?? 5432),
    user: values.get('user') ?? 'postgres',
    password: values.get('password') ?? '',
  };
}

/** Updates a standby. While the primary cannot be reached, the standby keeps its present data. */
export function* follow(self: Process, data: string, primary: Primary): Co<string | undefined> {
  const answer = yield* askPrimary(self, primary);
  if (typeof answer === 'string') return unreachable(primary.host, primary.port, answer);
  if ('refused' in answer) return answer.refused;
  store(self.space.files, data, answer);
  return undefined;
}

/** `pg_basebackup`: copies the files of a running server into an empty folder. */
export const basebackup: Program = program(function* (self) {
  const options = yield* readOptions(
    self,
    `${LOGIN_OPTIONS} D|pgdata= R|write-recovery-conf P|progress F|format= v|verbose`,
    {
      // There is no write-ahead log to keep or wait for, and the password always comes from the environment or a file.
      inert: 'X|wal-method= S|slot= C|create-slot c|checkpoint= l|label= w|no-password W|password',
    },
  );
  oneOf(options.value('F') ?? 'p', ['p', 'plain'], '--format=');
  const { files } = self.space;
  const fail = function* (why: string): Co<number> {
    yield* self.printError(`pg_basebackup: error: ${why}\n`);
    return 1;
  };
  const data = options.value('D');
  if (data === undefined) return yield* fail('no target directory specified');
  if (files.exists(data) && files.list(data).length > 0)
    return yield* fail(`directory "${data}" exists but is not empty`);
  const login = loginOf(self, options);
  const { host = '127.0.0.1', port, user, password } = login;
  const answer = yield* askPrimary(self, { host, port, user, password });
  if (typeof answer === 'string') return yield* fail(unreachable(login.host, port, answer));
  if ('refused' in answer) return yield* fail(refusal(login, answer.refused));
  yield* self.sleep(second);
  store(files, data, answer);
  writeNotes(files, data);
  if (options.has('R')) {
    const said = `user=${user} password=${password} host=${host} port=${port} sslmode=prefer`;
    const isOld = Number(answer.version) < 12;
    files.writeFile(
      `${data}/${isOld ? 'recovery.conf' : 'postgresql.auto.conf'}`,
      `${isOld ? "standby_mode = 'on'\n" : ''}primary_conninfo = '${said}'\n`,
    );
    if (!isOld) files.writeFile(`${data}/standby.signal`, '');
  }
  if (options.has('P')) yield* self.printError('23198/23198 kB (100%), 1/1 tablespace\n');
  if (options.has('v')) yield* self.printError('pg_basebackup: base backup completed\n');
  return 0;
});
