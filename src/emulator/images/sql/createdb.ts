import type { Process, Program } from '../../host/index.ts';
import { Failure, program, readOptions, type Options } from '../../programs/shared/options.ts';
import type { Co } from '../../sim/index.ts';
import { askSql } from './client.ts';
import { loginOf, refusal, unreachable } from './login.ts';
import { errorText } from './psql.ts';

/* `createdb` and `dropdb`, which each send one statement. */

const OPTIONS = 'h|host= p|port= U|username= maintenance-db= e|echo';

type Given = Pick<Options<'h' | 'p' | 'U' | 'maintenance-db' | 'e'>, 'has' | 'value'>;

const quoted = (name: string): string => (/^[a-z_]\w*$/.test(name) && !/[A-Z]/.test(name) ? name : `"${name}"`);

function* send(self: Process, options: Given, text: string, what: string): Co<number> {
  const value = (name: 'h' | 'p' | 'U' | 'd') =>
    name === 'd' ? (options.value('maintenance-db') ?? 'postgres') : options.value(name);
  const login = loginOf(self, { value, operands: [] });
  const { host, port } = login;
  const answer = yield* askSql(self, host ?? '127.0.0.1', port, { ...login, text });
  if (typeof answer === 'string') throw new Failure(`error: ${unreachable(host, port, answer)}`);
  if ('refused' in answer) throw new Failure(`error: ${refusal(login, answer.refused)}`);
  if (options.has('e')) yield* self.print(`SELECT pg_catalog.set_config('search_path', '', false);\n${text};\n`);
  if (answer.error) throw new Failure(`error: database ${what} failed: ERROR:  ${errorText(answer.error)}`);
  return 0;
}

export const createdb: Program = program(function* (self) {
  // It never asks for a password.
  const options = yield* readOptions(self, `${OPTIONS} O|owner=`, { inert: 'w|no-password' });
  const { env, user } = self;
  const name = options.operands[0] ?? env.get('PGDATABASE') ?? env.get('PGUSER') ?? user.name;
  const owner = options.value('O');
  const text = `CREATE DATABASE ${quoted(name)}${owner === undefined ? '' : ` OWNER ${quoted(owner)}`}`;
  return yield* send(self, options, text, 'creation');
});

export const dropdb: Program = program(function* (self) {
  // It never asks for a password, and other clients' connections are never in the way.
  const options = yield* readOptions(self, `${OPTIONS} if-exists`, { inert: 'w|no-password f|force' });
  const [name] = options.operands;
  if (name === undefined)
    throw new Failure(
      'error: missing required argument database name\ndropdb: hint: Try "dropdb --help" for more information.',
    );
  return yield* send(
    self,
    options,
    `DROP DATABASE ${options.has('if-exists') ? 'IF EXISTS ' : ''}${quoted(name)}`,
    'removal',
  );
});
