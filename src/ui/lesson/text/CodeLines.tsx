import { h, type ComponentChild, type JSX } from 'preact';
import type { ListingNode, Token } from '../../../lessons/model/document.ts';
import * as css from './code-lines.module.css';

interface Props extends Pick<ListingNode, 'text' | 'tokens' | 'newLines'> {
  /** Draws a line that has no tokens. */
  draw?: (line: string, index: number) => ComponentChild[];
}

/** The lines of a file, for a `<pre>`. Signs and hanging indents are only styles, so a selection has the exact text. */
export function CodeLines({ text, tokens, newLines, draw = withBreaks }: Props): JSX.Element {
  const lines = text
    .split('\n')
    .map((line, i, { length }) =>
      h(
        newLines?.includes(i + 1) ? 'ins' : 'span',
        { style: `--indent:${/^ *(?:- )?/.exec(line)![0].length}ch` },
        ...(tokens?.[i]?.map(drawToken) ?? draw(line, i)),
        i < length - 1 && '\n',
      ),
    );
  return h('span', { class: css.codeLines }, ...lines);
}

export const drawToken = ([text, kind]: Token): ComponentChild =>
  kind ? h('span', { 'data-token': kind }, ...withBreaks(text)) : text;

/** Lets a long label or path wrap between its parts, rather than in the middle of one, and keeps an option whole. */
export const withBreaks = (text: string): ComponentChild[] =>
  text.split(/(?<!\S)(--[\w-]{1,22})(?!\S)/).flatMap((piece, n): ComponentChild[] => {
    if (n % 2 === 1) return [h('span', { class: css.option }, piece)];
    if (!/\S{24}/.test(piece)) return [piece];
    return piece.split(/(?=[./][a-z_])/i).flatMap((part, i) => (i > 0 ? [h('wbr', {}), part] : part));
  });
