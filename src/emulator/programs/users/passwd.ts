import { hasUser } from '../shared/accounts.ts';
import { newPassword } from '../shared/new-password.ts';
import { Failure, program, readOptions } from '../shared/options.ts';

/** Asks for a new password, but does not store it: no account has a password. */
export const main = program(function* (self) {
  const [name = self.user.name] = (yield* readOptions(self, '')).operands;
  if (!hasUser(self.space.files, name)) throw new Failure(`user '${name}' does not exist`);
  yield* newPassword(self);
  return 0;
});
