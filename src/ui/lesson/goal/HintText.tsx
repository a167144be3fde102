import { h, type ComponentChild, type JSX } from 'preact';
import type { DocumentNode } from '../../../lessons/model/document.ts';
import { parseText } from '../../../lessons/formats/exercise/markup.ts';
import type { Locale } from '../../words/index.ts';
import { CommandWords } from '../../controls/CommandWords.tsx';
import { CommandBlock } from '../text/CommandBlock.tsx';
import { ListingText } from '../text/ListingText.tsx';

/** The text of a hint, with its paragraphs, lists and code blocks. Commands that name no host run on `host`. */
export function HintText({ text, host, locale }: { text: string; host: string; locale: Locale }): JSX.Element {
  const draw = (node: DocumentNode): ComponentChild => {
    if (typeof node === 'string') return node;
    if (node.type === 'command') return <CommandBlock host={node.host ?? host} line={node.line} locale={locale} />;
    if (node.type === 'listing') return <ListingText node={node} />;
    if (node.type !== 'element') return null;
    const { tag, attributes, children } = node;
    if (tag === 'code' && typeof children[0] === 'string') return h('code', {}, <CommandWords line={children[0]} />);
    // Leaving an embed's page would end its lab.
    const target = tag === 'a' && { target: '_blank', rel: 'noopener noreferrer' };
    return h(tag, { ...attributes, ...target }, ...children.map(draw));
  };
  return h('div', { class: 'hint-text' }, ...parseText(text).map(draw));
}
