import type { JSX } from 'preact';
import type { ListingNode } from '../../../lessons/model/document.ts';
import { isHeader } from '../../../lessons/model/table.ts';
import { CodeLines } from './CodeLines.tsx';

/** The text of a listing. Its lines wrap, unless it's a command's table, which scrolls to keep its columns. */
export function ListingText({ node }: { node: ListingNode }): JSX.Element {
  const isTable = node.file === undefined && !node.newLines && node.text.split('\n').some(isHeader);
  return isTable ? (
    <pre tabIndex={0}>
      <code class="code-table">{node.text}</code>
    </pre>
  ) : (
    <pre>
      <CodeLines {...node} />
    </pre>
  );
}
