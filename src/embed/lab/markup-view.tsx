import type { ComponentChildren, JSX } from 'preact';
import { CommandWords } from '../../site/components/CommandWords.tsx';
import { inlineParts, type Inline } from './markup.ts';

const drawn = (parts: readonly Inline[]): ComponentChildren => parts.map((part, i) => <Part key={i} part={part} />);

function Part({ part }: { part: Inline }): JSX.Element {
  if (typeof part === 'string') return <>{part}</>;
  switch (part.kind) {
    case 'code':
      return (
        <code>
          <CommandWords line={part.text} />
        </code>
      );
    case 'link':
      return (
        <a href={part.address} target="_blank" rel="noopener noreferrer">
          {drawn(part.parts)}
        </a>
      );
    case 'strong':
      return <strong>{drawn(part.parts)}</strong>;
    case 'em':
      return <em>{drawn(part.parts)}</em>;
  }
}

/** Draws the text of an exercise, which may have links and emphasis besides code. */
export const drawMarkup = (text: string): ComponentChildren => drawn(inlineParts(text));
