import { hasUser } from '../shared/accounts.ts';
import { Failure, program, readOptions } from '../shared/options.ts';

/** Reads names with passwords. It checks the names, but stores nothing: no account has a password. */
export const main = program(function* (self) {
  yield* readOptions(self, '', { inert: 'e|encrypted' });
  const text = yield* self.readAll(self.stdin);
  for (const [n, line] of text.split('\n').filter(Boolean).entries()) {
    const [name = '', password] = line.split(':');
    if (password === undefined) throw new Failure(`line ${String(n + 1)}: missing new password`);
    if (!hasUser(self.space.files, name)) throw new Failure(`line ${String(n + 1)}: user '${name}' does not exist`);
  }
  return 0;
});
