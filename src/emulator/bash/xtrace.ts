import type { Assignment } from 'unbash';
import type { Co } from '../sim/index.ts';
import { shellQuote } from '../text/quote.ts';
import type { Io, Shell } from './state.ts';

/**
 * Prints a command for `set -x`, once its assignments have been made. Compared with bash 5.2 and dash: bash quotes, gives
 * each assignment a line, and repeats the prompt's first character in each command substitution. dash does none of that.
 * Arrays and `+=` are printed as they were written.
 * @param assigned where the assignments' values are
 */
export function* trace(
  sh: Shell,
  io: Io,
  assignments: readonly Assignment[],
  words: readonly string[],
  assigned: { get: (name: string) => string | undefined } = sh.vars,
): Co<void> {
  if (!sh.options.has('xtrace')) return;
  const isBash = sh.flavour === 'bash';
  const quote = (word: string): string => (isBash ? shellQuote(word) : word);
  const settings = assignments.map(({ name, value, index, append, text }) => {
    if (value.type === 'ArrayValue' || index || append) return text;
    const result = assigned.get(name) ?? '';
    return `${name}=${result && quote(result)}`;
  });
  const parts = [...settings, ...(words.length > 0 ? [words.map((word) => quote(word)).join(' ')] : [])];
  const prompt = sh.vars.get('PS4') ?? '+ ';
  const prefix = isBash ? prompt.slice(0, 1).repeat(sh.substitutionDepth) + prompt : prompt;
  const lines = isBash ? parts : [parts.join(' ')];
  yield* io.get(2)?.write(lines.map((line) => `${prefix}${line}\n`).join('')) ?? sh.self.charge(0);
}
