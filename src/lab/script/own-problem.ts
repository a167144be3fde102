import * as z from 'zod/mini';
import { explain, placeOf, withPeriod } from '../../validation/mistake.ts';
import { validate } from '../../validation/schemas.ts';
import { imageFields } from './image-schemas.ts';
import { ownSchema } from './own-images.ts';
import { read } from './schema.ts';

/* Apart from the schemas, so that the library's type declarations don't refer to zod. */

/** The first mistake in a lab's images and logins; undefined if there is none. */
export function ownProblem(own: unknown): string | undefined {
  // Programs may pass what zod refuses but a script can store, such as instances of a class.
  if (read(ownSchema, own)) return undefined;
  const [first] = validate(z.strictObject(imageFields()), own).mistakes;
  return first && withPeriod(`${placeOf(first.path) || 'It'} ${explain(first)}`);
}
