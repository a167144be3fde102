import { createContext, type ComponentChildren, type JSX } from 'preact';
import { useContext } from 'preact/hooks';
import { CommandWords } from './CommandWords.tsx';

const withCode = (text: string): ComponentChildren =>
  text.split('`').map((part, i) =>
    i % 2 === 1 ? (
      <code key={i}>
        <CommandWords line={part} />
      </code>
    ) : (
      part
    ),
  );

/** How the markup of a text is drawn. The site's texts only have `code`; embeds add links and emphasis. */
export const MarkupContext = createContext(withCode);

/** A text with markup. */
export const RichText = ({ text }: { text: string }): JSX.Element => <>{useContext(MarkupContext)(text)}</>;

export const richText = (text: string): JSX.Element => <RichText text={text} />;
