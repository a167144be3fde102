import { program, readOptions } from '../shared/options.ts';

/** Repeats a line without end. */
export const main = program(function* (self) {
  const { operands } = yield* readOptions(self, '');
  const line = `${operands.join(' ') || 'y'}\n`;
  const block = line.repeat(Math.ceil(1_024 / line.length));
  // Write a megabyte a second. The real program is faster, but here its readers would need more real time than virtual
  // time.
  for (;;) {
    yield* self.charge(block.length);
    yield* self.print(block);
  }
});
