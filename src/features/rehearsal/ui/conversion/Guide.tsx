import type { Nodes } from 'mdast';
import { useMemo } from 'preact/hooks';
import type { ComponentChildren, JSX } from 'preact';
import remarkParse from 'remark-parse';
import { unified } from 'unified';
import type { GuidePart } from '../../model/convert/index.ts';
import { guideText } from '../../model/convert/output/advice.ts';
import type { Messages } from '../../../../ui/words/index.ts';
import { Snippet } from '../parts.tsx';
import * as css from '../conversion.module.css';

const tags: Partial<Record<Nodes['type'], 'p' | 'ul' | 'li' | 'b' | 'h4'>> = {
  paragraph: 'p',
  list: 'ul',
  listItem: 'li',
  strong: 'b',
  heading: 'h4',
};

/** Only makes these elements, since the text has names from the user's files. */
function drawn(node: Nodes): ComponentChildren {
  if (node.type === 'code') return <Snippet text={node.value} />;
  if (node.type === 'inlineCode') return <code>{node.value}</code>;
  if (node.type === 'heading' && node.depth === 1) return null;
  if (!('children' in node)) return 'value' in node ? node.value : null;
  const [Tag, children] = [tags[node.type], node.children.map(drawn)];
  return Tag ? <Tag>{children}</Tag> : children;
}

/** DEPLOY.md, with a Copy button for each block of commands. */
export default function Guide({
  parts,
  stack,
}: {
  parts: readonly GuidePart[];
  stack: string;
  t: Messages;
}): JSX.Element {
  const text = useMemo(() => guideText(parts, stack), [parts, stack]);
  return <div class={css.deployGuide}>{useMemo(() => drawn(unified().use(remarkParse).parse(text)), [text])}</div>;
}
