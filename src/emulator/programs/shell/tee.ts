import type { OpenFile } from '../../host/index.ts';
import { program, readOptions } from '../shared/options.ts';

/** Copies its input to files. */
export const main = program(function* (self, name) {
  const options = yield* readOptions(self, 'a|append i|ignore-interrupts');
  if (options.has('i')) self.trap('SIGINT', 'ignore');
  const files: OpenFile[] = [];
  let status = 0;
  for (const path of options.operands) {
    try {
      files.push(yield* self.open(path, options.has('a') ? 'a' : 'w'));
    } catch (error) {
      yield* self.printError(`${name}: ${path}: ${(error as Error).message}\n`);
      status = 1;
    }
  }
  for (let data = yield* self.stdin.read(); data !== ''; data = yield* self.stdin.read()) {
    for (const file of files) yield* file.write(data);
    yield* self.print(data);
  }
  return status;
});
