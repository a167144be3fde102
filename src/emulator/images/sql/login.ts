import type { NetError, Process } from '../../host/index.ts';
import type { Declared, Options } from '../../programs/shared/options.ts';

/* Finds the server and the login for PostgreSQL's clients. */

const socket = '/var/run/postgresql';

export interface Login {
  /** Undefined for a connection through this machine's socket. */
  readonly host: string | undefined;
  readonly port: number;
  readonly user: string;
  readonly database: string;
  readonly password: string;
}

/** The password from PGPASSWORD, or from the first matching line of ~/.pgpass. */
export function passwordOf(self: Process, { host, port, user, database }: Omit<Login, 'password'>): string {
  const given = self.env.get('PGPASSWORD');
  if (given !== undefined) return given;
  const path = self.env.get('PGPASSFILE') ?? `${self.env.get('HOME') ?? '/root'}/.pgpass`;
  const { files } = self.space;
  if (!files.exists(path)) return '';
  const wanted = [host ?? 'localhost', String(port), database, user];
  const fits = (line: string): boolean => wanted.every((value, i) => ['*', value].includes(line.split(':')[i] ?? ''));
  return files.readFile(path).split('\n').find(fits)?.split(':').slice(4).join(':') ?? '';
}

/** Reads a connection string: `postgres://user:password@host:5432/database`, or `host=db user=joe`. */
function addressIn(text: string): Readonly<Record<string, string | undefined>> {
  const uri = /^postgres(?:ql)?:\/\/(?:([^:@/]*)(?::([^@/]*))?@)?([^:/?]*)(?::(\d+))?(?:\/([^?]*))?/.exec(text);
  if (uri) {
    const [user, password, host, port, dbname] = uri.slice(1).map((part) => part && decodeURIComponent(part));
    return { user, password, host, port, dbname };
  }
  if (!/^\s*\w+\s*=/.test(text)) return text === '' ? {} : { dbname: text };
  return Object.fromEntries(
    [...text.matchAll(/(\w+)\s*=\s*(?:'([^']*)'|(\S+))/g)].map(([, key = '', quoted, plain]) => [key, quoted ?? plain]),
  );
}

export const LOGIN_OPTIONS = 'h|host= p|port= U|username= d|dbname=';

/** Reads the flags h, p, U and d, the two operands, and the variables that all clients know. */
export function loginOf(
  self: Process,
  { value, operands: rest }: Pick<Options<Declared<typeof LOGIN_OPTIONS>>, 'value' | 'operands'>,
): Login {
  const { env } = self;
  const said = addressIn(value('d') ?? rest[0] ?? '');
  const host = value('h') ?? (said['host'] || env.get('PGHOST'));
  const port = Number(value('p') ?? (said['port'] || (env.get('PGPORT') ?? 5432)));
  const user = value('U') ?? rest[1] ?? (said['user'] || (env.get('PGUSER') ?? self.user.name));
  const database = said['dbname'] || (env.get('PGDATABASE') ?? user);
  const who = { host, port, user, database };
  return { ...who, password: said['password'] ?? passwordOf(self, who) };
}

const placeOf = (host: string | undefined, port: number): string =>
  host === undefined ? `on socket "${socket}/.s.PGSQL.${port}"` : `at "${host}", port ${port}`;

/** The error of a client that cannot reach a server, without the program's name. */
export function unreachable(host: string | undefined, port: number, fault: NetError['fault']): string {
  if (fault === 'no such host')
    return `could not translate host name "${host ?? ''}" to address: Name or service not known`;
  const where =
    host === undefined
      ? 'locally and accepting connections on that socket?'
      : 'on that host and accepting TCP/IP connections?';
  const why = host === undefined ? 'No such file or directory' : fault.replace(/^c/, 'C');
  return refusal({ host, port }, `${why}\n\tIs the server running ${where}`);
}

/** The error for a client that the server refuses. */
export const refusal = ({ host, port }: Pick<Login, 'host' | 'port'>, why: string): string =>
  `connection to server ${placeOf(host, port)} failed: ${why}`;
