import * as z from 'zod/mini';
import { didYouMean, instead, phrase, quoted, type Flaw, type Mistake, type Path, type Phrase } from './mistake.ts';

/* Turns zod's issues into mistakes, and has the schemas that several formats share. Browsers load this, hence `zod/mini`. */

export type Schema<T = unknown> = z.ZodMiniType<T>;
type Issue = z.core.$ZodIssue;

/** Gives a schema one sentence for everything that it rejects. */
export const expecting = <S extends Schema>(schema: S, wanted: Phrase): S =>
  z.clone(schema, { ...schema.def, wanted } as S['def']);

/** Reports mistakes from a transform or a check. Their paths begin at its value. A transform can return the result. */
export function report<T = undefined>(payload: z.core.ParsePayload, ...found: readonly (Flaw & { path?: Path })[]): T {
  for (const { path = [], ...flaw } of found)
    payload.issues.push({ code: 'custom', input: payload.value, path: [...path], params: { flaw }, continue: true });
  return z.NEVER;
}

/** The flaw that `report` or `expecting` has given an issue, if any. */
export function ownFlaw(issue: z.core.$ZodRawIssue): Flaw | undefined {
  if (issue.code === 'custom' && issue.params?.['flaw']) return issue.params['flaw'] as Flaw;
  const { wanted } = (issue.schema?._zod.def ?? {}) as { wanted?: Phrase };
  return wanted && instead(wanted, issue.input);
}

export const mustBe = (type: Phrase): Phrase => phrase('wanted.type', { type });

/** Each one costs a search for the field that was meant. */
const maxUnknownFields = 20;

function flawsOf(issue: z.core.$ZodRawIssue): Flaw[] {
  if (issue.code === 'unrecognized_keys') {
    const known = Object.keys((issue.inst as z.ZodMiniObject).shape);
    return issue.keys.slice(0, maxUnknownFields).map((key) => ({
      ...phrase('others.unknownField', { name: quoted(key), names: known.join(', ') }),
      advice: didYouMean(key, known),
    }));
  }
  const own = ownFlaw(issue);
  if (own) return [own];
  if (issue.code === 'invalid_value')
    return [instead(phrase('wanted.oneOf', { values: issue.values.join(', ') }), issue.input)];
  if (issue.code !== 'invalid_type') return [];
  const types: Readonly<Record<string, Phrase>> = {
    string: phrase('wanted.text', { example: '"…"' }),
    array: phrase('wanted.list', { example: '[ … ]' }),
    boolean: mustBe(phrase('types.pair', { first: 'true', second: 'false' })),
  };
  return [instead(types[issue.expected] ?? phrase('wanted.object', { example: '{ … }' }), issue.input)];
}

function mistakesOf(issue: Issue, above: Path): Mistake[] {
  const path = [...above, ...(issue.path as Path)];
  const within = (issues: readonly Issue[]): Mistake[] => issues.flatMap((each) => mistakesOf(each, path));
  if (issue.code === 'invalid_key') return within(issue.issues);
  const own = (JSON.parse(issue.message) as Flaw[]).map((flaw) => ({ ...flaw, path }));
  if (issue.code !== 'invalid_union') return own;
  // The author meant the alternative that has the type of the value.
  const meant = issue.errors.find((all) => !all.some((each) => each.code === 'invalid_type' && each.path.length === 0));
  return !meant && own.length > 0 ? own : within(meant ?? issue.errors[0]!);
}

/** Reads a value. `data` is undefined if it has mistakes. */
export function validate<T>(schema: Schema<T>, value: unknown): { data: T | undefined; mistakes: Mistake[] } {
  // Only the error map sees an issue's schema, and all that it can pass on is a string.
  const { data, error } = schema.safeParse(value, { error: (issue) => JSON.stringify(flawsOf(issue)) });
  const mistakes = (error?.issues ?? []).flatMap((issue) => mistakesOf(issue, []));
  return { data, mistakes: [...new Map(mistakes.map((each) => [JSON.stringify(each), each])).values()] };
}

/** Reads a value with the schema that `choose` picks for it, which gives more specific mistakes than a union. */
export const chosen = <T>(choose: (value: unknown) => Schema<T>): Schema<T> =>
  z.transform((value, payload) => {
    const { data, mistakes } = validate(choose(value), value);
    report(payload, ...mistakes);
    return data as T;
  });

export const mapped = <A, B>(schema: Schema<A>, to: (value: A, payload: z.core.ParsePayload) => B): Schema<B> =>
  z.pipe(schema, z.transform(to)) as Schema<B>;

/** A check that `flawIn` finds nothing. */
export const without = <T>(flawIn: (value: T) => Flaw | false | undefined): z.core.$ZodCheck<T> =>
  z.check<T>((payload) => {
    const flaw = flawIn(payload.value);
    if (flaw) report(payload, flaw);
  });

/** @param max in UTF-16 code units, which `z.maxLength` doesn't count */
export const string = (max = 4_000): z.ZodMiniString<string> =>
  z.string().check(without(({ length }: string) => length > max && tooLong(max)));

export const tooLong = (max: number): Phrase =>
  max % 1024 ? phrase('others.tooLong', { n: max }) : phrase('others.tooLarge', { size: `${max / 1024} KB` });

export const whole = (min: number, max: number, code: Phrase['code'] = 'wanted.wholeNumber'): Schema<number> =>
  expecting(z.int().check(z.gte(min), z.lte(max)), phrase(code, { min, max }));

export const number = (min: number, max: number, code: Phrase['code'] = 'wanted.number'): Schema<number> =>
  expecting(z.number().check(z.gte(min), z.lte(max)), phrase(code, { min, max }));

/** The entries of a list that is too long aren't read. */
export function list<T>(entry: Schema<T>, max: number): Schema<T[]> {
  const fits = without(({ length: n }: unknown[]) => n > max && phrase('others.tooMany', { n, max }));
  return z.pipe(z.array(z.unknown()).check(fits), z.array(entry));
}

/** An object with an author's own keys. zod would skip `__proto__` without looking at its value. */
export function dictionary<T>(key: z.ZodMiniString<string>, entry: Schema<T>): Schema<Record<string, T>> {
  const guard = z.transform((value, payload) => {
    if (Object.hasOwn(value ?? {}, '__proto__')) report(payload, { code: 'others.reservedName', path: ['__proto__'] });
    return value;
  });
  return z.pipe(guard, z.record(key, entry));
}

export const matching = (pattern: RegExp, wanted: Phrase) => expecting(z.string().check(z.regex(pattern)), wanted);

/** A field with the text that editors and the reference show for it. */
export const required = <S extends Schema>(schema: S, description: string): S => schema.check(z.describe(description));
export const optional = <T>(schema: Schema<T>, description: string) => required(z.optional(schema), description);
