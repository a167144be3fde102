import { second } from '../sim/index.ts';
import { shellQuote } from '../text/quote.ts';
import type { TypedRegExp } from '../text/regex.ts';
import type { Fields } from './fields.ts';
import { ShellError } from './flow.ts';
import type { Shell } from './state.ts';

const options: Readonly<Record<string, string>> = {
  errexit: 'e',
  nounset: 'u',
  xtrace: 'x',
  noglob: 'f',
  allexport: 'a',
};

/** Parameters that the shell computes, by name; undefined: unset. */
const special: Readonly<Record<string, (sh: Shell) => string | undefined>> = {
  '?': (sh) => String(sh.status),
  $: (sh) => String(sh.forked ? (sh.vars.get('$') ?? sh.self.pid) : sh.self.pid),
  '!': (sh) => (sh.lastBackground === undefined ? undefined : String(sh.lastBackground)),
  '#': (sh) => String(sh.args.length),
  '0': (sh) => sh.name,
  '-': (sh) => `${[...sh.options].map((o) => options[o] ?? '').join('')}hB${sh.interactive ? 'im' : ''}`,
  _: (sh) => sh.vars.get('_'),
  BASH_COMMAND: (sh) => (sh.flavour === 'bash' ? sh.command : undefined),
  BASHPID: (sh) => String(sh.self.pid),
  PPID: (sh) => String(sh.self.ppid),
  UID: (sh) => String(sh.self.user.uid),
  EUID: (sh) => String(sh.self.user.uid),
  HOSTNAME: (sh) => sh.vars.get('HOSTNAME') ?? sh.self.space.hostname,
  RANDOM: (sh) => String(sh.self.chance.integer('random', `${sh.self.space.id}/${sh.self.pid}`, 32_768)),
  SECONDS: (sh) => String(Math.floor((sh.self.clock.now - sh.secondsFrom) / second)),
  EPOCHSECONDS: (sh) => String(Math.floor(sh.self.clock.now / second)),
  LINENO: (sh) => String(sh.firstLine + (sh.trapped ?? sh.source.slice(0, sh.pos)).split('\n').length - 1),
};

/** The value of a scalar parameter: special, positional or a variable. */
export function valueOf(sh: Shell, name: string): string | undefined {
  const compute = Object.hasOwn(special, name) && special[name];
  if (compute) return compute(sh);
  if (/^\d+$/.test(name)) return sh.args[Number(name) - 1];
  if (name === 'BASH_SOURCE' && sh.flavour === 'bash' && sh.sourced) return sh.sourced;
  if (name === 'FUNCNAME') return sh.calls.at(-1);
  return sh.vars.get(name);
}

/** A parameter with its value, or with the list of values of `@` and `*`. */
export interface Parameter {
  readonly name: string;
  /** Key of an array's element. */
  readonly key: string | undefined;
  /** Set for `@` and `*`: positional parameters or all elements. */
  readonly list: '@' | '*' | undefined;
  readonly values: readonly string[];
  readonly set: boolean;
}

export function requireSet(sh: Shell, target: Parameter): void {
  if (!target.set && !target.list && sh.options.has('nounset'))
    throw sh.flavour === 'bash'
      ? new ShellError(`${target.name}: unbound variable`, sh.unsetStatus, true)
      : new ShellError(`${target.name}: parameter not set`, 2, true);
}

export function listOf(values: readonly string[], kind: '@' | '*', name: string = kind): Parameter {
  return { name, key: undefined, list: kind, values, set: values.length > 0 };
}

export function parameterNamed(sh: Shell, name: string): Parameter {
  if (name === '@' || name === '*') return listOf(sh.args, name);
  const value = valueOf(sh, name);
  return {
    name,
    key: undefined,
    list: undefined,
    values: value === undefined ? [] : [value],
    set: value !== undefined,
  };
}

/** The target of `${!x}`, whose name is the value of x, such as `b`, `a[1]` or `a[@]`. */
export function indirect(sh: Shell, name: string): Parameter {
  const m = /^(\w+)\[(.+)\]$/.exec(name);
  if (!m) return parameterNamed(sh, name);
  const [, base = '', key = ''] = m;
  if (key === '@' || key === '*')
    return listOf(
      sh.vars.elements(base).map(([, v]) => v),
      key,
      base,
    );
  return element(sh, base, key);
}

export function element(sh: Shell, name: string, key: string): Parameter {
  const all = sh.vars.elements(name);
  const index = /^-\d+$/.test(key) ? String(Number(all.at(-1)?.[0] ?? -1) + 1 + Number(key)) : key;
  const value = all.find(([other]) => other === index)?.[1];
  return { name, key: index, list: undefined, values: value === undefined ? [] : [value], set: value !== undefined };
}

/** An element, or all, of an array that the shell computes. */
export function computed(name: string, values: readonly string[], key: string): Parameter {
  if (key === '@' || key === '*') return listOf(values, key, name);
  const value = values[Number(key)];
  return { name, key, list: undefined, values: value === undefined ? [] : [value], set: value !== undefined };
}

/** Adds values to the fields by the rules for `$x`, `"$x"`, `$@`, `"$@"` and `"$*"`. */
export function addValues(
  sh: Shell,
  target: Parameter,
  values: readonly string[],
  fields: Fields,
  quoted: boolean,
): void {
  const add = (value: string): void => (quoted ? fields.add(value, true) : fields.split(value));
  if (target.list === '*' && quoted) {
    const ifs = sh.vars.get('IFS');
    return fields.add(values.join(ifs === undefined ? ' ' : ifs.charAt(0)), true);
  }
  values.forEach((value, i) => {
    if (i > 0) fields.end();
    add(value);
  });
}

export function remove(sh: Shell, value: string, pattern: TypedRegExp, operator: '#' | '##' | '%' | '%%'): string {
  const head = operator.startsWith('#');
  for (let i = 0; i <= value.length; i++) {
    const n = operator.length === 2 ? value.length - i : i;
    const matches = pattern.test(head ? value.slice(0, n) : value.slice(value.length - n));
    sh.self.clock.budget.spend(1 + pattern.steps);
    if (matches) return head ? value.slice(n) : value.slice(0, value.length - n);
  }
  return value;
}

export function slice(sh: Shell, target: Parameter, offset: number, length: number | undefined): readonly string[] {
  const cut = <T>(all: T[]): T[] => {
    const start = offset < 0 ? Math.max(0, all.length + offset) : offset;
    if (length === undefined) return all.slice(start);
    const end = length < 0 ? all.length + length : start + length;
    if (end < start) throw new ShellError(`${length}: substring expression < 0`, 1, true);
    return all.slice(start, end);
  };
  if (!target.list) return target.values.map((value) => cut([...value]).join(''));
  // Element 0 of the positional parameters is $0.
  if (target.name === '@' || target.name === '*') return cut([sh.name, ...target.values]);
  const entries = sh.vars.elements(target.name);
  // Offsets of an array are subscripts, and unset elements do not count towards the length.
  const start = offset < 0 ? Number(entries.at(-1)?.[0] ?? -1) + 1 + offset : offset;
  const found = entries.filter(([key]) => Number(key) >= start).map(([, value]) => value);
  return length === undefined ? found : found.slice(0, length);
}

export function transform(value: string, operator: string): string {
  if (operator === 'Q') return shellQuote(value, true);
  if (operator === 'U') return value.toUpperCase();
  if (operator === 'L') return value.toLowerCase();
  if (operator === 'u') return value.charAt(0).toUpperCase() + value.slice(1);
  return value;
}
