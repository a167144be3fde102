import { Errno, type Process } from '../../host/index.ts';
import { second, type Co } from '../../sim/index.ts';
import { Failure, program, readOptions, type Declared } from '../shared/options.ts';
import { evaluate, made, type Native, type Scope } from './evaluate.ts';
import { functions } from './functions/index.ts';
import { parse } from './parser.ts';
import { print, type Style } from './print.ts';
import { Sizes } from './sizes.ts';
import { JqError, truthy, type Json } from './values.ts';

interface Call {
  readonly has: (name: Declared<typeof OPTIONS>) => boolean;
  readonly indent: number;
  readonly variables: Map<string, Json>;
  readonly filter: string;
  readonly files: readonly string[];
}

const OPTIONS = `r|raw-output c|compact-output n|null-input s|slurp e|exit-status j|join-output M|monochrome-output
  C|color-output S|sort-keys R|raw-input tab indent= V|version h|help`;

const HELP =
  'Use jq --help for help with command-line options,\nor see the jq manpage, or online docs  at https://stedolan.github.io/jq';

function* read(self: Process): Co<Call> {
  const variables = new Map<string, Json>();
  const named: Record<string, Json> = {};
  const args: string[] = [];
  const words = self.argv.slice(1);
  const set = (name: string, value: Json): void => {
    variables.set(`$${name}`, value);
    named[name] = value;
  };
  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    if (word === '--arg') set(words.shift() ?? '', words.shift() ?? '');
    else if (word === '--argjson') {
      const [name = '', text = ''] = words.splice(0, 2);
      const [value] = documents(text);
      if (value === undefined) throw new Failure(`Invalid JSON text passed to --argjson\n${HELP}`, 2);
      set(name, value);
    } else args.push(/^-[^a-z-]/i.test(word) ? ` ${word}` : word);
  }
  // Each value is written at once.
  const { has, value, operands } = yield* readOptions(self, OPTIONS, {
    args,
    inert: 'unbuffered',
    exact: true,
    status: 2,
    invalid: (option) => new Failure(`Unknown option ${option}\n${HELP}`, 2),
  });
  variables.set('$__named', named);
  const [filter = '.', ...files] = operands;
  return { has, indent: Number(value('indent') ?? 2), variables, filter, files };
}

/** The JSON values in a text, one after the other. Throws Failure for invalid JSON. */
function documents(text: string): Json[] {
  const found: Json[] = [];
  const value = /\s*(?:"(?:[^"\\]|\\[^])*"|[[{]|[^\s[\]{}",]+)/y;
  for (let at = 0; text.slice(at).trim() !== '';) {
    value.lastIndex = at;
    const start = value.exec(text)?.[0] ?? '';
    let end = at + start.length;
    if (/[[{]$/.test(start) && start.trim().length === 1) end = closing(text, end);
    try {
      found.push(JSON.parse(text.slice(at, end)) as Json);
    } catch {
      const line = text.slice(0, end).split('\n');
      const error = new Failure(
        `Invalid numeric literal at line ${String(line.length)}, column ${String(line.at(-1)?.length ?? 0)}`,
        2,
      );
      throw Object.assign(error, { found });
    }
    at = end;
  }
  return found;
}

/** The position after the bracket that closes the one opened before `from`. */
function closing(text: string, from: number): number {
  let depth = 1;
  const mark = /"(?:[^"\\]|\\[^])*"|[[\]{}]/g;
  mark.lastIndex = from;
  for (let m = mark.exec(text); m; m = mark.exec(text)) {
    if (/^[[{]/.test(m[0])) depth++;
    else if (/^[\]}]/.test(m[0]) && --depth === 0) return mark.lastIndex;
  }
  return text.length;
}

function* inputText(self: Process, files: readonly string[]): Co<string> {
  if (files.length === 0) return yield* self.readAll(self.stdin);
  let text = '';
  for (const path of files) {
    try {
      const file = yield* self.open(path, 'r');
      text += yield* self.readAll(file);
      file.close();
    } catch (error) {
      if (!(error instanceof Errno)) throw error;
      throw new Failure(`error: Could not open file ${path}: ${error.message}`, 2);
    }
  }
  return text;
}

