import type { CommandNode, ListingNode } from './document.ts';

/* A template is a command or a listing with blanks, each written as `[[answer|wrong choice|wrong choice]]`. */

export interface Blank {
  readonly answer: string;
  /** With the answer, and sorted, so that their order gives nothing away. */
  readonly choices: readonly string[];
}

/** Bash's `[[` has a space after it. In `[[[a|b]]]`, the outer brackets are a list in YAML. */
const blank = /\[\[(?![\s[])(.+?)\]\]/g;

function blankOf(content: string): Blank {
  const values = content.split(/(?<!\\)\|/).map((value) => value.replaceAll('\\|', '|').trim());
  return { answer: values[0]!, choices: [...new Set(values)].filter((value) => value !== '').sort() };
}

/** Texts and blanks in turn, beginning and ending with a text. */
export const partsOf = (template: string): (string | Blank)[] =>
  template.split(blank).map((part, i) => (i % 2 === 0 ? part : blankOf(part)));

export const blanksOf = (template: string): Blank[] => partsOf(template).filter((part) => typeof part !== 'string');

/** @param valueOf by default, the answer */
export const filledIn = (template: string, valueOf = ({ answer }: Blank, _index: number): string => answer): string =>
  partsOf(template)
    .map((part, i) => (typeof part === 'string' ? part : valueOf(part, (i - 1) / 2)))
    .join('');

/** Whether the learner has to come up with all of it. */
export const isAllBlank = (template: string): boolean => filledIn(template, () => '').trim() === '';

export const hasBlanks = (node: CommandNode | ListingNode): boolean =>
  node.template !== undefined || 'choosesHost' in node;
