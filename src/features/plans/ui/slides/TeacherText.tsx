import type { JSX } from 'preact';

/** Code between backticks, or a web address without the punctuation that follows it. */
const markup = /(`[^`]+`|https?:\/\/[^\s<>`]*[\w/=#-])/;

/** What a teacher wrote, with code as code and addresses as links. */
export function TeacherText({ text }: { text: string }): JSX.Element {
  return (
    <>
      {text.split(markup).map((part, i) => {
        if (i % 2 === 0) return part;
        return part.startsWith('`') ? (
          <code key={i}>{part.slice(1, -1)}</code>
        ) : (
          <a key={i} href={part} target="_blank" rel="noreferrer">
            {part}
          </a>
        );
      })}
    </>
  );
}
