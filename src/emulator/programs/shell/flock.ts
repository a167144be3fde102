import { Errno, type OpenFile, type Process } from '../../host/index.ts';
import { millisecond, second, type Co } from '../../sim/index.ts';
import { launch } from '../shared/launch.ts';
import { Failure, NotEmulated, program, readOptions } from '../shared/options.ts';
import { isDirectory, lstat } from '../shared/paths.ts';

/** `flock FILE COMMAND…` runs a command while it holds a lock, and `flock NUMBER` locks an open file. */
export const main = program(function* (self) {
  const options = yield* readOptions(
    self,
    's|shared x|e|exclusive u|unlock n|nb|nonblock w|wait|timeout= E|conflict-exit-code=',
    { stop: true, status: 64 },
  );
  const [target, ...words] = options.operands;
  if (target === undefined) throw new Failure("not enough arguments\nTry 'flock --help' for more information.", 64);
  const patience = options.has('n') ? 0 : Number(options.value('w') ?? Infinity) * second;
  if (Number.isNaN(patience)) throw new Failure(`invalid timeout value: '${options.value('w')}'`, 64);
  if (words.length > 0 && isDirectory(self, target)) throw new NotEmulated('locking a directory');
  const file = words.length > 0 ? yield* openLock(self, target) : self.files.get(Number(target));
  if (!file) throw new Failure(`${target}: Bad file descriptor`, 65);
  const kind = ({ s: 'shared', x: 'exclusive', u: undefined } as const)[options.last('s', 'x', 'u') ?? 'x'];
  const deadline = self.clock.steady + patience;
  while (file.lock?.(kind) === false) {
    if (self.clock.steady >= deadline) return Number(options.value('E') ?? 1);
    yield* self.sleep(50 * millisecond);
  }
  if (words.length === 0) return 0;
  const child = yield* launch(
    self,
    'flock',
    /^(-c|--command)$/.test(words[0]!) ? ['sh', ...words.with(0, '-c')] : words,
  );
  return typeof child === 'number' ? 69 : (yield* self.wait(child)).code;
});

function* openLock(self: Process, path: string): Co<OpenFile> {
  try {
    return yield* self.open(path, lstat(self, path) ? 'r' : 'a');
  } catch (error) {
    if (!(error instanceof Errno)) throw error;
    throw new Failure(`cannot open lock file ${path}: ${error.message}`, 66);
  }
}
