import type { OpenFile, Process } from '../../host/index.ts';
import { second, type Co } from '../../sim/index.ts';
import { countOf, openError, showsNames, withCount } from '../shared/head-and-tail.ts';
import { eachInput } from '../shared/input.ts';
import { Failure, program, readOptions } from '../shared/options.ts';

function tailOf(text: string, spec: string, bytes: boolean): string {
  const count = countOf(spec, bytes ? 'bytes' : 'lines');
  if (bytes) return spec.startsWith('+') ? text.slice(count - 1) : text.slice(Math.max(0, text.length - count));
  const lines = text.split(/(?<=\n)/);
  return (
    spec.startsWith('+') ? lines.slice(Math.max(0, count - 1)) : lines.slice(count === 0 ? lines.length : -count)
  ).join('');
}

/**
 * Prints the text that is appended to files.
 * @param seen how many characters of each have been read
 */
function* follow(self: Process, seen: Map<string, number>, interval: number, named: boolean): Co<never> {
  let last = [...seen.keys()].at(-1);
  for (;;) {
    yield* self.sleep(interval);
    for (const [path, length] of seen) {
      const full = self.resolve(path);
      // A device never grows: `tail -f /dev/null` keeps a container running without doing anything.
      if (!self.space.files.exists(full) || self.space.files.stat(full).kind !== 'file') continue;
      const now = self.space.files.readFile(full);
      seen.set(path, now.length);
      if (now.length < length) yield* self.printError(`tail: ${path}: file truncated\n`);
      const added = now.slice(now.length < length ? 0 : length);
      if (added === '') continue;
      yield* self.print((named && path !== last ? `\n==> ${path} <==\n` : '') + added);
      last = path;
    }
  }
}

/** Prints the last lines of files, and optionally the lines that are appended later. */
export const main = program(function* (self, name) {
  const options = yield* readOptions(self, 'n|lines= c|bytes= f|follow F q|quiet|silent v|verbose s|sleep-interval=', {
    args: withCount(self.argv.slice(1)),
  });
  const bytes = options.value('c');
  let first = true;
  const interval = Number(options.value('s') ?? 1) * second;
  if (!(interval >= 0)) throw new Failure(`invalid number of seconds: ‘${options.value('s')}’`);
  // -F also waits for files that don't exist yet.
  const seen = new Map(options.has('F') ? options.operands.map((path) => [path, 0]) : []);
  const status = yield* eachInput(
    self,
    name,
    options.operands,
    function* (file: OpenFile, path) {
      if (showsNames(options, options.operands))
        yield* self.print(`${first ? '' : '\n'}==> ${path === '-' ? 'standard input' : path} <==\n`);
      first = false;
      const text = yield* self.readAll(file);
      yield* self.print(tailOf(text, bytes ?? options.value('n') ?? '10', bytes !== undefined));
      if (path !== '-') seen.set(path, text.length);
    },
    openError,
  );
  if (seen.size > 0 && options.last('f', 'F'))
    return yield* follow(self, seen, interval, showsNames(options, options.operands));
  return status;
});
