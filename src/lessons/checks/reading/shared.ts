import * as z from 'zod/mini';
import type { Text } from '../../../i18n/text.ts';
import { constraintFault } from '../../../lab/rules/constraints.ts';
import { didYouMean, phrase, quoted, type Flaw } from '../../../validation/mistake.ts';
import { mapped, string, type Schema } from '../../../validation/schemas.ts';

/* Values that occur in both notations for checks, or in exercises too. */

/** A text for readers: one for all languages, or `{ "ko": …, "en": … }`, where either may stand in for the other. */
export const readerText: Schema<Text> = z.union([
  mapped(string(), (all) => ({ ko: all, en: all })),
  z.pipe(
    mapped(z.strictObject({ ko: z.nullish(string()), en: z.nullish(string()) }), ({ ko, en }): unknown => ({
      ko: ko ?? en ?? '',
      en: en ?? ko,
    })),
    z.object({ ko: z.string(), en: z.string() }) as Schema<Text>,
  ),
]);

export function hostFlaw(name: string, hosts: readonly string[]): Flaw | undefined {
  if (hosts.includes(name)) return undefined;
  const values = { name: quoted(name), names: hosts.join(', ') };
  return { code: 'others.unknownHost', values, advice: didYouMean(name, hosts) };
}

export function constraintFlaw(constraint: string): Flaw | undefined {
  const reason = constraintFault(constraint);
  return reason === undefined ? undefined : phrase('others.notAConstraint', { reason });
}
