import * as z from 'zod/mini';
import { constraintFault } from '../../../lab/rules/constraints.ts';
import { didYouMean, instead, phrase, type Code, type Flaw, type Phrase } from '../../../validation/mistake.ts';
import { mapped, mustBe, report, string, type Schema } from '../../../validation/schemas.ts';
import type { Compared, Comparison } from '../predicate.ts';

/* The types of the values that the fields of checks take. */

export interface ValueType<T> {
  /** How the reference names the type, in Markdown. */
  readonly label: string;
  /** What messages ask for: "must be …". */
  readonly expected: Phrase;
  /** A usual value, for a new check in the workshop. Hosts have none. */
  readonly sample?: string | number | boolean;
  /** All of its values, if it has only a few. */
  readonly choices?: readonly (string | number | boolean)[];
  /** Reads a value, given the lab's hosts. The JSON Schema for editors describes its input. */
  readonly schema: (hosts: readonly string[]) => Schema<T>;
  /** The mistake in a value that the schema rejects, if there is more to say than `expected`. */
  readonly explain?: (value: unknown, hosts: readonly string[]) => Flaw | undefined;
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

const someText = string(maxLength).check(z.minLength(1), z.maxLength(maxLength));

/** Whole numbers and booleans count as text, because YAML reads `200` and `true` without quotes that way. */
export const text = textType(
  'text',
  'hello',
  phrase('types.text', { max: maxLength }),
  mapped(z.union([someText, z.int(), z.boolean()]), String),
);

function textType(
  label: string,
  sample: string,
  expected: Phrase,
  schema: Schema<string>,
  pattern = /./,
): ValueType<string> {
  return {
    label,
    sample,
    expected,
    schema: () => schema,
    explain: (value) =>
      typeof value === 'number' && pattern.test(String(value))
        ? { ...instead(mustBe(expected), value), advice: [phrase('advice.quote')] }
        : undefined,
  };
}

/** Text that matches a pattern. */
function matching(label: string, sample: string, expected: Code, pattern: RegExp): ValueType<string> {
  const digits = z.int().check(z.refine((n) => pattern.test(String(n))));
  return textType(
    label,
    sample,
    phrase(expected),
    mapped(z.union([someText.check(z.regex(pattern)), digits]), String),
    pattern,
  );
}

export const name = matching('name', 'backend', 'types.name', /^[^\s,]+$/);
export const image = matching('image', 'nginx:1.27', 'types.image', /^\S+$/);
export const path = matching('path', '/data', 'types.path', /^\/.*$/);
export const version = matching('version', 'latest', 'types.version', /^(\d+\.\d+\.\d+|latest)$/);
export const subnet = matching('subnet', '10.0.9.0/24', 'types.subnet', /^[\da-f.:]+\/\d+$/);
export const nodeLabel = matching('node label', 'node.labels.rack', 'types.nodeLabel', /^[^=\s]+$/);
export const portMapping = matching('`8080:80`', '8080:80', 'types.portMapping', /^\d+:\d+$/);

/** `key=value`, as `--label` and `--env` take it. */
export const keyValue: ValueType<readonly [key: string, value: string]> = convert(
  matching('`key=value`', 'team=shop', 'types.keyValue', /^[^=]+=/),
  (pair) => [pair.slice(0, pair.indexOf('=')), pair.slice(pair.indexOf('=') + 1)],
);

function constraintFlaw(given: string): Flaw | undefined {
  const reason = constraintFault(given);
  return reason === undefined ? undefined : phrase('others.notAConstraint', { reason });
}

export const constraint: ValueType<string> = {
  ...convert(matching('constraint', 'node.role==manager', 'types.constraint', /[=!]=/), (given) =>
    constraintFlaw(given) ? undefined : given,
  ),
  explain: (value) => (typeof value === 'string' && /[=!]=/.test(value) ? constraintFlaw(value) : undefined),
};

export const host: ValueType<string> = {
  label: 'host',
  expected: phrase('types.name'),
  schema: (hosts) => z.string().check(z.refine((given) => hosts.includes(given))),
  explain: (value, hosts) => ({
    ...instead(mustBe(phrase('types.host', { names: hosts.join(', ') })), value),
    advice: didYouMean(value, hosts),
  }),
};

/** One host, or a list of them. */
export const hostList: ValueType<readonly string[]> = {
  label: 'hosts',
  expected: phrase('types.hosts'),
  schema: (hosts) =>
    mapped(z.union([host.schema(hosts), z.array(host.schema(hosts)).check(z.minLength(1))]), (given) => [given].flat()),
  explain: (value, hosts) => {
    const wrong = [value].flat().find((each) => !hosts.includes(each as string));
    return wrong === undefined ? undefined : host.explain!(wrong, hosts);
  },
};

/** One command, or a list of them. */
export const commandList: ValueType<readonly string[]> = {
  label: 'commands',
  sample: 'docker service ls',
  expected: phrase('types.commands'),
  schema: () => mapped(z.union([someText, z.array(someText).check(z.minLength(1))]), (given) => [given].flat()),
};

/** One of these values. */
export function oneOf<const T extends readonly (string | number | boolean)[]>(...choices: T): ValueType<T[number]> {
  const words = choices.map(String);
  // Docker's tables print `Ready` and `Drain`, and its flags take `drain`.
  const meant = (value: unknown): unknown =>
    typeof value === 'string' || typeof value === 'number'
      ? choices[words.indexOf(String(value).toLowerCase())]
      : value;
  return {
    label: words.map((word) => `\`${word}\``).join(', '),
    sample: choices[0]!,
    choices,
    expected:
      words.length > 2
        ? phrase('types.choice', { values: words.join(', ') })
        : phrase(words.length > 1 ? 'types.pair' : 'types.value', { first: words[0]!, second: words[1] ?? '' }),
    schema: () => z.pipe(z.transform(meant), z.literal(choices)),
  };
}

export const yes = oneOf(true);
export const no = oneOf(false);
export const flag = oneOf(true, false);

function whole(label: string, min: number, max: number, sample = 2): ValueType<number> {
  const unquoted = (value: unknown): unknown =>
    typeof value === 'string' && /^\d+$/.test(value) ? Number(value) : value;
  return {
    label,
    sample,
    expected: phrase('types.wholeNumber', { min, max }),
    schema: () => z.pipe(z.transform(unquoted), z.int().check(z.gte(min), z.lte(max))),
  };
}

export const number = whole('number', 0, maxNumber);
export const exitCode = whole('number', 0, 255);
export const port = whole('port', 1, 65_535, 80);

const nanosecondsIn: Readonly<Record<string, number>> = { ms: 1e6, s: 1e9, m: 60e9, h: 3600e9 };
const durationPart = /(\d+(?:\.\d+)?)(ms|s|m|h)/g;
const durationPattern = '(?:(?:\\d+(?:\\.\\d+)?(?:ms|s|m|h))+|0)';

/** A duration as Docker's flags take it, in nanoseconds. */
export const nanoseconds: ValueType<number> = convert(
  matching('duration', '10s', 'types.duration', new RegExp(`^${durationPattern}$`)),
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
  matching('size', '64M', 'types.size', new RegExp(`^${sizePattern}$`)),
  (given) => {
    const [, n, unit = ''] = new RegExp(sizePattern).exec(given)!;
    const size = Math.floor(Number(n) * (bytesIn[unit.toLowerCase()] ?? 1));
    return Number.isSafeInteger(size) ? size : undefined;
  },
);

/** An operator and a value, such as `'>= 2'`. */
function comparison(operators: string, pattern: string, value: Schema<number>): Schema<Compared> {
  const form = new RegExp(`^\\s*(${operators})\\s*(${pattern})\\s*$`);
  const parts = mapped(z.string().check(z.regex(form)), (given): unknown => form.exec(given)!.slice(1, 3));
  const operator = mapped(z.string(), (given) => given.replace('==', '=') as Comparison);
  return z.pipe(parts, z.tuple([operator, value]) as Schema<Compared>);
}

/** A value, or an operator and a value: `3`, `'>= 2'`. */
export function compared(type: ValueType<number>, example: string, pattern = '\\d+'): ValueType<Compared> {
  return {
    label: type === number ? 'count' : `${type.label} or comparison`,
    sample: type.sample!,
    expected: phrase('types.either', { first: type.expected, second: phrase('types.comparison', { example }) }),
    schema: (hosts) =>
      z.union([
        mapped(type.schema(hosts), (n): Compared => ['=', n]),
        comparison('==?|!=|<=?|>=?', pattern, type.schema(hosts)),
      ]),
  };
}

export const count = compared(number, '2');
export const comparedDuration = compared(nanoseconds, '10s', durationPattern);
export const comparedSize = compared(bytes, '64M', sizePattern);

/** A lower bound: `2` and `'>= 2'` mean the same. */
export const minimum: ValueType<number> = {
  label: 'minimum',
  sample: 2,
  expected: phrase('types.minimum'),
  schema: (hosts) =>
    z.union([
      whole('minimum', 1, maxNumber).schema(hosts),
      mapped(comparison('>=?', '\\d+', number.schema(hosts)), ([operator, n]) => (operator === '>' ? n + 1 : n)).check(
        z.gte(1),
      ),
    ]),
  // Every lab satisfies "at least 0", and an author who writes 0 means "none".
  explain: (value) =>
    value === 0 || (typeof value === 'string' && /^\s*(>=)?\s*0+\s*$/.test(value))
      ? phrase('others.alwaysHolds')
      : undefined,
};

/** A value, or `'!= VALUE'` for any other. */
export function orNot(type: ValueType<string>): ValueType<string | Compared<string>> {
  const other = (hosts: readonly string[]) =>
    z.pipe(
      mapped(z.string().check(z.regex(/^!=/)), (given): unknown => given.slice(2).trim()),
      mapped(type.schema(hosts), (value): Compared<string> => ['!=', value]),
    );
  return { ...type, schema: (hosts) => z.union([other(hosts), type.schema(hosts)]) };
}

/** A value of either type. */
export function either<A, B>(first: ValueType<A>, second: ValueType<B>): ValueType<A | B> {
  return {
    label: `${first.label} or ${second.label}`,
    sample: (first.choices ? second : first).sample!,
    expected: phrase('types.either', { first: first.expected, second: second.expected }),
    schema: (hosts) => z.union([first.schema(hosts), second.schema(hosts)]),
  };
}

/** @param to returns undefined for a value that it rejects */
function convert<A, B>(type: ValueType<A>, to: (value: A) => B | undefined): ValueType<B> {
  return {
    ...type,
    schema: (hosts) => mapped(type.schema(hosts), (value, payload) => to(value) ?? report(payload, type.expected)),
  };
}
