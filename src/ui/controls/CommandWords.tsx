import type { JSX } from 'preact';
import * as css from './command-words.module.css';

/** The number of characters that fit on a line of the narrowest text. */
const shortestLine = 28;

/** A flag with the word after it, a word, or the space between them. */
const piece = /-[\w-]+ [^\s-]\S*|\S+|\s+/g;

/** Splits a command into its spaces, words, and flags with their values. */
export const pieces = (line: string): string[] => line.match(piece) ?? [];

/** Whether a word may be wider than its line. It then scrolls sideways, so the keyboard must be able to reach it. */
export const isLong = (word: string): boolean => word.length > shortestLine;

interface Props {
  line: string;
  /** Lets a word that is wider than a whole line wrap after its commas and equals signs. */
  splitsValues?: boolean;
}

/** A command that wraps only between its words: see `.w` in base.css. A flag stays with its value if both fit a line. */
export function CommandWords({ line, splitsValues = false }: Props): JSX.Element {
  const draw = (text: string): JSX.Element | string => {
    if (text.trim() === '') return text;
    if (isLong(text) && text.includes(' ')) return <span class={css.pair}>{text.split(/( )/).map(draw)}</span>;
    const parts = splitsValues && isLong(text) ? partsOf(text) : [text];
    return parts.length === 1 ? (
      drawWord(text)
    ) : (
      <span class={css.parts}>{parts.flatMap((part, i) => [i > 0 && <wbr key={i} />, drawWord(part)])}</span>
    );
  };
  return <>{pieces(line).map(draw)}</>;
}

const partsOf = (word: string): string[] =>
  word.split(/(?<=,)/).flatMap((part) => (isLong(part) ? part.split(/(?<==)/) : part));

function drawWord(text: string): JSX.Element {
  if (!isLong(text)) return <span class="w">{text}</span>;
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- It may scroll, so the keyboard must reach it.
    <span class="w long" tabIndex={0}>
      {text}
    </span>
  );
}
