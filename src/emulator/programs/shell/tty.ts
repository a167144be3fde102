import { program, readOptions } from '../shared/options.ts';

/** Prints the terminal's name. */
export const main = program(function* (self) {
  const options = yield* readOptions(self, 's|silent|quiet', { status: 2 });
  if (!options.has('s')) yield* self.print(self.stdin.terminal ? '/dev/pts/0\n' : 'not a tty\n');
  return Number(!self.stdin.terminal);
});
