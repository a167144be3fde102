import type { CheckCall } from './call.ts';
import type { ValueType } from './values.ts';

/** What a condition knows besides its own value. */
export interface Target {
  /** The subject's value: `web` in `service: web`. */
  readonly name: string;
  /** The values of the options in the same mapping. */
  readonly options: Readonly<Record<string, unknown>>;
  readonly hosts: readonly string[];
}

/** A field is a condition, which becomes one check, or an option, which refines the conditions beside it. */
export interface Field {
  readonly type: ValueType<unknown>;
  /** One sentence, in Markdown. */
  readonly description: string;
  /** Absent in options. Undefined arguments at the end of the call are dropped. */
  readonly call?: (target: Target, value: never) => CheckCall;
  /** The options that the condition can have. */
  readonly takes?: readonly string[];
  /** The options that the condition must have. */
  readonly needs?: readonly string[];
}

/** What a check is about, such as a service or a node. */
export interface Subject {
  /** The type of the subject's own value. Without one, that value is the mapping of its fields: `swarm: { managers: 3 }`. */
  readonly type?: ValueType<string | number>;
  readonly description: string;
  /** A check in YAML, for messages and the reference. */
  readonly example: string;
  /** The check for a mapping without conditions. Without it, the subject needs a condition. */
  readonly alone?: (target: Target) => CheckCall;
  /** Options of which a mapping may have only one. */
  readonly exclusive?: readonly string[];
  readonly fields: Readonly<Record<string, Field>>;
}

export function condition<T>(
  type: ValueType<T>,
  description: string,
  call: (target: Target, value: T) => CheckCall,
  options: Pick<Field, 'takes' | 'needs'> = {},
): Field {
  return { type, description, call, ...options };
}

export const option = (type: ValueType<unknown>, description: string): Field => ({ type, description });

/** A condition whose only value is `true` or `false`, and whose predicate takes only the subject's name. */
export const state = (type: ValueType<boolean>, description: string, predicate: string): Field =>
  condition(type, description, ({ name }) => [predicate, name]);

/** A condition whose predicate takes the subject's name and then the value. A comparison is two arguments. */
export const property = (type: ValueType<unknown>, description: string, predicate: string): Field =>
  condition(type, description, ({ name }, value) => [predicate, name, ...[value].flat()]);
