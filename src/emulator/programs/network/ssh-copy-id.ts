import { Failure, program, readOptions } from '../shared/options.ts';
import { runOn } from '../shared/remote-command.ts';

/** Installs a key on another host. It has no effect, because all hosts of a lab trust each other. */
export const main = program(function* (self) {
  const {
    operands: [host],
    values,
  } = yield* readOptions(self, 'p= o=', { inert: 'i= f' });
  const ssh = [...values('p').map((port) => `-p${port}`), ...values('o').map((setting) => `-o${setting}`)];
  if (host === undefined) throw new Failure('usage: ssh-copy-id [user@]hostname');
  const { code } = yield* runOn(self, host, 'true', '', ssh);
  if (code !== 0) return 1;
  yield* self.print(
    `\nNumber of key(s) added: 1\n\nNow try logging into the machine, with:   "ssh '${host}'"\nand check to make sure that only the key(s) you wanted were added.\n\n`,
  );
  return 0;
});
