import { constraintFault } from '../../../lab/rules/constraints.ts';
import type { Compared, Comparison } from '../predicate.ts';
import { suggestion } from './suggestion.ts';

/* The types of the values that the fields of checks take. */

export type JsonSchema = Readonly<Record<string, unknown>>;

export interface ValueContext {
  readonly hosts: readonly string[];
  /** Reports a mistake in the value. The message follows the field's name: "must be …". */
  readonly fail: (message: string) => undefined;
}

export interface ValueType<T> {
  /** How the reference names the type, in Markdown. */
  readonly label: string;
  /** What messages ask for: "must be …". */
  readonly expected: string;
  readonly schema: JsonSchema;
  /** Returns undefined for an invalid value. It calls `fail` only if it has more to say than `expected`. */
  readonly read: (value: unknown, context: ValueContext) => T | undefined;
}

/** A field that refines the checks beside it. */
export interface Option<T> {
  readonly type: ValueType<T>;
  /** One sentence, in Markdown. */
  readonly description: string;
  readonly isRequired?: true;
  /** Its value if it's left out, given the lab's hosts. */
  readonly fallback?: (hosts: readonly string[]) => T;
}

export const optional = <T>(type: ValueType<T>, description: string): Option<T | undefined> => ({ type, description });
export const required = <T>(type: ValueType<T>, description: string): Option<T> => ({
  type,
  description,
  isRequired: true,
});
export const hostOrFirst = (description: string): Option<string> => ({
  type: host,
  description,
  fallback: (hosts) => hosts[0]!,
});

const maxLength = 4_000;
const maxNumber = 100_000;

/** Whole numbers and booleans count as text, because YAML reads `200` and `true` without quotes that way. */
export const text: ValueType<string> = {
  label: 'text',
  expected: `text of 1 to ${maxLength} characters`,
  schema: { type: ['string', 'integer', 'boolean'], minLength: 1, maxLength },
  read: (value, { fail }) => {
    if (typeof value === 'boolean' || Number.isSafeInteger(value)) return (value as number | boolean).toString();
    if (typeof value === 'number') return fail('was read as a number: put it in quotes');
    return typeof value === 'string' && value !== '' && value.length <= maxLength ? value : undefined;
  },
};

/** Text that matches a pattern. */
function matching(label: string, expected: string, pattern: RegExp): ValueType<string> {
  return {
    label,
    expected,
    schema: { ...text.schema, type: ['string', 'integer'], pattern: pattern.source },
    read: (value, context) => {
      const found = typeof value === 'boolean' ? undefined : text.read(value, context);
      return found !== undefined && pattern.test(found) ? found : undefined;
    },
  };
}

export const name = matching('name', 'a name without spaces, such as web', /^[^\s,]+$/);
export const image = matching('image', 'an image, such as nginx:1.27', /^\S+$/);
export const path = matching('path', 'an absolute path, such as /data/notes.txt', /^\/.*$/);
export const version = matching('version', 'an engine version, such as 28.2.2', /^\d+\.\d+\.\d+$/);
export const subnet = matching('subnet', 'a subnet, such as 10.0.9.0/24', /^[\da-f.:]+\/\d+$/);
export const nodeLabel = matching('node label', 'a node label, such as node.labels.rack', /^[^=\s]+$/);
export const portMapping = matching('`8080:80`', "a published and a target port, such as '8080:80'", /^\d+:\d+$/);

/** `key=value`, as `--label` and `--env` take it. */
export const keyValue: ValueType<readonly [key: string, value: string]> = convert(
  matching('`key=value`', 'key=value, such as team=shop', /^[^=]+=/),
  (pair) => [pair.slice(0, pair.indexOf('=')), pair.slice(pair.indexOf('=') + 1)],
);

export const constraint: ValueType<string> = {
  ...matching('constraint', 'a constraint, such as node.role==manager', /[=!]=/),
  read: (value, { fail }) => {
    if (typeof value !== 'string' || value.length > maxLength) return undefined;
    const fault = constraintFault(value);
    return fault === undefined ? value : fail(`must be a constraint, such as node.role==manager (${fault})`);
  },
};

export const host: ValueType<string> = {
  label: 'host',
  expected: 'the name of a host',
  schema: { type: 'string' },
  read: (value, { hosts, fail }) => {
    if (typeof value === 'string' && hosts.includes(value)) return value;
    return fail(`must be one of the lab's hosts: ${hosts.join(', ')}.${suggestion(value, hosts)}`);
  },
};

/** One host, or a list of them. */
export const hostList: ValueType<readonly string[]> = {
  label: 'hosts',
  expected: 'a list of hosts',
  schema: { type: ['array', 'string'], items: host.schema, minItems: 1 },
  read: (value, context) => {
    const hosts = (Array.isArray(value) ? value : [value]).map((each) => host.read(each, context));
    return hosts.length > 0 && hosts.every((each) => each !== undefined) ? hosts : undefined;
  },
};

/** One of these values. */
export function oneOf<const T extends readonly (string | number | boolean)[]>(...choices: T): ValueType<T[number]> {
  const words = choices.map(String);
  return {
    label: words.map((word) => `\`${word}\``).join(', '),
    expected: words.length > 2 ? `one of ${words.join(', ')}` : words.join(' or '),
    schema: { enum: choices },
    // Docker's tables print `Ready` and `Drain`, and its flags take `drain`.
    read: (value) =>
      ['string', 'number', 'boolean'].includes(typeof value)
        ? choices[words.indexOf(String(value).toLowerCase())]
        : undefined,
  };
}

