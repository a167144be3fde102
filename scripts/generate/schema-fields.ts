import { code } from './markdown.ts';

/** The part of JSON Schema that the course's schemas use. */
export interface Schema {
  readonly $ref?: string;
  readonly type?: string;
  readonly description?: string;
  readonly default?: unknown;
  readonly enum?: readonly unknown[];
  readonly anyOf?: readonly Schema[];
  readonly minimum?: number;
  readonly maximum?: number;
  readonly items?: Schema;
  readonly minItems?: number;
  readonly maxItems?: number;
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly additionalProperties?: Schema | boolean;
  readonly required?: readonly string[];
  readonly definitions?: Readonly<Record<string, Schema>>;
}

export interface Field {
  /** Such as `parts[].title`. */
  readonly path: string;
  readonly isRequired: boolean;
  /** In words, as Markdown. */
  readonly type: string;
  readonly description: string | undefined;
  /** The default value, as YAML. */
  readonly fallback: string | undefined;
}

/**
 * The fields of a mapping, each followed by the fields nested in it.
 *
 * @param leaves the paths of fields whose nested fields are left out
 */
export function fieldsOf(schema: Schema, leaves: readonly string[] = [], prefix = ''): Field[] {
  const nested = (inner: Schema, path: string): Field[] => [
    ...fieldsOf(inner, leaves, `${path}.`),
    ...(inner.items ? nested(inner.items, `${path}[]`) : []),
    ...(typeof inner.additionalProperties === 'object' ? nested(inner.additionalProperties, `${path}.NAME`) : []),
    ...(inner.anyOf ?? []).flatMap((each) => nested(each, path)),
  ];
  return Object.entries(schema.properties ?? {}).flatMap(([name, field]) => {
    const path = prefix + name;
    const isRequired = schema.required?.includes(name) ?? false;
    const own = { path, isRequired, type: typeOf(field), description: field.description, fallback: defaultOf(field) };
    return [own, ...(leaves.includes(path) ? [] : nested(field, path))];
  });
}

function defaultOf({ default: value }: Schema): string | undefined {
  if (Array.isArray(value)) return value.length > 0 ? `[${value.join(', ')}]` : undefined;
  return typeof value === 'string' ? value : JSON.stringify(value);
}

const either = (choices: readonly string[]): string =>
  choices.length > 1 ? `${choices.slice(0, -1).join(', ')} or ${choices.at(-1)}` : choices.join('');

function typeOf(schema: Schema, isPlural = false): string {
  const { $ref, anyOf, items, minItems, maxItems, minimum, maximum } = schema;
  const noun = (word: string): string => (isPlural ? `${word}s` : word);
  if ($ref?.endsWith('/action')) return `[${noun('action')}](#actions)`;
  if ($ref?.endsWith('/check')) return `[${noun('check')}](checks.md)`;
  if (schema.enum) return either(schema.enum.map((value) => code(String(value))));
  if (anyOf) return either([...new Set(anyOf.map((each) => typeOf(each, isPlural)))]);
  if (items) {
    const count = maxItems === undefined ? '' : `${minItems === maxItems ? '' : 'up to '}${maxItems} `;
    return `${noun('list')} of ${count}${typeOf(items, true)}`;
  }
  if (schema.type === 'boolean') return '`true` or `false`';
  if (schema.type === 'string') return noun('string');
  if (schema.type !== 'integer' && schema.type !== 'number') return noun('mapping');
  // Zod gives every integer the limits of a safe one.
  const hasRange = minimum !== undefined && maximum !== undefined && maximum < Number.MAX_SAFE_INTEGER;
  return `${noun(schema.type)}${hasRange ? `, ${minimum} to ${maximum}` : ''}`;
}
