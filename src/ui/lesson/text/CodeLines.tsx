import { h, type JSX } from 'preact';
import type { ListingNode, Token } from '../../../lessons/model/document.ts';

/** The lines of a file, for a `<pre>`. Signs and hanging indents are only styles, so a selection has the exact text. */
export function CodeLines({ text, tokens, newLines }: Pick<ListingNode, 'text' | 'tokens' | 'newLines'>): JSX.Element {
  const lines = text
    .split('\n')
    .map((line, i, { length }) =>
      h(
        newLines?.includes(i + 1) ? 'ins' : 'span',
        { style: `--indent:${/^ *(?:- )?/.exec(line)![0].length}ch` },
        ...(tokens?.[i]?.map(draw) ?? [line]),
        i < length - 1 && '\n',
      ),
    );
  return h('code', { class: 'code-lines' }, ...lines);
}

const draw = ([text, kind]: Token): JSX.Element | string => (kind ? <span data-token={kind}>{text}</span> : text);
