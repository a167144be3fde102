import { names } from '../../bash/glob.ts';
import type { Process } from '../../host/index.ts';
import type { Co } from '../../sim/index.ts';
import { TypedRegExp } from '../../text/regex.ts';
import { Lines, openInput } from '../shared/input.ts';
import { Failure, NotEmulated, oneOf, program, readOptions, type Declared, type Options } from '../shared/options.ts';
import { below, isDirectory, matchesAny } from '../shared/paths.ts';
import { posixRegex, posixSource } from '../shared/regex.ts';

const OPTIONS = `e|regexp= f|file= E|extended-regexp F|fixed-strings P|perl-regexp i|ignore-case v|invert-match
  w|word-regexp x|line-regexp n|line-number c|count l|files-with-matches L|files-without-match q|quiet|silent
  o|only-matching h|no-filename H|with-filename s|no-messages m|max-count= A|after-context= B|before-context= C|context=
  r|R|recursive include= exclude= exclude-dir= color|colour=?`;
type Given = Options<Declared<typeof OPTIONS>>;

/** The cost of compiling one, which can't be interrupted. */
const STEPS_PER_PATTERN = 100;

function compile(patterns: readonly string[], options: Given, name: string): TypedRegExp {
  const fixed = options.has('F') || name === 'fgrep';
  const extended = options.has('E') || options.has('P') || name === 'egrep';
  const sources = patterns.map((pattern) =>
    fixed
      ? pattern.replace(/[\\^$.*+?()[\]{}|/]/g, '\\$&')
      : options.has('P')
        ? pattern.replace(/^(.*)\\K/, '(?<=$1)')
        : (posixRegex(pattern, extended), posixSource(pattern, extended)),
  );
  if (options.has('P') && sources.some((each) => /\\[AZzhQRK]|\(\?[a-zP>]|\[:|[*+]\+/.test(each)))
    throw new NotEmulated('this Perl syntax', undefined, 2);
  let source = sources.map((s) => `(?:${s})`).join('|');
  if (options.has('w')) source = `(?<!\\w)(?:${source})(?!\\w)`;
  if (options.has('x')) source = `^(?:${source})$`;
  try {
    return new TypedRegExp(source, `g${options.has('i') ? 'i' : ''}`);
  } catch {
    throw new Failure('Invalid regular expression', 2);
  }
}

const paint = (on: boolean, code: string, text: string): string =>
  on ? `\x1b[${code}m\x1b[K${text}\x1b[m\x1b[K` : text;

/** One file's search. */
class Search {
  readonly #self: Process;
  readonly #regex: TypedRegExp;
  readonly #options: Given;
  readonly #label: string;
  readonly #colour: boolean;
  matched = false;

  constructor(self: Process, regex: TypedRegExp, options: Given, label: string, colour: boolean) {
    this.#self = self;
    this.#regex = regex;
    this.#options = options;
    this.#label = label;
    this.#colour = colour;
  }

  #head(number: number, mark: string): string {
    const c = this.#colour;
    const separator = paint(c, '36', mark);
    const file = this.#label ? paint(c, '35', this.#label) + separator : '';
    return file + (this.#options.has('n') ? paint(c, '32', String(number)) + separator : '');
  }

  *run(lines: Lines): Co<void> {
    const o = this.#options;
    const before = Number(o.value('B') ?? o.value('C') ?? 0);
    const after = Number(o.value('A') ?? o.value('C') ?? 0);
    const limit = Number(o.value('m') ?? Infinity);
    const silent = o.has('q') || o.has('c') || o.has('l') || o.has('L');
    let held: [number, string][] = [];
    let [count, number, owed, shown] = [0, 0, 0, 0];
    for (
      let line = yield* lines.next();
      line !== undefined && (count < limit || owed > 0);
      line = yield* lines.next()
    ) {
      number++;
      this.#regex.lastIndex = 0;
      const hit = count < limit && this.#regex.test(line) !== o.has('v');
      if (hit) {
        count++;
        this.matched = true;
        if (o.has('q') || o.has('l')) break;
      }
      if (silent) continue;
      if (!hit) {
        if (owed > 0) {
          owed--;
          shown = number;
          yield* this.#self.print(`${this.#head(number, '-')}${line}\n`);
        } else if (before > 0) held = [...held, [number, line] as [number, string]].slice(-before);
        continue;
      }
      const first = held[0]?.[0] ?? number;
      if ((before > 0 || after > 0) && shown > 0 && first > shown + 1)
        yield* this.#self.print(`${paint(this.#colour, '36', '--')}\n`);
      for (const [n, text] of held) yield* this.#self.print(`${this.#head(n, '-')}${text}\n`);
      held = [];
      [owed, shown] = [after, number];
      yield* this.#show(number, line);
    }
    if (o.has('c')) yield* this.#self.print(`${this.#label ? `${this.#label}:` : ''}${count}\n`);
    const name = this.#label || '(standard input)';
    if ((o.has('l') && this.matched) || (o.has('L') && !this.matched)) yield* this.#self.print(`${name}\n`);
  }

  *#show(number: number, line: string): Co<void> {
    const o = this.#options;
    if (o.has('o')) {
      this.#regex.lastIndex = 0;
      if (!o.has('v'))
        for (const m of line.matchAll(this.#regex))
          if (m[0] !== '') yield* this.#self.print(`${this.#head(number, ':')}${paint(this.#colour, '01;31', m[0])}\n`);
      return;
    }
    const painted =
      this.#colour && !o.has('v')
        ? this.#regex.replaceIn(line, ([text]) => (text === '' ? '' : paint(true, '01;31', text)))
        : line;
    yield* this.#self.print(`${this.#head(number, ':')}${painted}\n`);
  }
}

/** The files below the operands (`-r`). Devices and pipes are skipped there: some never end. */
function expand(self: Process, path: string, options: Given): string[] {
  const full = self.resolve(path);
  const { files } = self.space;
  if (!files.exists(full) || files.stat(full).kind !== 'directory') return [path];
  return names(files, full)
    .sort()
    .filter((entry) => !matchesAny(options.values('exclude-dir'), entry) || !isDirectory(self, below(path, entry)))
    .flatMap((entry) => expand(self, `${path.replace(/\/$/, '')}/${entry}`, options))
    .filter((file) => {
      const at = self.resolve(file);
      return files.exists(at) && !/^(device|socket)$/.test(files.stat(at).kind);
    });
}

/** Prints the lines that match a pattern. */
export const main = program(function* (self, name) {
  const options = yield* readOptions(self, OPTIONS, {
    // `-3` is short for `-C 3`.
    args: self.argv
      .slice(1)
      .map((word, i) => (/^-[e-]$/.test(self.argv[i]!) ? word : word.replace(/^-(?=\d+$)/, '-C'))),
    // All files are read as text, and each line is written at once.
    inert: 'a|text I line-buffered',
    status: 2,
  });
  const operands = [...options.operands];
  const patterns = [...options.values('e')];
  for (const file of options.values('f'))
    patterns.push(self.space.files.readFile(self.resolve(file)).replace(/\n$/, ''));
  if (patterns.length === 0) {
    const pattern = operands.shift();
    if (pattern === undefined) {
      yield* self.printError(`Usage: grep [OPTION]... PATTERNS [FILE]...\nTry 'grep --help' for more information.\n`);
      return 2;
    }
    patterns.push(pattern);
  }
  const eachLine = patterns.flatMap((pattern) => pattern.split('\n'));
  self.clock.budget.spend(STEPS_PER_PATTERN * eachLine.length);
  const regex = compile(eachLine, options, name);
  const recursive = options.has('r');
  const given = operands.length > 0 ? operands : recursive ? ['.'] : ['-'];
  const paths = (recursive ? given.flatMap((path) => expand(self, path, options)) : given)
    .filter(
      (path) =>
        path === '-' ||
        (!matchesAny(options.values('exclude'), path) &&
          (!options.has('include') || matchesAny(options.values('include'), path))),
    )
    .map((path) => (operands.length > 0 ? path : path.replace('./', '')));
  const labelled = options.has('H') || ((recursive || paths.length > 1) && !options.has('h'));
  const when = oneOf(options.value('color') ?? 'never', ['', 'always', 'auto', 'never'], '--color=');
  const colour = when === 'always' || (when !== 'never' && self.stdout.terminal !== undefined);
  if (options.has('s')) self.setFile(2, yield* self.open('/dev/null', 'w'));
  let [matched, failed] = [false, false];
  for (const path of paths) {
    if (
      path !== '-' &&
      !recursive &&
      self.space.files.exists(self.resolve(path)) &&
      self.space.files.stat(self.resolve(path)).kind === 'directory'
    ) {
      yield* self.printError(`grep: ${path}: Is a directory\n`);
      failed = true;
      continue;
    }
    const input = yield* openInput(self, name, path);
    if (!input) {
      failed = true;
      continue;
    }
    const search = new Search(
      self,
      regex,
      options,
      labelled || options.last('l', 'L') ? (path === '-' ? '(standard input)' : path) : '',
      colour,
    );
    yield* search.run(new Lines(input, self));
    input.close();
    matched ||= search.matched;
    if (matched && options.has('q')) return 0;
  }
  return failed ? 2 : Number(!matched);
});
