import { Fragment, type JSX } from 'preact';

/** Whether a command gets the whole width of its block, with the buttons below it. */
export const isLong = (line: string): boolean => line.length > 72;

/** Spaces where a command may be broken: not between a flag and its value. */
const gap = /(?<!(?:^| )-[\w-]+) | (?=-)/;

/** The parts of a command that are not broken: words, and flags with their values. */
export const pieces = (line: string): string[] => line.split(gap);

/** A command that is broken between its parts only: never after the hyphens of a flag, nor before its value. */
export function CommandWords({ line }: { line: string }): JSX.Element {
  return (
    <>
      {pieces(line).map((word, i) => (
        <Fragment key={i}>
          {i > 0 && ' '}
          <span class="w">{word}</span>
        </Fragment>
      ))}
    </>
  );
}
