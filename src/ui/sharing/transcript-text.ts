import type { FinishedCommand } from '../lab/terminal/transcript.ts';
import { fenceFor } from './markdown.ts';

/** A background job's output has no command. */
type Entry = Pick<FinishedCommand, 'host' | 'output'> & Partial<FinishedCommand>;

/** Commands with their output as Markdown: a heading and a block for each change of the host. */
export function transcriptText(title: string, entries: readonly Entry[]): string {
  const parts: { host: string; text: string }[] = [];
  for (const { host: terminal, ranOn: host = terminal, command, output } of entries) {
    const text = `${command === undefined ? '' : `$ ${command}\n`}${output === '' ? '' : `${output.trimEnd()}\n`}`;
    const last = parts.at(-1);
    if (last?.host === host) last.text += text;
    else parts.push({ host, text });
  }
  const blocks = parts.map(({ host, text }) => {
    const fence = fenceFor(text);
    return `## ${host}\n\n${fence}console\n${text}${fence}\n`;
  });
  return [`# ${title}\n`, ...blocks].join('\n');
}
