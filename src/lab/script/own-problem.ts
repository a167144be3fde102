import { explain, placeOf, withPeriod } from '../../validation/mistake.ts';
import { validate } from '../../validation/schemas.ts';
import { ownSchema } from './image-schemas.ts';

/* Apart from the schemas, so that the library's type declarations don't refer to zod. */

/** The first mistake in a lab's images and logins; undefined if there is none. */
export function ownProblem(own: unknown): string | undefined {
  const [first] = validate(ownSchema, own).mistakes;
  return first && withPeriod(`${placeOf(first.path) || 'It'} ${explain(first)}`);
}
