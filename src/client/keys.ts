/* Reads and searches what was typed in a terminal. */

/** A character of a terminal's input. Enter is always `\r`. */
export interface Key {
  readonly char: string;
  /** The index of its line in the script. */
  readonly line: number;
}

/** Backspace, Ctrl-U and Ctrl-W, each with what it erases at the end of a line. */
const erasers: Readonly<Record<string, RegExp>> = { '\x7f': /.$/, '\b': /.$/, '\x15': /.*$/, '\x17': /\S* *$/ };

/** The text that is left after erasing, and the original position of each of its characters. */
function afterErasing(keys: string): { text: string; positions: number[] } {
  const positions: number[] = [];
  let [earlier, line] = ['', ''];
  for (const [i, char] of keys.split('').entries()) {
    const erased = erasers[char];
    line = erased ? line.replace(erased, '') : line + char;
    if (erased) positions.length = earlier.length + line.length;
    else positions.push(i);
    if (char === '\r') [earlier, line] = [earlier + line, ''];
  }
  return { text: earlier + line, positions };
}

/** The text that keys produce, on one line. It is only approximate: arrow keys and completion are ignored. */
export const textOf = (keys: string): string =>
  afterErasing(keys.replaceAll(/\x1b\[?[\d;]*[A-Za-z~]?/g, ''))
    .text.replaceAll('\\\r', '')
    .replaceAll('\r', ' ')
    .replaceAll(/[\x00-\x1f]/g, '')
    .trim();

/** The position of a command's keys. They may occur several times, as when a command is typed again after Ctrl-C. */
function indexIn(typed: string, wanted: string, prompt: number): number {
  // Ctrl-C and Ctrl-Z discard what was typed ahead, and whatever precedes Ctrl-D was read by a program.
  const kept = Math.max(...['\x03', '\x04', '\x1a'].map((char) => typed.lastIndexOf(char))) + 1;
  const atPrompt = typed.indexOf(wanted, Math.max(kept, prompt - wanted.length + 1));
  if (atPrompt >= 0) return atPrompt;
  const typedAhead = `\r${typed.slice(kept)}`.indexOf(`\r${wanted}`);
  return typedAhead >= 0 ? kept + typedAhead : typed.lastIndexOf(wanted);
}

/**
 * Finds the keys that a shell read for a command among those that were typed.
 * @param prompt the number of keys that were typed before the shell was ready for the command
 */
export function findKeys(
  keys: readonly Key[],
  read: string,
  prompt: number,
): { start: number; end: number } | undefined {
  if (read === '') return undefined;
  const typed = keys.map(({ char }) => char).join('');
  const start = indexIn(typed, read, prompt);
  // While a command runs, the terminal does the erasing, so the shell never sees those keys.
  const [{ text, positions }, wanted] = [afterErasing(typed), afterErasing(read).text];
  const index = indexIn(text, wanted, positions.filter((position) => position < prompt).length);
  if (start >= 0 && (index < 0 || start <= positions[index]!)) return { start, end: start + read.length };
  return index < 0 ? undefined : { start: positions[index]!, end: positions[index + wanted.length - 1]! + 1 };
}
