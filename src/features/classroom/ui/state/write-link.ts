import { toBase64 } from '../../../../sharing/base64.ts';
import { classPrefix } from '../../../../ui/lab/start/class-fragment.ts';
import type { ClassLink } from '../../../../ui/lab/start/class-link.ts';

/* Writes class links. Reading them is in a file of its own, which every page with a lab loads first. */

export const linkFragment = (link: ClassLink): string =>
  classPrefix + toBase64(new TextEncoder().encode(JSON.stringify(link)));

/** Reads files from a teacher's text: each begins with its path on a separate line. */
export function filesFrom(text: string): NonNullable<ClassLink['files']> {
  return text
    .replaceAll('\r\n', '\n')
    .split(/^(?=\/\S*$)/m)
    .filter((part) => part.startsWith('/'))
    .map((part) => {
      const [path = '', ...lines] = part.split('\n');
      return { path, content: `${lines.join('\n').trimEnd()}\n` };
    });
}
