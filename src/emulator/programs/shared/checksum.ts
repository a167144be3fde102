import type { Process, Program } from '../../host/index.ts';
import type { Co } from '../../sim/index.ts';
import { encodeUtf8 } from '../../sim/utf8.ts';
import { eachInput, linesOf } from './input.ts';
import { program, readOptions, type Options } from './options.ts';

/** `-c`: compares files with the checksums in a list (recordings 161 and 168). */
function* verify(
  self: Process,
  name: string,
  digest: (message: Uint8Array) => string,
  { operands: lists, has }: Pick<Options<'quiet' | 'status'>, 'operands' | 'has'>,
): Co<number> {
  const entry = new RegExp(`^\\s*([0-9a-f]{${digest(new Uint8Array()).length}})[ \\t][ *]?(.+)`, 'i');
  function* warn(count: number, one: string, many: string, what: string): Co<void> {
    if (count > 0 && !has('status'))
      yield* self.printError(`${name}: WARNING: ${count} ${count === 1 ? one : many} ${what}\n`);
  }
  let failures = 0;
  const status = yield* eachInput(self, name, lists, function* (list, listName) {
    const lines = linesOf(yield* self.readAll(list)).filter((line) => /^[^#]/.test(line));
    const entries = lines.map((line) => entry.exec(line)).filter((found) => found !== null);
    if (entries.length === 0) {
      failures++;
      const subject = listName === '-' ? "'standard input'" : listName;
      return yield* self.printError(`${name}: ${subject}: no properly formatted checksum lines found\n`);
    }
    let [unread, wrong] = [0, 0];
    for (const [, expected = '', path = ''] of entries) {
      let verdict = 'FAILED open or read';
      unread += yield* eachInput(self, name, [path], function* (file) {
        verdict = digest(encodeUtf8(yield* self.readAll(file))) === expected.toLowerCase() ? 'OK' : 'FAILED';
      });
      if (verdict === 'FAILED') wrong++;
      if (!has('status') && !(verdict === 'OK' && has('quiet'))) yield* self.print(`${path}: ${verdict}\n`);
    }
    yield* warn(lines.length - entries.length, 'line is', 'lines are', 'improperly formatted');
    yield* warn(unread, 'listed file', 'listed files', 'could not be read');
    yield* warn(wrong, 'computed checksum', 'computed checksums', 'did NOT match');
    failures += unread + wrong;
  });
  return status | Number(failures > 0);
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
