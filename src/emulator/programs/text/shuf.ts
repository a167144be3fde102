import { listLength } from '../../sim/index.ts';
import { linesOf, readOperands } from '../shared/input.ts';
import { program, readOptions } from '../shared/options.ts';

/** Prints lines in a random order. */
export const main = program(function* (self, name) {
  const options = yield* readOptions(self, 'i|input-range= n|head-count= e|echo');
  const [low = 0, high = -1] = (options.value('i') ?? '').split('-').map(Number);
  const lines = options.has('i')
    ? Array.from({ length: listLength(high - low + 1) }, (_, n) => String(low + n))
    : options.has('e')
      ? options.operands
      : linesOf((yield* readOperands(self, name, options.operands)).text);
  const rest = [...lines];
  for (let left = Number(options.value('n') ?? Infinity); left > 0 && rest.length > 0; left--)
    yield* self.print(`${rest.splice(self.chance.integer('shuf', self.host.name, rest.length), 1).join('')}\n`);
  return 0;
});
