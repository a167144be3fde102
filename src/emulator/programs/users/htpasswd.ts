import { hashPassword } from '../passwords/index.ts';
import { Failure, program, readOptions } from '../shared/options.ts';
import { readLine, readSecret } from '../shared/prompt.ts';

const SALT = './0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz';

/** Apache's `htpasswd`: writes names and hashed passwords to a file or (`-n`) to standard output. */
export const main = program(function* (self) {
  const options = yield* readOptions(self, 'c n m B b C= i D', { status: 2 });
  const [printed, given, bcrypt] = [options.has('n'), options.has('b'), options.last('B', 'm') === 'B'];
  const words = [...options.operands];
  const path = printed ? undefined : words.shift();
  const [name, password] = words;
  if (name === undefined || (path === undefined && !printed) || (given && password === undefined && !options.has('D')))
    throw new Failure(
      'Usage:\n\thtpasswd [-cimBdpsDv] [-C cost] passwordfile username\n\thtpasswd -n[imBdps] [-C cost] username',
      2,
    );
  const file = path === undefined ? undefined : self.resolve(path);
  const { files } = self.space;
  if (file !== undefined && !options.has('c') && !files.exists(file))
    throw new Failure(`cannot modify file ${path ?? ''}; use '-c' to create it`);
  const others = file === undefined || options.has('c') ? [] : files.readFile(file).split('\n').filter(Boolean);
  const rest = others.filter((line) => !line.startsWith(`${name}:`));
  const known = rest.length < others.length;
  const save = (lines: readonly string[]): void =>
    file === undefined ? undefined : files.writeFile(file, lines.map((line) => `${line}\n`).join(''));
  if (options.has('D')) {
    save(rest);
    yield* self.printError(known ? `Deleting password for user ${name}\n` : `User ${name} not found\n`);
    return known ? 0 : 6;
  }
  let secret = given ? (password ?? '') : options.has('i') ? yield* readLine(self) : undefined;
  if (secret === undefined) {
    secret = yield* readSecret(self, 'New password: ');
    if (secret !== (yield* readSecret(self, 'Re-type new password: ')))
      throw new Failure('password verification error', 3);
  }
  const salt = Array.from({ length: 22 }, (_, n) =>
    SALT.charAt(self.chance.integer('htpasswd', name, n < 21 ? 64 : 4)),
  );
  // Only two bits of the last digit of bcrypt's salt are used.
  if (bcrypt) salt[21] = '.Oeu'.charAt(SALT.indexOf(salt[21] ?? '.'));
  const setting = bcrypt
    ? `$2y$${(options.value('C') ?? '5').padStart(2, '0')}$${salt.join('')}`
    : `$apr1$${salt.slice(0, 8).join('')}$`;
  const line = `${name}:${hashPassword(secret, setting) ?? ''}`;
  if (file === undefined) yield* self.print(`${line}\n\n`);
  else {
    // The line of a known user keeps its position.
    save(known ? others.map((each) => (each.startsWith(`${name}:`) ? line : each)) : [...rest, line]);
    yield* self.printError(`${known ? 'Updating' : 'Adding'} password for user ${name}\n`);
  }
  return 0;
});
