import * as z from 'zod/mini';
import { combinators, modifiers, preconditions, subjects, type SubjectWithFields } from './table.ts';
import type { ValueType } from './values.ts';

type JsonSchema = Readonly<Record<string, unknown>>;

function schemaOf(type: ValueType<unknown>): JsonSchema {
  const { $schema: _, ...schema } = z.toJSONSchema(type.schema([]), {
    target: 'draft-7',
    io: 'input',
    override: ({ jsonSchema }) => {
      // zod writes out JavaScript's own limits for every integer.
      if (jsonSchema.minimum === Number.MIN_SAFE_INTEGER) delete jsonSchema.minimum;
      if (jsonSchema.maximum === Number.MAX_SAFE_INTEGER) delete jsonSchema.maximum;
    },
  });
  return schema;
}

const check = { $ref: '#/definitions/check' };

const described = (fields: Readonly<Record<string, { type: ValueType<unknown>; description: string }>>) =>
  Object.fromEntries(
    Object.entries(fields).map(([key, { type, description }]) => [key, { description, ...schemaOf(type) }]),
  );

/**
 * The JSON Schema (draft-07) of one check, for completion in editors. Put it at `#/definitions/check`, where its nested checks
 * look for it. `readNamedCheck` has the last word: it also knows the lab's hosts and which fields go together.
 * @param extra schemas of further keys that the caller allows in every mapping, such as `id`
 */
export function checkSchema(extra: Readonly<Record<string, JsonSchema>> = {}): JsonSchema {
  const mapping = (key: string, properties: JsonSchema): JsonSchema => ({
    title: key,
    type: 'object',
    required: [key],
    properties: {
      ...properties,
      ...described(modifiers),
      once: { description: preconditions.once, allOf: [check] },
      ...extra,
    },
    additionalProperties: false,
  });
  const ofSubject = (key: string, { type, description, fields }: SubjectWithFields): JsonSchema => {
    const properties = described(fields);
    if (type) return mapping(key, { [key]: { description, ...schemaOf(type) }, ...properties });
    return mapping(key, {
      [key]: { description, type: 'object', properties, minProperties: 1, additionalProperties: false },
    });
  };
  return {
    description: 'A condition on the state of the lab, such as { service: web, running: 3 }.',
    anyOf: [
      ...Object.entries(subjects).map(([key, subject]) => ofSubject(key, subject)),
      ...Object.entries(combinators).map(([key, description]) =>
        mapping(key, { [key]: { description, anyOf: [check, { type: 'array', items: check, minItems: 1 }] } }),
      ),
    ],
  };
}
