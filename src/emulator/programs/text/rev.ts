import { eachInput, Lines } from '../shared/input.ts';
import { program, readOptions } from '../shared/options.ts';

/** Prints each line backwards. */
export const main = program(function* (self, name) {
  return yield* eachInput(self, name, (yield* readOptions(self, '')).operands, function* (file) {
    const lines = new Lines(file, self);
    for (let line = yield* lines.next(); line !== undefined; line = yield* lines.next())
      yield* self.print(`${[...line].reverse().join('')}${lines.complete ? '\n' : ''}`);
  });
});
