import type { JSX } from 'preact';
import type { FoldedNode } from '../../../lessons/model/document.ts';
import { richText } from '../../controls/RichText.tsx';
import type { Messages } from '../../words/index.ts';

export function FoldedLabel({ node: { kind, summary }, t }: { node: FoldedNode; t: Messages }): JSX.Element {
  return (
    <summary>{richText(summary ?? { hint: t.hint, solution: t.solutionTitle, details: t.details }[kind])}</summary>
  );
}
