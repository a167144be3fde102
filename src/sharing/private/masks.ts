import { stringsIn } from './passages.ts';
import { PublicWords } from './public-words.ts';
import { isProse, linesIn, valuesIn } from './values.ts';

/* Replaces private values in texts that are shown or stored without a question. A script is never one of them. */

const dots = '•••';

/** @param proseFrom where a line turns from a command or a setting into a sentence; -1 if it never does */
export function masked(text: string, words: PublicWords, mask: string, proseFrom: (line: string) => number): string {
  const lines = linesIn(text.split('\n')).map((line) => {
    const from = proseFrom(line.text);
    const spans = valuesIn(line, words, (run, index) => from >= 0 && index >= from && isProse(run));
    const starts = [0, ...spans.map(({ end }) => end)];
    return starts.map((start, i) => line.text.slice(start, spans[i]?.start)).join(mask);
  });
  return lines.join('\n');
}

/** @param supplied data of any shape with the texts of its lesson */
export const commandWithoutValues = (command: string, supplied?: unknown): string =>
  masked(command, new PublicWords([command], stringsIn(supplied), []), dots, () => -1);

/** An error of Compose or Docker, which may quote any part of a file. */
export function messageWithoutValues(message: string): string {
  const names = message.match(/(?<=\b(?:service|network|volume|secret|config|profile|property) "?)[\w.-]+/gi) ?? [];
  return masked(message, new PublicWords([message], [], names), dots, () => 0);
}
