import { unescape } from '../../bash/echo.ts';
import { Errno, type Process, type Stat } from '../../host/index.ts';
import { day, minute, type Co } from '../../sim/index.ts';
import { wholePattern } from '../../text/pattern.ts';
import { strftime } from '../../text/strftime.ts';
import { isBusybox } from '../shared/busybox.ts';
import { parseDate } from '../shared/date.ts';
import { kilobytesOf } from '../shared/disk-usage.ts';
import { applyMode, modeText } from '../shared/file-mode.ts';
import { Failure, NotEmulated, program, undeclaredOption } from '../shared/options.ts';
import { gidOf, groupName, uidOf, userName } from '../shared/owners.ts';

const quoteName = (self: Process, path: string): string => (isBusybox(self) ? path : `‘${path}’`);

interface Found {
  path: string;
  name: string;
  stat: Stat;
  /** Set by `-prune`. */
  pruned?: boolean;
}

/** A word of the expression that begins with a dash, and that we don't know. */
class UnknownPredicate extends Error {}

type Test = (found: Found) => Co<boolean>;

const letter = (stat: Stat): string =>
  ({ directory: 'd', symlink: 'l', device: 'c', socket: 's' } as Partial<Record<Stat['kind'], string>>)[stat.kind] ??
  'f';

/** Compares with `+n`, `-n` or `n`. */
function counted(spec: string, name: string): (n: number) => boolean {
  if (!/^[-+]?[\d.]+$/.test(spec)) throw new Failure(`invalid argument \`${spec}' to \`${name}'`);
  const n = Number(spec.replace(/^[-+]/, ''));
  if (spec.startsWith('+')) return (x) => x > n;
  return spec.startsWith('-') ? (x) => x < n : (x) => x === n;
}

/** Reads the expression of a command line into one test. */
class Expression {
  readonly #self: Process;
  readonly #words: readonly string[];
  #i = 0;
  maxDepth = Infinity;
  minDepth = 0;
  acts = false;
  depthFirst = false;
  oneFileSystem = false;
  quit = false;
  /** Arguments collected by `-exec … {} +`, whose command runs at the end. */
  readonly batches: { argv: string[]; paths: string[] }[] = [];

  constructor(self: Process, words: readonly string[]) {
    this.#self = self;
    this.#words = words;
  }

