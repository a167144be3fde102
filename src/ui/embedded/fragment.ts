import type { LabHeader } from '../../lab/index.ts';
import { fromBase64 } from '../../sharing/base64.ts';
import { fromText, type SharedLab } from '../../sharing/index.ts';

/*
 * Reads labs in the fragment of an address: `#lab=` and the text of docs/reference/sharing.md. Links from before 1.0.0 may have the exercise
 * of the embedding page after a dot, as JSON in base64url.
 */

/**
 * Unpacks a lab. Its hosts are those of its lesson or exercise, whatever the packed lab contains.
 * @throws Error where it is damaged, too long, or of another version
 */
export async function unpack(packed: string): Promise<SharedLab> {
  const [text = '', exercise] = packed.split('.');
  const lab = await fromText(text);
  return exercise === undefined ? lab : { ...lab, exercise: new TextDecoder().decode(fromBase64(exercise)) };
}

/** Converts a lab to the format in which the site stores it, with this header. */
export const asSaved = (
  { script, until }: SharedLab,
  header: LabHeader,
): { header: LabHeader; lines: SharedLab['script']['lines']; now: number } => ({
  header,
  lines: script.lines,
  now: until,
});
