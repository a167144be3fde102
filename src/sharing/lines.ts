import type { ScriptLine } from '../lab/index.ts';
import { fromBase64, toBase64 } from './base64.ts';
import { Reader, Writer } from './bytes.ts';
import { maxLines, readLines, writeLines } from './line-bytes.ts';

/**
 * Encodes some lines of a script as text, to send them while the lab is in use.
 * @param since the time of the line before, or the lab's start
 */
export function linesToText(lines: readonly ScriptLine[], since: number): string {
  const out = new Writer();
  writeLines(out, lines, since);
  return toBase64(out.bytes);
}

/**
 * @param since the time of the line before, or the lab's start
 * @param first the sequence number of the first line
 * @throws Error where the text contains no lines
 */
export const linesFromText = (text: string, since: number, first: number): ScriptLine[] =>
  readLines(new Reader(fromBase64(text)), since, first, maxLines);