  parse(): Test {
    if (this.#words.length === 0) return always;
    const test = this.#or();
    if (this.#i < this.#words.length) throw new Failure(`paths must precede expression: \`${this.#words[this.#i]}'`);
    return test;
  }

  #or(): Test {
    let left = this.#and();
    while (['-o', '-or'].includes(this.#words[this.#i] ?? '')) {
      this.#i++;
      const [a, b] = [left, this.#and()];
      left = function* (found) {
        return (yield* a(found)) || (yield* b(found));
      };
    }
    return left;
  }

  #and(): Test {
    let left = this.#not();
    for (
      let word = this.#words[this.#i];
      word !== undefined && ![')', '-o', '-or'].includes(word);
      word = this.#words[this.#i]
    ) {
      if (word === '-a' || word === '-and') this.#i++;
      const [a, b] = [left, this.#not()];
      left = function* (found) {
        return (yield* a(found)) && (yield* b(found));
      };
    }
    return left;
  }

  #not(): Test {
    const word = this.#words[this.#i];
    if (word === '!' || word === '-not') {
      this.#i++;
      const inner = this.#not();
      return function* (found) {
        return !(yield* inner(found));
      };
    }
    if (word === '(') {
      this.#i++;
      const inner = this.#or();
      this.#i++;
      return inner;
    }
    return this.#primary();
  }

  #argument(name: string): string {
    const word = this.#words[this.#i++];
    if (word === undefined) throw new Failure(`missing argument to \`${name}'`);
    return word;
  }

  #primary(): Test {
    const self = this.#self;
    const name = this.#words[this.#i++] ?? '';
    const pure = (test: (found: Found) => boolean): Test =>
      function* (found) {
        yield* self.charge(1);
        return test(found);
      };
    switch (name) {
      case '-name':
      case '-iname': {
        const fold = (text: string): string => (name === '-iname' ? text.toLowerCase() : text);
        const pattern = wholePattern(fold(this.#argument(name)));
        return pure((found) => pattern.test(fold(found.name)));
      }
      case '-path':
      case '-wholename': {
        const pattern = wholePattern(this.#argument(name));
        return pure((found) => pattern.test(found.path));
      }
      case '-type': {
        const kinds = this.#argument(name).split(',');
        return pure((found) => kinds.includes(letter(found.stat)));
      }
      case '-maxdepth':
        this.maxDepth = Number(this.#argument(name));
        return always;
      case '-mindepth':
        this.minDepth = Number(this.#argument(name));
        return always;
      case '-size': {
        const spec = this.#argument(name);
        const unit = { c: 1, k: 1024, M: 1024 * 1024, G: 1024 ** 3 }[spec.slice(-1)] ?? 512;
        const test = counted(spec.replace(/[ckMGb]$/, ''), name);
        return pure((found) => test(Math.ceil(found.stat.size / unit)));
      }
      case '-empty':
        return pure((found) =>
          found.stat.kind === 'directory'
            ? self.disk.list(self.resolve(found.path)).length === 0
            : found.stat.size === 0,
        );
      case '-mtime':
      case '-ctime':
      case '-mmin':
      case '-cmin': {
        const spec = this.#argument(name);
        const test = counted(spec, name);
        return pure(({ stat }) => {
          const age = self.clock.now - (name.startsWith('-c') ? stat.ctime : stat.mtime);
          if (name.endsWith('time')) return test(Math.floor(age / day));
          return test(/^[-+]/.test(spec) ? age / minute : Math.ceil(age / minute));
        });
      }
      case '-newermt': {
        const text = this.#argument(name);
        const date = parseDate(text, self.clock.now);
        if (date === undefined) throw new Failure(`I cannot figure out how to interpret ‘${text}’ as a date or time`);
        return pure(({ stat }) => stat.mtime > date);
      }
      case '-newer': {
        const other = self.disk.stat(self.resolve(this.#argument(name))).mtime;
        return pure((found) => found.stat.mtime > other);
      }
      case '-perm': {
        const spec = this.#argument(name);
        const bits = applyMode(spec.replace(/^[-/]/, ''), 0, false);
        if (bits === undefined) throw new Failure(`invalid mode ‘${spec}’`);
        return pure(({ stat }) =>
          spec.startsWith('-')
            ? (stat.mode & bits) === bits
            : spec.startsWith('/')
              ? (stat.mode & bits) !== 0
              : (stat.mode & 0o7777) === bits,
        );
      }
      case '-user':
      case '-group': {
        const word = this.#argument(name);
        const id = (name === '-user' ? uidOf : gidOf)(self, word);
        if (id === undefined)
          throw new Failure(`‘${word}’ is not the name of ${name === '-user' ? 'a known user' : 'an existing group'}`);
        return pure(({ stat }) => (name === '-user' ? stat.uid : stat.gid) === id);
      }
      case '-uid':
      case '-gid': {
        const test = counted(this.#argument(name), name);
        return pure(({ stat }) => test(name === '-uid' ? stat.uid : stat.gid));
      }
      case '-nouser':
        return pure(({ stat }) => userName(self, stat.uid) === undefined);
      case '-nogroup':
        return pure(({ stat }) => groupName(self, stat.gid) === undefined);
      case '-xdev':
      case '-mount':
        this.oneFileSystem = true;
        return always;
      case '-depth':
        this.depthFirst = true;
        return always;
      case '-prune':
        return pure((found) => (found.pruned = true));
      case '-quit':
        return pure(() => !(this.quit = true));
      case '-printf': {
        const format = unescape(this.#argument(name)).text;
        this.acts = true;
        return function* (found) {
          yield* self.print(formatted(self, format, found));
          return true;
        };
      }
      case '-false':
        return pure(() => false);
      case '-true':
        return always;
      case '-print':
      case '-print0':
        this.acts = true;
        return function* (found) {
          yield* self.print(found.path + (name === '-print' ? '\n' : '\0'));
          return true;
        };
      case '-delete':
        this.acts = this.depthFirst = true;
        return function* (found) {
          if (found.path !== '.') self.disk.remove(self.resolve(found.path));
          return true;
        };
      case '-exec':
        return this.#exec();
      default:
        if (/^-newer..$|^,$|^--help$/.test(name)) throw new NotEmulated(name);
        throw name.startsWith('-')
          ? new UnknownPredicate(name)
          : new Failure(`paths must precede expression: \`${name}'`);
    }
  }

  #exec(): Test {
    this.acts = true;
    const argv: string[] = [];
    let word = this.#words[this.#i++];
    while (word !== undefined && word !== ';' && !(word === '+' && argv.at(-1) === '{}')) {
      argv.push(word);
      word = this.#words[this.#i++];
    }
    if (word === undefined) throw new Failure("missing argument to `-exec'");
    if (word === '+') {
      const batch = { argv: argv.slice(0, -1), paths: [] as string[] };
      this.batches.push(batch);
      return function* (found) {
        batch.paths.push(found.path);
        return true;
      };
    }
    const self = this.#self;
    return function* (found) {
      return (
        (yield* execute(
          self,
          argv.map((arg) => arg.replaceAll('{}', found.path)),
        )) === 0
      );
    };
  }
}

/** Fills in the directives of `-printf`. */
function formatted(self: Process, format: string, { path, name, stat }: Found): string {
  const values: Readonly<Record<string, string | number>> = {
    p: path,
    f: name,
    h: path.includes('/') ? path.replace(/\/[^/]*$/, '') : '.',
    s: stat.size,
    k: kilobytesOf(stat),
    m: stat.mode.toString(8),
    M: modeText(stat),
    u: userName(self, stat.uid) ?? stat.uid,
    g: groupName(self, stat.gid) ?? stat.gid,
    U: stat.uid,
    G: stat.gid,
    y: letter(stat),
    l: stat.target ?? '',
    '%': '%',
  };
  const times: Readonly<Record<string, string>> = { '@': '%s.%N0', '+': '%F+%T.%N0', T: '%T.%N0', S: '%S.%N0' };
  return format.replace(/%(-?\d*)(T?)(.)/g, (directive, width: string, isTime: string, key: string) => {
    const value = isTime ? strftime(times[key] ?? `%${key}`, stat.mtime) : values[key];
    if (value === undefined) throw new NotEmulated(`the directive ${directive}`);
    return String(value).padStart(Number(width)).padEnd(-Number(width));
  });
}

function* always(): Co<boolean> {
  return true;
}

function* execute(self: Process, argv: string[]): Co<number> {
  try {
    return (yield* self.wait(self.spawn({ argv }))).code;
  } catch (error) {
    if (!(error instanceof Errno)) throw error;
    yield* self.printError(`find: ${quoteName(self, argv[0] ?? '')}: ${error.message}\n`);
    return 1;
  }
}

function* visit(self: Process, path: string, depth: number, test: Test, expression: Expression): Co<number> {
  if (expression.quit) return 0;
  const files = self.disk;
  const full = self.resolve(path);
  let stat: Stat;
  try {
    stat = files.stat(full, { followLink: path.endsWith('/') });
  } catch (error) {
    if (!(error instanceof Errno)) throw error;
    yield* self.printError(`find: ${quoteName(self, path)}: ${error.message}\n`);
    return 1;
  }
  const found: Found = { path, name: path.replace(/\/+$/, '').split('/').pop() || path, stat };
  const look = function* (): Co<void> {
    if (depth >= expression.minDepth && (yield* test(found)) && !expression.acts) yield* self.print(`${path}\n`);
  };
  if (!expression.depthFirst) yield* look();
  let status = 0;
  const leavesFileSystem = (): boolean =>
    expression.oneFileSystem && depth > 0 && files.mountOf(full) !== files.mountOf(self.resolve(`${path}/..`));
  if (stat.kind === 'directory' && depth < expression.maxDepth && !found.pruned && !leavesFileSystem())
    for (const entry of files.list(full))
      status |= yield* visit(self, path.endsWith('/') ? path + entry : `${path}/${entry}`, depth + 1, test, expression);
  if (expression.depthFirst) yield* look();
  return status;
}

/** Finds files below a directory by tests. */
export const main = program(function* (self) {
  const words = self.argv.slice(1);
  const first = words.findIndex((word) => /^[-(!]/.test(word));
  const roots = first < 0 ? words : words.slice(0, first);
  const expression = new Expression(self, first < 0 ? [] : words.slice(first));
  let test: Test = always;
  try {
    test = expression.parse();
  } catch (error) {
    if (!(error instanceof UnknownPredicate)) throw error;
    yield* undeclaredOption(self, error.message, [], {
      invalid: (word) => new Failure(`unknown predicate \`${word}'`),
    });
  }
  let status = 0;
  for (const root of roots.length > 0 ? roots : ['.']) status |= yield* visit(self, root, 0, test, expression);
  for (const batch of expression.batches)
    if (batch.paths.length > 0) status |= Number((yield* execute(self, [...batch.argv, ...batch.paths])) !== 0);
  return status;
});
