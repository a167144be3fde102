import { definitions } from '../catalog.ts';
import type { CheckDefinition } from '../define.ts';
import { subjects as subjectList, type Subject } from '../subjects.ts';
import * as is from './values.ts';

/* The definitions, arranged by subject and field. The reader, the JSON Schema and the reference are made from this. */

export interface Check {
  readonly definition: CheckDefinition;
  readonly options: Readonly<Record<string, is.Option<unknown>>>;
}

/** A field is a check, or an option of the checks beside it. */
export interface Field {
  readonly type: is.ValueType<unknown>;
  readonly description: string;
  readonly check?: Check;
}

export interface SubjectWithFields extends Subject {
  /** The check for a mapping that has no other. Without it, the subject needs a field. */
  readonly alone: Check | undefined;
  readonly fields: Readonly<Record<string, Field>>;
}

function withFields(name: string, subject: Subject): SubjectWithFields {
  const checks = definitions
    .filter(({ kind }) => kind.split('.')[0] === name)
    .map((definition): Check => ({ definition, options: definition.options?.(is) ?? {} }));
  const fields = checks.flatMap((check): [string, Field][] => {
    const { kind, value, description } = check.definition;
    const own: [string, Field][] = value
      ? [[kind.slice(name.length + 1), { type: value(is), description, check }]]
      : [];
    return [...own, ...Object.entries(check.options)];
  });
  const alone = checks.find(({ definition }) => definition.kind === name);
  const meaning = alone
    ? ` Without other fields: ${alone.definition.description.replace(/^./, (first) => first.toLowerCase())}`
    : '';
  return { ...subject, description: subject.description + meaning, alone, fields: Object.fromEntries(fields) };
}

export const subjects: Readonly<Record<string, SubjectWithFields>> = Object.fromEntries(
  Object.entries(subjectList).map(([name, subject]) => [name, withFields(name, subject)]),
);

/** The fields whose checks take an option. */
export const usersOf = ({ fields }: SubjectWithFields, option: string): string[] =>
  Object.keys(fields).filter((field) => fields[field]!.check?.options[option]);

/** The options that a check must have. */
export const requiredBy = ({ options }: Check): string[] =>
  Object.keys(options).filter((name) => options[name]!.isRequired);

/** Keys that take a check, or a list of checks, in place of a subject. */
export const combinators = {
  all: 'All these checks hold at the same moment; learners see them as one condition.',
  seen: 'The check has held at some moment during the step, even if it no longer does.',
  never: 'The check has not held at any moment during the step.',
} as const;

/** Fields that any check can have, whose value is another check. */
export const preconditions = {
  once: "The check only begins when this other one first holds, so earlier requests and output don't count.",
} as const;

/** Fields that any check can have. They apply to all of its conditions together. */
export const modifiers = {
  for: { type: is.seconds, description: 'The check has held without interruption for this long.' },
  confirmed: {
    type: is.yes,
    description: "The check holds, and not merely because the managers haven't noticed yet that a node is gone.",
  },
} as const;
