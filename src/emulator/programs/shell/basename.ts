import { Failure, program, readOptions } from '../shared/options.ts';

/** Prints the last part of a path. */
export const main = program(function* (self) {
  const options = yield* readOptions(self, 'a|multiple s|suffix=');
  const [first, suffix = ''] = options.operands;
  if (first === undefined) throw new Failure("missing operand\nTry 'basename --help' for more information.");
  const many = options.has('a') || options.has('s');
  for (const path of many ? options.operands : [first]) {
    const name = path.replace(/\/+$/, '').split('/').pop() || '/';
    const cut = options.value('s') ?? (many ? '' : suffix);
    yield* self.print(`${cut && name !== cut && name.endsWith(cut) ? name.slice(0, -cut.length) : name}\n`);
  }
  return 0;
});
