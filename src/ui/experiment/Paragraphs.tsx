import type { JSX } from 'preact';
import { richText } from '../controls/RichText.tsx';

/** A plain text with code, in which an empty line separates paragraphs. */
export const Paragraphs = ({ text }: { text: string }): JSX.Element => (
  <>
    {text.split('\n\n').map((paragraph, i) => (
      <p key={i}>{richText(paragraph)}</p>
    ))}
  </>
);
