import * as z from 'zod/mini';
import { variants, type Fields } from '../validation/read.ts';
import { string, validate } from '../validation/schemas.ts';
import { textLimit, type LabRequest } from '../ui/embedded/messages.ts';
import { explain, placeOf, quoted } from '../validation/mistake.ts';

const short = string(textLimit);

const fieldsByType: { readonly [K in LabRequest['type']]: Fields } = {
  run: { line: z.optional(short) },
  reset: {},
  goto: { step: short },
  theme: { theme: z.enum(['auto', 'light', 'dark']) },
  lang: { lang: short },
  script: { script: short },
  restore: { state: z.string() },
  unsaved: {},
  // The frame also tells its readers of one that is too long.
  exercise: { exercise: z.string() },
  exec: { line: short, host: z.optional(short) },
  read: { path: short, host: z.optional(short) },
  write: { path: short, content: short, host: z.optional(short) },
  goal: { step: z.optional(short) },
};

const request = variants(fieldsByType);

/**
 * Reads a request that came from another site.
 * @throws Error that says what is wrong with it
 */
export function readRequest(data: Readonly<Record<string, unknown>>): LabRequest {
  const type = String(data['type']);
  if (!Object.hasOwn(fieldsByType, type) || type !== data['type'])
    throw new Error(`the request has no type ${quoted(type)}. The types are ${Object.keys(fieldsByType).join(', ')}`);
  const { data: found, mistakes } = validate(request, data);
  for (const mistake of mistakes) throw new Error(`${type}: ${placeOf(mistake.path)} ${explain(mistake)}`);
  return found as LabRequest;
}
