import type { Process } from '../../host/index.ts';
import type { Co } from '../../sim/index.ts';
import { hashPassword } from '../passwords/index.ts';
import { Failure, readOptions } from '../shared/options.ts';
import { readLine, readSecret } from '../shared/prompt.ts';
import { randomDigits } from './certificate.ts';
import { syntaxOf } from './command.ts';

/** `openssl passwd`: hashes passwords for logins and web servers. `-1` is the default. */
export function* passwd(self: Process, words: readonly string[]): Co<number> {
  const flags = yield* readOptions(self, 'salt= apr1 1 stdin noverify', syntaxOf('passwd', words));
  const kind = flags.last('apr1', '1') ?? '1';
  let passwords = flags.operands;
  if (flags.has('stdin')) passwords = [yield* readLine(self)];
  else if (passwords.length === 0) {
    const first = yield* readSecret(self, 'Password: ');
    if (!flags.has('noverify') && first !== (yield* readSecret(self, 'Verifying - Password: ')))
      throw new Failure('Verify failure');
    passwords = [first];
  }
  for (const password of passwords)
    yield* self.print(`${hashPassword(password, `$${kind}$${flags.value('salt') ?? randomDigits(self, 4)}$`) ?? ''}\n`);
  return 0;
}
