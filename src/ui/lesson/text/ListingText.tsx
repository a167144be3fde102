import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { highlight } from '../../../course/text/highlight.ts';
import type { ListingNode } from '../../../lessons/model/document.ts';
import { isHeader } from '../../../lessons/model/table.ts';
import { CodeLines } from './CodeLines.tsx';
import * as css from './code-lines.module.css';

/** The text of a listing. Its lines wrap, unless it's a command's table, which scrolls to keep its columns. */
export function ListingText({ node }: { node: ListingNode }): JSX.Element {
  const tokens = useTokens(node);
  const isTable = node.file === undefined && !node.newLines && node.text.split('\n').some(isHeader);
  return isTable ? (
    <pre tabIndex={0}>
      <code class={css.codeTable}>{node.text}</code>
    </pre>
  ) : (
    <pre>
      <CodeLines {...node} {...(tokens && { tokens })} />
    </pre>
  );
}

/** Few listings come without their tokens, so the highlighter is only loaded for those. Until then, they're plain. */
function useTokens({ text, language }: ListingNode): ListingNode['tokens'] {
  const [loaded, setLoaded] = useState<{ highlight: typeof highlight }>();
  useEffect(() => {
    if (language) import('../../../course/text/highlight.ts').then(setLoaded, () => undefined);
  }, [language]);
  return language ? loaded?.highlight(text, language) : undefined;
}
