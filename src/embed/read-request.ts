import { oneOf, optional, text, variants, type Fields, type Mistake } from '../lab/script/schema.ts';
import { textLimit, type LabRequest } from '../ui/embedded/messages.ts';

const short = text(textLimit);

const request = variants({
  run: { line: optional(short) },
  reset: {},
  goto: { step: short },
  theme: { theme: oneOf('auto', 'light', 'dark') },
  lang: { lang: short },
  script: { script: short },
  restore: { state: text() },
  unsaved: {},
  // The frame also tells its readers of one that is too long.
  exercise: { exercise: text() },
  exec: { line: short, host: optional(short) },
  read: { path: short, host: optional(short) },
  write: { path: short, content: short, host: optional(short) },
  goal: { step: optional(short) },
} satisfies { readonly [K in LabRequest['type']]: Fields });

/**
 * Reads a request that came from another site.
 * @throws Error that says what is wrong with it
 */
export function readRequest(data: Readonly<Record<string, unknown>>): LabRequest {
  const mistakes: Mistake[] = [];
  const found = request(data, '', mistakes);
  for (const { place, what } of mistakes)
    throw new Error(place === '' ? `the request ${what}` : `${String(data['type'])}: ${place} ${what}`);
  return found;
}
