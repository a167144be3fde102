import type { Co } from '../../sim/index.ts';
import { decodeUtf8, encodeUtf8 } from '../../sim/utf8.ts';
import { decodeBase64, encodeBase64 } from '../../text/base64.ts';
import { eachInput, readOperands } from '../shared/input.ts';
import { Failure, program, readOptions } from '../shared/options.ts';

/** Encodes or decodes files. */
export const main = program(function* (self, name) {
  const options = yield* readOptions(self, 'd|decode w|wrap= i|ignore-garbage');
  if (options.has('d')) {
    const { text, status } = yield* readOperands(self, name, options.operands);
    const bytes = decodeBase64(options.has('i') ? text.replace(/[^a-z\d+/=]/gi, '') : text);
    if (!bytes) throw new Failure('invalid input');
    yield* self.print(decodeUtf8(bytes));
    return status;
  }
  const width = Number(options.value('w') ?? 76) || Infinity;
  // Encode piece by piece, because the input may be endless, as that of /dev/urandom.
  let [kept, line] = [new Uint8Array(), ''];
  const put = function* (bytes: Uint8Array): Co<void> {
    line += encodeBase64(bytes);
    const whole = line.length - (width === Infinity ? 0 : line.length % width);
    const lines = line.slice(0, whole);
    line = line.slice(whole);
    yield* self.print(width === Infinity ? lines : lines.replace(new RegExp(`.{${width}}`, 'g'), '$&\n'));
  };
  const status = yield* eachInput(self, name, options.operands.slice(0, 1), function* (file) {
    for (let data = yield* file.read(); data !== ''; data = yield* file.read()) {
      const more = Uint8Array.of(...kept, ...encodeUtf8(data));
      const whole = more.length - (more.length % 3);
      kept = more.slice(whole);
      yield* put(more.subarray(0, whole));
    }
  });
  yield* put(kept);
  if (line !== '') yield* self.print(`${line}\n`);
  return status;
});
