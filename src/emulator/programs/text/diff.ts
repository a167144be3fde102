import type { Process } from '../../host/index.ts';
import type { Co } from '../../sim/index.ts';
import { strftime } from '../../text/strftime.ts';
import { isBusybox } from '../shared/busybox.ts';
import { readFileOrInput } from '../shared/file-or-input.ts';
import { diffLines, hunksOf, unified, type Hunk } from '../shared/hunks.ts';
import { Exit, program, readOptions, type Declared, type Options } from '../shared/options.ts';
import { below, isDirectory, lstat } from '../shared/paths.ts';
import { destination } from '../shared/sources-and-target.ts';

const range = ([from, to]: [number, number]): string =>
  to - from > 1 ? `${from + 1},${to}` : `${to === from ? from : from + 1}`;

function normal(a: readonly string[], b: readonly string[], hunks: readonly Hunk[]): string {
  return hunks
    .map((hunk) => {
      const [removed, added] = [a.slice(...hunk.a), b.slice(...hunk.b)];
      const kind = removed.length === 0 ? 'a' : added.length === 0 ? 'd' : 'c';
      const lines = [
        ...removed.map((line) => `< ${line}\n`),
        ...(kind === 'c' ? ['---\n'] : []),
        ...added.map((line) => `> ${line}\n`),
      ];
      return `${range(hunk.a)}${kind}${range(hunk.b)}\n${lines.join('')}`;
    })
    .join('');
}

const OPTIONS = `u unified=? U= q|brief r|recursive N|new-file s|report-identical-files b|ignore-space-change
  w|ignore-all-space i|ignore-case`;
type Given = Options<Declared<typeof OPTIONS>>;

function* compareDirectories(self: Process, left: string, right: string, options: Given): Co<number> {
  const [a = [], b = []] = [left, right].map((path) =>
    isDirectory(self, path) ? self.disk.list(self.resolve(path)) : [],
  );
  const command = self.argv.filter((word) => !options.operands.includes(word)).join(' ');
  let status = 0;
  for (const name of [...new Set([...a, ...b])].sort()) {
    const [x, y] = [below(left, name), below(right, name)];
    if (a.includes(name) !== b.includes(name) && !options.has('N')) {
      yield* self.print(`Only in ${a.includes(name) ? left : right}: ${name}\n`);
      status ||= 1;
    } else if (!isDirectory(self, x) && !isDirectory(self, y))
      status = Math.max(status, yield* compareFiles(self, x, y, options, `${command} ${x} ${y}\n`));
    else if (options.has('r')) status = Math.max(status, yield* compareDirectories(self, x, y, options));
    else yield* self.print(`Common subdirectories: ${x} and ${y}\n`);
  }
  return status;
}

function* compareFiles(self: Process, left: string, right: string, options: Given, title = ''): Co<number> {
  const read = function* (path: string): Co<string | undefined> {
    return options.has('N') && path !== '-' && !lstat(self, path) ? '' : yield* readFileOrInput(self, path);
  };
  const [x, y] = [yield* read(left), yield* read(right)];
  if (x === undefined || y === undefined) return 2;
  const [a, b] = [diffLines(x), diffLines(y)];
  const blanks = (line: string): string =>
    options.has('w') ? line.replace(/\s+/g, '') : options.has('b') ? line.replace(/\s+/g, ' ').trimEnd() : line;
  const fold = (line: string): string => (options.has('i') ? blanks(line).toLowerCase() : blanks(line));
  if (a.length === b.length && a.every((line, i) => fold(line) === fold(b[i]!))) {
    if (options.has('s')) yield* self.print(`Files ${left} and ${right} are identical\n`);
    return 0;
  }
  if (options.has('q')) {
    yield* self.print(`Files ${left} and ${right} differ\n`);
    return 1;
  }
  const hunks = hunksOf(a.map(fold), b.map(fold));
  const busybox = isBusybox(self);
  if (!options.last('u', 'unified', 'U') && !busybox) yield* self.print(title + normal(a, b, hunks));
  else {
    const stamp = (path: string): string =>
      busybox ? '' : strftime('\t%F %T.%N %z', path === '-' ? self.clock.now : (lstat(self, path)?.mtime ?? 0));
    yield* self.print(`${title}--- ${left}${stamp(left)}\n+++ ${right}${stamp(right)}\n`);
    yield* self.print(unified(a, b, hunks, Number(options.value('U') || options.value('unified') || 3)));
  }
  return 1;
}

/** Prints the lines in which two files differ. */
export const main = program(function* (self, name) {
  // All files are compared as text.
  const options = yield* readOptions(self, OPTIONS, { inert: 'a|text', status: 2 });
  const [left, right] = options.operands;
  if (left === undefined || right === undefined)
    throw new Exit(
      `${name}: missing operand${left === undefined ? '' : ` after '${left}'`}\n${name}: Try '${name} --help' for more information.\n`,
      2,
    );
  if (isDirectory(self, left) && isDirectory(self, right)) return yield* compareDirectories(self, left, right, options);
  return yield* compareFiles(self, destination(self, right, left), destination(self, left, right), options);
});
