import { compressed, decompressed } from './compressed.ts';
import { SharingError } from './sharing-error.ts';

/*
 * An exercise in the fragment of an address: `#exercise=`, the number of the format, and its JSON text, compressed. A
 * frame whose address ends so shows the exercise.
 */

const format = '1';
const start = '#exercise=';
/** The longest JSON text of an exercise, in bytes: four for each of its 256 × 1024 characters. */
const limit = 1024 * 1024;

/** @throws SharingError if the exercise is too large for `exerciseIn` */
export async function exerciseFragment(json: string): Promise<string> {
  const bytes = new TextEncoder().encode(json);
  if (bytes.length > limit) throw new SharingError('large');
  return `${start}${format}${await compressed(bytes)}`;
}

/**
 * The exercise in an address's fragment; undefined where it has none.
 *
 * @throws SharingError if it is too large, or another error if it is damaged
 */
export async function exerciseIn(fragment: string): Promise<string | undefined> {
  if (!fragment.startsWith(start + format)) return undefined;
  return new TextDecoder().decode(await decompressed(fragment.slice(start.length + format.length), limit));
}
