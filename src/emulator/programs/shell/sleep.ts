import { second } from '../../sim/index.ts';
import { parseDuration } from '../shared/duration.ts';
import { Failure, program, readOptions } from '../shared/options.ts';

/** Waits. */
export const main = program(function* (self) {
  const words = (yield* readOptions(self, '')).operands;
  if (words.length === 0) throw new Failure("missing operand\nTry 'sleep --help' for more information.");
  let total = 0;
  for (const word of words) {
    const span = parseDuration(word);
    if (span === undefined)
      throw new Failure(`invalid time interval ‘${word}’\nTry 'sleep --help' for more information.`);
    total += span;
  }
  if (total === Infinity) for (;;) yield* self.sleep(86_400 * second);
  yield* self.sleep(total);
  return 0;
});
