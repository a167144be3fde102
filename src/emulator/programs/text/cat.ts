import { eachInput, Lines } from '../shared/input.ts';
import { program, readOptions } from '../shared/options.ts';

/** Prints files one after the other. */
export const main = program(function* (self, name) {
  const options = yield* readOptions(
    self,
    'n|number b|number-nonblank A|show-all s|squeeze-blank v|show-nonprinting E|show-ends T|show-tabs e t',
    {
      // The real cat ignores it too.
      inert: 'u',
    },
  );
  const plain = !options.last('n', 'b', 'A', 's', 'E', 'T', 'e', 't', 'v');
  let count = 0;
  let blank = false;
  return yield* eachInput(self, name, options.operands, function* (file) {
    if (plain) {
      for (let data = yield* file.read(); data !== ''; data = yield* file.read()) yield* self.print(data);
      return;
    }
    const lines = new Lines(file, self);
    for (let line = yield* lines.next(); line !== undefined; line = yield* lines.next()) {
      if (options.has('s') && blank && line === '') continue;
      blank = line === '';
      const numbered = options.has('n') || (options.has('b') && line !== '');
      let shown = line;
      if (options.has('A') || options.has('T') || options.has('t')) shown = shown.replace(/\t/g, '^I');
      if (options.has('A') || options.has('v') || options.has('e') || options.has('t'))
        shown = shown.replace(/[\0-\x08\x0b-\x1f]/g, (c) => `^${String.fromCharCode(c.charCodeAt(0) + 64)}`);
      const end = options.has('A') || options.has('E') || options.has('e') ? '$' : '';
      yield* self.print(
        `${numbered ? `${String(++count).padStart(6)}\t` : ''}${shown}${lines.complete ? `${end}\n` : ''}`,
      );
    }
  });
});
