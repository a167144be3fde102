import { byteCount } from '../shared/byte-count.ts';
import { missingOperand } from '../shared/operands.ts';
import { Failure, NotEmulated, program, readOptions } from '../shared/options.ts';

/** The largest file that `truncate` may create, in bytes. */
const LARGEST = 67_108_864;

/** Sets the size of files. */
export const main = program(function* (self) {
  const options = yield* readOptions(self, 's|size= c|no-create');
  const wanted = options.value('s');
  if (wanted === undefined)
    throw new Failure("you must specify either ‘--size’ or ‘--reference’\nTry 'truncate --help' for more information.");
  if (/^[-+<>/%]/.test(wanted)) throw new NotEmulated('a relative size');
  const size = byteCount(wanted);
  if (size === undefined) throw new Failure(`Invalid number: ‘${wanted}’`);
  if (size > LARGEST) throw new Failure('files of more than 64 MiB are not emulated by Swarmbox');
  if (options.operands.length === 0) throw missingOperand('truncate', 'missing file operand');
  const files = self.disk;
  for (const name of options.operands) {
    const path = self.resolve(name);
    if (options.has('c') && !files.exists(path)) continue;
    const text = files.exists(path) ? files.readFile(path) : '';
    files.writeFile(path, text.slice(0, size).padEnd(size, '\0'));
  }
  return 0;
});