export const yes = oneOf(true);
export const no = oneOf(false);
export const flag = oneOf(true, false);

function whole(label: string, low: number, high: number): ValueType<number> {
  return {
    label,
    expected: `a whole number from ${low} to ${high}`,
    schema: { type: 'integer', minimum: low, maximum: high },
    read: (value) => {
      const n = typeof value === 'string' && /^\d+$/.test(value) ? Number(value) : value;
      return typeof n === 'number' && Number.isInteger(n) && n >= low && n <= high ? n : undefined;
    },
  };
}

export const number = whole('number', 0, maxNumber);
export const exitCode = whole('number', 0, 255);
export const port = whole('port', 1, 65_535);

const nanosecondsIn: Readonly<Record<string, number>> = { ms: 1e6, s: 1e9, m: 60e9, h: 3600e9 };
const durationPart = /(\d+(?:\.\d+)?)(ms|s|m|h)/g;
const durationPattern = '(?:(?:\\d+(?:\\.\\d+)?(?:ms|s|m|h))+|0)';

/** A duration as Docker's flags take it, in nanoseconds. */
export const nanoseconds: ValueType<number> = convert(
  matching('duration', 'a duration with its unit, such as 15s or 1m30s', new RegExp(`^${durationPattern}$`)),
  (given) => {
    const parts = [...given.matchAll(durationPart)].map(([, n, unit]) => Math.round(Number(n) * nanosecondsIn[unit!]!));
    const sum = parts.reduce((a, b) => a + b, 0);
    return Number.isSafeInteger(sum) ? sum : undefined;
  },
);
export const seconds = convert(nanoseconds, (n) => n / 1e9);

const bytesIn: Readonly<Record<string, number>> = { k: 1024, m: 1024 * 1024, g: 1024 * 1024 * 1024 };
const sizePattern = '(\\d+(?:\\.\\d+)?)(?:([kKmMgG])i?)?[bB]?';

/** A size as Docker's flags take it, in bytes. */
export const bytes: ValueType<number> = convert(
  matching('size', 'a size, such as 64M or 1.5G', new RegExp(`^${sizePattern}$`)),
  (given) => {
    const [, n, unit = ''] = new RegExp(sizePattern).exec(given)!;
    const size = Math.floor(Number(n) * (bytesIn[unit.toLowerCase()] ?? 1));
    return Number.isSafeInteger(size) ? size : undefined;
  },
);

const operators = '(==?|!=|<=?|>=?)';

/** A value, or an operator and a value: `3`, `'>= 2'`. */
export function compared(type: ValueType<number>, example: string, pattern = '\\d+'): ValueType<Compared> {
  return {
    label: type === number ? 'count' : `${type.label} or comparison`,
    expected: `${type === number ? 'a number' : type.expected}, or a comparison in quotes, such as '>= ${example}'`,
    schema: { anyOf: [type.schema, { type: 'string', pattern: `^\\s*${operators}\\s*${pattern}\\s*$` }] },
    read: (value, context) => {
      const found = typeof value === 'string' ? new RegExp(`^${operators}(.*)$`).exec(value.trim()) : null;
      const n = type.read(found ? found[2]!.trim() : value, context);
      return n === undefined ? undefined : [(found?.[1]?.replace('==', '=') ?? '=') as Comparison, n];
    },
  };
}

export const count = compared(number, '2');
export const comparedDuration = compared(nanoseconds, '10s', durationPattern);
export const comparedSize = compared(bytes, '64M', sizePattern);

/** A lower bound: `2` and `'>= 2'` mean the same. */
export const minimum: ValueType<number> = {
  label: 'minimum',
  expected: "a minimum of 1 or more, such as 2 or '>= 2'",
  schema: {
    anyOf: [
      { type: 'integer', minimum: 1, maximum: maxNumber },
      { type: 'string', pattern: '^\\s*>=?\\s*\\d+\\s*$' },
    ],
  },
  read: (value, context) => {
    const [operator, n = 0] = count.read(value, context) ?? [];
    if (operator === '>') return n + 1;
    if (operator === '>=' || (operator === '=' && !String(value).includes('='))) {
      // Every lab satisfies "at least 0", and an author who writes 0 means "none".
      return n > 0 ? n : context.fail('is a minimum, so 0 would always hold. To forbid something, use "never"');
    }
    return undefined;
  },
};

/** A value of either type. */
export function either<A, B>(first: ValueType<A>, second: ValueType<B>): ValueType<A | B> {
  return {
    label: `${first.label} or ${second.label}`,
    expected: `${first.expected}, or ${second.expected}`,
    schema: { anyOf: [first.schema, second.schema] },
    read: (value, context) => first.read(value, context) ?? second.read(value, context),
  };
}

function convert<A, B>(type: ValueType<A>, to: (value: A) => B | undefined): ValueType<B> {
  return {
    ...type,
    read: (value, context) => {
      const found = type.read(value, context);
      return found === undefined ? undefined : to(found);
    },
  };
}
