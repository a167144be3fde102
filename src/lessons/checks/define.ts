import type { Text } from '../../i18n/text.ts';
import type { CheckCall } from './call.ts';
import type { Judgement, Predicate, RealCondition } from './predicate.ts';
import type { SubjectName } from './subjects.ts';
import type * as valueTypes from './reading/values.ts';
import type { Option, ValueType } from './reading/values.ts';
import type { View } from '../../lab/index.ts';

/** The types of values, such as `is.count`. Definitions get them as a parameter, so that lesson pages needn't load them. */
export type ValueTypes = typeof valueTypes;

/** Templates by the keys under which courses translate them. A key means the same sentence in every check. */
export type Sentences = Readonly<Record<string, Text>>;

/** A check with its values filled in. It has either `judge`, if the present view is all that it needs, or `begin`. */
export type Rule = Pick<Predicate, 'probe' | 'isProbeOptional' | 'createPolling' | 'measuresTime'> & {
  /** What the learner has to achieve. */
  readonly goal: Text;
  /** A shell command that succeeds on a real manager while the check holds. Recordings of lessons wait for it. */
  readonly onRealSwarm?: string | RealCondition | undefined;
} & ({ readonly judge: (now: View) => Judgement } | Pick<Predicate, 'begin'>);

type Options = Readonly<Record<string, Option<unknown>>>;
type OptionValues<O extends Options> = { readonly [Name in keyof O]: O[Name] extends Option<infer T> ? T : never };

/** The subject's name, if it has one, and the field's value. */
type Arguments<Kind extends string, Value> = [
  ...(Kind extends `swarm${string}` ? [] : Kind extends `port${string}` ? [port: number] : [name: string]),
  ...(Kind extends `${string}.${string}` ? [value: Value] : []),
];

interface Definition<Kind extends string, Value, O extends Options, Defaults, Words> {
  /** One sentence of Markdown, for the reference and for editors. */
  readonly description: string;
  readonly value?: (is: ValueTypes) => ValueType<Value>;
  /** Further fields that refine the check. */
  readonly options?: (is: ValueTypes) => O;
  /** The values of options that are left out. */
  readonly defaults?: (...args: Arguments<Kind, Value>) => Defaults;
  /** Options of which an author may give only one. */
  readonly exclusive?: readonly string[];
  /** Returns the rule, or another check that means the same. */
  readonly create: (
    words: Words,
    ...args: [...Arguments<Kind, Value>, options: OptionValues<O> & Defaults]
  ) => Rule | Predicate;
}

/** What the reader, the JSON Schema, the reference and the translations need to know about any check. */
export interface CheckDefinition extends Omit<
  Definition<string, unknown, Options, never, never>,
  'create' | 'defaults'
> {
  (...args: unknown[]): Predicate;
  readonly kind: string;
  readonly goals?: Sentences;
  readonly messages?: Sentences;
  readonly terms?: Sentences;
}

/**
 * Defines a check, and returns the function that creates it: `tasksHealthy('web', 2)` for `{ tasks: web, healthy: 2 }`.
 *
 * Its sentences come in three groups. `goals` say what to achieve. `messages` say what is missing: one may be the only line
 * that the learner sees, so it names what it's about, and says both how things are and how they should be. `terms` are
 * words for their placeholders.
 *
 * @param kind `SUBJECT.FIELD`, or only the subject for the check that it makes without a field
 */
export function defineCheck<
  const Kind extends SubjectName | `${SubjectName}.${string}`,
  Value,
  O extends Options = Options,
  Defaults extends object = object,
  Goals extends Sentences = Sentences,
  Messages extends Sentences = Sentences,
  Terms extends Sentences = Sentences,
>(
  kind: Kind,
  definition: Definition<Kind, Value, O, Defaults, { goals: Goals; messages: Messages; terms: Terms }> & {
    readonly goals?: Goals;
    readonly messages?: Messages;
    readonly terms?: Terms;
  },
): ((...args: [...Arguments<Kind, Value>, options?: Partial<OptionValues<O>>]) => Predicate) & CheckDefinition {
  const { create, defaults } = definition as unknown as {
    create: (...args: unknown[]) => Rule | Predicate;
    defaults?: (...args: unknown[]) => object;
  };
  const count = Number(!kind.startsWith('swarm')) + Number(kind.includes('.'));
  const check = (...given: unknown[]): Predicate => {
    const args = given.slice(0, count);
    const chosen = Object.entries(given[count] ?? {}).filter(([, value]) => value !== undefined);
    const options = { ...defaults?.(...args), ...Object.fromEntries(chosen) };
    const call = { kind, args: [...args, options] };
    const created = create(definition, ...call.args);
    return { ...('name' in created ? created : predicateOf(created, call)), call };
  };
  return Object.assign(check, definition as Omit<CheckDefinition, 'kind'>, { kind });
}

function predicateOf({ goal, onRealSwarm, ...rule }: Rule, { kind, args }: CheckCall): Predicate {
  const options = Object.entries(args.at(-1) as object).map(([name, value]) => `${name}=${String(value)}`);
  const condition = typeof onRealSwarm === 'string' ? { command: onRealSwarm } : onRealSwarm;
  return {
    name: `${kind}(${[...args.slice(0, -1), ...options.sort()].join()})`,
    words: goal,
    ...(condition && { onRealSwarm: condition }),
    ...('judge' in rule ? { begin: () => (moment) => rule.judge(moment.now) } : rule),
  };
}
