import { isDict, textOf, type SpecialScalar, type Value } from '../../../text/yaml/value.ts';
import { Failure } from '../../failure.ts';
import type { Origin, Path } from './types.ts';

/* While files are expanded and merged, each value remembers where it was written. */

/** A document of a Compose file, or an env file, and the surroundings in which it is read. */
export interface Source extends Pick<Origin, 'file' | 'document' | 'directory' | 'variables'> {
  /** The folder of the project or included project. Only for a file of `extends` does it differ from `directory`. */
  readonly projectDirectory: string;
  readonly resolvesPaths: boolean;
  readonly readsNewerKeys: boolean;
  readonly warn: (message: string) => void;
}

type Fields = ReadonlyMap<string, Part>;

export interface Part {
  readonly content: string | number | boolean | null | SpecialScalar | readonly Part[] | Fields;
  readonly source: Source;
  readonly path: Path;
  /** What the file has at that path, before interpolation. */
  readonly written: Value;
  readonly tag?: '!reset' | '!override' | undefined;
  /** Why it is invalid on its own. It may still be merged into an earlier value. */
  readonly problem?: string | undefined;
  /** Whether Compose keeps this map as a list of `KEY=VALUE`, in which `!reset` finds no key. */
  readonly isKeptAsList?: boolean;
}

export const hasFields = (part: Part): boolean => part.content instanceof Map;
export const hasEntries = (part: Part): boolean => Array.isArray(part.content);
export const fieldsOf = (part: Part | undefined): Fields =>
  part && hasFields(part) ? (part.content as Fields) : new Map();
export const entriesOf = (part: Part | undefined): readonly Part[] =>
  part && hasEntries(part) ? (part.content as readonly Part[]) : [];

export const isReset = (part: Part): boolean => part.tag === '!reset';

/** The part at a path below another one. */
export function partAt(root: Part | undefined, ...path: Path): Part | undefined {
  let part = root;
  for (const step of path) {
    part = typeof step === 'number' ? entriesOf(part)[step] : fieldsOf(part).get(step);
    if (!part || isReset(part)) return undefined;
  }
  return part;
}

export const withFields = (part: Part, fields: Iterable<readonly [string, Part]>): Part => ({
  ...part,
  content: new Map(fields),
});

/** Changes each field, except those that are reset. */
export const mapFields = (part: Part, change: (field: Part, key: string) => Part): Part =>
  hasFields(part)
    ? withFields(
        part,
        [...fieldsOf(part)].map(([key, field]) => [key, isReset(field) ? field : change(field, key)]),
      )
    : part;

export const changeField = (part: Part, key: string, change: (field: Part) => Part): Part =>
  mapFields(part, (field, name) => (name === key ? change(field) : field));

export const withoutFields = (part: Part, ...keys: readonly string[]): Part =>
  withFields(
    part,
    [...fieldsOf(part)].filter(([key]) => !keys.includes(key)),
  );

/** A value that stands for a part, such as its long form. Everything in it has the origin of that part. */
export function derived(part: Part, value: Value): Part {
  const { source, path, written } = part;
  const inner = (each: Value): Part => derived({ source, path, written, content: null }, each);
  if (Array.isArray(value)) return { ...part, content: value.map(inner) };
  if (!isDict(value)) return { ...part, content: value as Part['content'] };
  return withFields(
    part,
    Object.entries(value).map(([key, each]) => [key, inner(each)]),
  );
}

/** A part whose tags have been applied, and don't concern what it is merged into next. */
export const untagged = (part: Part): Part => ({
  ...(hasFields(part)
    ? withFields(
        part,
        [...fieldsOf(part)].flatMap(([key, field]) => (isReset(field) ? [] : [[key, untagged(field)] as const])),
      )
    : part),
  tag: undefined,
});

/** A value that the schema of the Compose specification does not allow. */
export class InvalidValue extends Failure {
  readonly problem: string;

  constructor({ source, path }: Part, problem: string) {
    super(`validating ${source.file}: ${path.join('.')} ${problem}`);
    this.problem = problem;
  }
}

/** The value without its origins. Throws InvalidValue. */
export function valueOf(part: Part): Value {
  if (part.problem !== undefined) throw new InvalidValue(part, part.problem);
  if (hasEntries(part)) return entriesOf(part).map(valueOf);
  if (!hasFields(part)) return part.content as Value;
  return Object.fromEntries(
    [...fieldsOf(part)].flatMap(([key, field]) => (isReset(field) ? [] : [[key, valueOf(field)]])),
  );
}

/** The text at a path below a part; '' if there is none. */
export function textAt(root: Part | undefined, ...path: Path): string {
  const part = partAt(root, ...path);
  return part && part.content !== null ? textOf(valueOf(part)) : '';
}

export function originOf({ source: { file, document, directory, variables }, path, written }: Part): Origin {
  const isScalar = written !== null && !Array.isArray(written) && !isDict(written);
  return { file, document, path, text: isScalar ? textOf(written) : undefined, directory, variables };
}
