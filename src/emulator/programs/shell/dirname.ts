import { Failure, program, readOptions } from '../shared/options.ts';

/** Prints a path without its last part. */
export const main = program(function* (self) {
  const { operands } = yield* readOptions(self, '');
  if (operands.length === 0) throw new Failure("missing operand\nTry 'dirname --help' for more information.");
  for (const path of operands) {
    const parts = path.replace(/\/+$/, '').replace(/\/*[^/]*$/, '');
    yield* self.print(`${parts || (path.startsWith('/') ? '/' : '.')}\n`);
  }
  return 0;
});
