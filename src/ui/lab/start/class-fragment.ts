import { fromBase64 } from '../../../sharing/base64.ts';

/** What the address of a class link ends with: the teacher's choices as JSON in Base64. */
export const classPrefix = '#class=';
/** The most characters of the fragment. */
const longest = 200_000;

/** The unchecked content of a fragment; undefined where it is no class link. */
export function contentOf(fragment: string): Readonly<Record<string, unknown>> | undefined {
  if (!fragment.startsWith(classPrefix) || fragment.length > longest) return undefined;
  try {
    return { ...(JSON.parse(new TextDecoder().decode(fromBase64(fragment.slice(classPrefix.length)))) as object) };
  } catch {
    return undefined;
  }
}
