import type { Process, Program } from '../../host/index.ts';
import type { Co } from '../../sim/index.ts';
import { encodeUtf8 } from '../../sim/utf8.ts';
import { eachInput, linesOf } from './input.ts';
import { program, readOptions, type Options } from './options.ts';

/** `-c`: compares files with the checksums in a list. */
function* verify(
  self: Process,
  name: string,
  digest: (message: Uint8Array) => string,
  { operands: lists, has }: Pick<Options<'quiet' | 'status'>, 'operands' | 'has'>,
): Co<number> {
  let wrong = 0;
  yield* eachInput(self, name, lists, function* (list) {
    for (const line of linesOf(yield* self.readAll(list))) {
      const [, expected, path = ''] = /^([0-9a-f]+) [ *](.+)$/.exec(line) ?? [];
      const there = self.space.files.exists(self.resolve(path));
      const good = there && digest(encodeUtf8(self.space.files.readFile(self.resolve(path)))) === expected;
      if (!good) wrong++;
      if (!there) yield* self.printError(`${name}: ${path}: No such file or directory\n`);
      if (!has('status') && !(good && has('quiet')))
        yield* self.print(`${path}: ${good ? 'OK' : there ? 'FAILED' : 'FAILED open or read'}\n`);
    }
  });
  const s = wrong === 1 ? '' : 's';
  if (wrong > 0 && !has('status'))
    yield* self.printError(`${name}: WARNING: ${String(wrong)} computed checksum${s} did NOT match\n`);
  return Number(wrong > 0);
}

export const checksums = (digest: (message: Uint8Array) => string): Program =>
  program(function* (self, name) {
    const options = yield* readOptions(self, 'c|check b|binary t|text quiet status|s');
    const { operands } = options;
    if (options.has('c')) return yield* verify(self, name, digest, options);
    return yield* eachInput(self, name, operands, function* (file, path) {
      yield* self.print(
        `${digest(encodeUtf8(yield* self.readAll(file)))} ${options.last('b', 't') === 'b' ? '*' : ' '}${path}\n`,
      );
    });
  });