/** All functions, with those for time, environment and input. */
function scopeOf(self: Process, variables: ReadonlyMap<string, Json>, rest: Json[]): Scope {
  const env = Object.fromEntries(self.env);
  const own: Record<string, Native> = {
    'now/0': () => [made(self.clock.now / second)],
    'env/0': () => [made(env)],
    'input/0': () => {
      const next = rest.shift();
      if (next === undefined) throw new JqError('No more inputs');
      return [made(next)];
    },
    *'inputs/0'() {
      for (let next = rest.shift(); next !== undefined; next = rest.shift()) yield made(next);
    },
  };
  const { budget } = self.clock;
  return {
    variables: new Map([...variables, ['$ENV', env]]),
    functions: new Map(),
    natives: { ...functions, ...own },
    budget,
    sizes: new Sizes(budget),
  };
}

/** Adds the program to the message of an error in it. */
function* compiled<T>(source: string, work: () => Co<T>): Co<T> {
  try {
    return yield* work();
  } catch (error) {
    if (!(error instanceof Failure) || error.status !== 3) throw error;
    throw new Failure(error.message.replace('\njq: ', `\n${source}\njq: `), 3);
  }
}

export const main = program(function* (self) {
  const call = yield* read(self);
  return yield* compiled(call.filter, () => run(self, call));
});

function* run(self: Process, call: Call): Co<number> {
  const { has } = call;
  if (has('V')) {
    yield* self.print('jq-1.6\n');
    return 0;
  }
  if (self.argv.length === 1 || has('h')) {
    const usage = 'Usage:\tjq [OPTIONS] FILTER [FILES...]\n\tjq [OPTIONS] --args FILTER [ARGUMENTS...]\n';
    yield* has('h') ? self.print(usage) : self.printError(usage);
    return has('h') ? 0 : 2;
  }
  const filter = parse(call.filter);
  const text =
    has('n') && call.files.length === 0 && !/\binputs?\b/.test(call.filter) ? '' : yield* inputText(self, call.files);
  let values: Json[];
  let fault: Failure | undefined;
  try {
    values = has('R')
      ? has('s')
        ? [text]
        : text.split('\n').slice(0, text.endsWith('\n') ? -1 : undefined)
      : documents(text);
  } catch (error) {
    if (!(error instanceof Failure)) throw error;
    fault = error;
    values = 'found' in error ? (error.found as Json[]) : [];
  }
  if (has('s') && !has('R')) values = [values];
  const style: Style = {
    indent: has('c') ? undefined : has('tab') ? '\t' : ' '.repeat(call.indent),
    sorted: has('S'),
    coloured: !has('M') && (has('C') || self.stdout.terminal !== undefined),
  };
  const scope = scopeOf(self, call.variables, values);
  let [status, last]: [number, Json | undefined] = [0, undefined];
  for (let first = true; first || (!has('n') && values.length > 0); first = false) {
    const value = has('n') ? null : values.shift();
    if (value === undefined) break;
    try {
      for (const found of evaluate(filter, made(value), scope)) {
        last = found.value;
        const raw = typeof last === 'string' && (has('r') || has('j'));
        yield* self.print((raw ? (last as string) : print(last, style)) + (has('j') ? '' : '\n'));
      }
    } catch (error) {
      if (!(error instanceof JqError)) throw error;
      const where = has('n') ? '<unknown>' : `${call.files[0] ?? '<stdin>'}:${String(text.split('\n').length - 1)}`;
      const odd = typeof error.value === 'string' ? '' : ' (not a string)';
      yield* self.printError(`jq: error (at ${where})${odd}: ${error.message}\n`);
      status = 5;
    }
  }
  if (fault) {
    yield* self.printError(`parse error: ${fault.message}\n`);
    return 2;
  }
  if (status === 0 && has('e')) return last === undefined ? 4 : truthy(last) ? 0 : 1;
  return status;
}
