import { Lines, openInput } from '../shared/input.ts';
import { program, readOptions } from '../shared/options.ts';

/** Drops or counts repeated lines. */
export const main = program(function* (self, name) {
  const options = yield* readOptions(
    self,
    'c|count d|repeated u|unique i|ignore-case f|skip-fields= s|skip-chars= w|check-chars=',
  );
  const file = yield* openInput(self, name, options.operands[0] ?? '-');
  if (!file) return 1;
  if (options.operands[1] !== undefined) self.setFile(1, yield* self.open(options.operands[1], 'w'));
  const skip = Number(options.value('f') ?? 0);
  const keyed = (line: string): string => {
    const fields = skip > 0 ? line.replace(new RegExp(`^(\\s*\\S+){0,${skip}}`), '') : line;
    const rest = fields.slice(Number(options.value('s') ?? 0)).slice(0, Number(options.value('w') ?? Infinity));
    return options.has('i') ? rest.toLowerCase() : rest;
  };
  const lines = new Lines(file, self);
  let [current, count]: [string | undefined, number] = [undefined, 0];
  for (;;) {
    const line = yield* lines.next();
    if (line !== undefined && current !== undefined && keyed(line) === keyed(current)) {
      count++;
      continue;
    }
    const wanted = options.has('d') ? count > 1 : options.has('u') ? count === 1 : true;
    if (current !== undefined && wanted)
      yield* self.print(`${options.has('c') ? `${String(count).padStart(7)} ` : ''}${current}\n`);
    if (line === undefined) return 0;
    [current, count] = [line, 1];
  }
});
