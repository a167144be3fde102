import { program, readOptions } from '../shared/options.ts';

/** Prints variables of the environment. */
export const main = program(function* (self) {
  const names = (yield* readOptions(self, '', { status: 2 })).operands;
  if (names.length === 0) yield* self.print([...self.env].map(([name, value]) => `${name}=${value}\n`).join(''));
  for (const name of names) {
    const value = self.env.get(name);
    if (value === undefined) return 1;
    yield* self.print(`${value}\n`);
  }
  return 0;
});
