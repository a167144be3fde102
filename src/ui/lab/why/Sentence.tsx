import type { JSX } from 'preact';
import { isLong } from '../../controls/CommandWords.tsx';

/** A sentence of an explanation. Whatever users wrote is in its `code`, where nothing else counts as markup. */
export function Sentence({ text }: { text: string }): JSX.Element {
  let isBold = false;
  const parts = text.split(/(`[^`]*`|\*\*)/).map((part, i) => {
    if (part === '**') return void (isBold = !isBold);
    if (i % 2 === 1)
      return (
        <code key={i} class={isLong(part) ? undefined : 'w'}>
          {part.slice(1, -1)}
        </code>
      );
    return isBold ? <b key={i}>{part}</b> : part;
  });
  return <>{parts}</>;
}
