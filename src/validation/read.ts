import * as z from 'zod/mini';
import { whole, type Schema } from './schemas.ts';

/*
 * Reads data that programs wrote: links, scripts, the browser's storage, and requests from other pages and to the class
 * server. To tell a person what is wrong with a value, use `validate` in schemas.ts.
 */

export type Fields = z.core.$ZodShape;
/** The type of an object with these fields. */
export type ReadFields<F extends Fields> = z.infer<z.ZodMiniObject<F>>;

export function isValid(schema: Schema, value: unknown): boolean {
  try {
    return z.validate(schema, value);
  } catch (error) {
    // zod overflows the stack when a value has about 100,000 mistakes.
    if (error instanceof RangeError) return false;
    throw error;
  }
}

/** The value without the fields that its schema doesn't know; undefined if it's invalid. */
export const read = <T>(schema: Schema<T>, value: unknown): T | undefined =>
  isValid(schema, value) ? schema.parse(value) : undefined;

/** A whole number from 0 on. */
export const count: Schema<number> = whole(0, Number.MAX_SAFE_INTEGER);

export const matches = (pattern: RegExp): z.ZodMiniString<string> => z.string().check(z.regex(pattern));

type Variant<V extends Readonly<Record<string, Fields>>> = { [K in keyof V]: { type: K } & ReadFields<V[K]> }[keyof V];

/** Objects whose `type` says which other fields they have. */
export function variants<V extends Readonly<Record<string, Fields>>>(fieldsByType: V): Schema<Variant<V>> {
  const [first, ...rest] = Object.entries(fieldsByType).map(([type, fields]) =>
    z.object({ type: z.literal(type), ...fields }),
  );
  return z.discriminatedUnion('type', [first!, ...rest]) as Schema as Schema<Variant<V>>;
}
