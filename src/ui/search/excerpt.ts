import { fold } from './fold.ts';
import { isUnspaced } from './unspaced.ts';

/** In characters. */
const excerptLength = 150;

/** A letter with everything that `fold` may join to it: marks, half-width voicing marks, and parts of a Hangul syllable. */
const character = /.[\p{M}\uff9e\uff9f\u1160-\u11ff]*/gsu;

/**
 * A line as it's written, shortened to a few words around its first match. Every second part, from the second on, is a
 * match.
 * @param patterns global patterns for folded text
 */
export function excerptOf(line: string, patterns: readonly RegExp[]): string[] {
  const characters = line.match(character) ?? [];
  const matched = matchedIn(characters, patterns);
  const breakBefore = (limit: number): number =>
    Math.max(
      0,
      characters.findLastIndex((each, i) => i <= limit && (each === ' ' || isUnspaced(each))),
    );
  const start = breakBefore(characters.findIndex((_, i) => matched.has(i)) - excerptLength / 3);
  const from = characters[start] === ' ' ? start + 1 : start;
  const limit = from + excerptLength;
  const end = limit >= characters.length ? characters.length : breakBefore(limit) > from ? breakBefore(limit) : limit;

  const parts = [start > 0 ? '… ' : ''];
  const append = (text: string, isMatch: boolean): void => {
    const isInMatch = parts.length % 2 === 0;
    parts.push(isMatch === isInMatch ? parts.pop()! + text : text);
  };
  for (let i = from; i < end; i++) append(characters[i]!, matched.has(i));
  append(end < characters.length ? ' …' : '', false);
  return parts;
}

/** The indexes of the characters that are part of a match. */
function matchedIn(characters: readonly string[], patterns: readonly RegExp[]): Set<number> {
  // Most characters need no normalizing, which is slow.
  const folded = characters.map((each) => (/^[ -~가-힣]$/.test(each) ? each.toLowerCase() : fold(each)));
  const origins: number[] = [];
  for (const [i, { length }] of folded.entries()) for (let unit = 0; unit < length; unit++) origins.push(i);
  const matches = patterns.flatMap((pattern) => [...folded.join('').matchAll(pattern)]);
  return new Set(matches.flatMap(({ 0: text, index }) => origins.slice(index, index + text.length)));
}
