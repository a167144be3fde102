import { Failure, program, readOptions } from '../shared/options.ts';

/** `gpg --dearmor` copies a key unchanged: keys are plain files here, and no signature is checked. */
export const main = program(function* (self) {
  const options = yield* readOptions(self, 'o|output= dearmor', {
    // It never asks, and has no keyring.
    inert: 'yes batch no-tty no-default-keyring',
    status: 2,
  });
  if (!options.has('dearmor')) throw new Failure('only gpg --dearmor is emulated by Swarmbox');
  const [path] = options.operands;
  const text = path === undefined ? yield* self.readAll(self.stdin) : self.space.files.readFile(self.resolve(path));
  if (text === '') throw new Failure('no valid OpenPGP data found.', 2);
  const target = options.value('o');
  if (target === undefined) yield* self.print(text);
  else self.space.files.writeFile(self.resolve(target), text);
  return 0;
});
