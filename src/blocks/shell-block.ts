import { commandLength } from '../shell/command-length.ts';
import { beginsCommand } from './programs.ts';
import { hasCertainPrompt, splitPrompt } from './prompt.ts';

/** A command in a code block. Lines are counted from 0, within the block. */
export interface Command {
  /** Without prompts. It may have several lines. */
  readonly text: string;
  readonly line: number;
  /** Empty if it has none. */
  readonly prompt: string;
  /** The last comment above it in the block; empty if there is none. */
  readonly comment: string;
  /** The output that the block shows below it, without the empty lines around that. */
  readonly sample: readonly string[];
  readonly sampleLine: number;
}

const isComment = (line: string): boolean => /^\s*(?:#|\/\/ )/.test(line);
/** Korean notes often put a description above a command without marking it. */
const isDescription = (line: string): boolean =>
  /[가-힣]/.test(line) && !beginsCommand(line.trim()) && !splitPrompt(line, true);
const isFiller = (line: string): boolean => line.trim() === '' || isComment(line);

/** A comment in the style of another language, after an arrow or in parentheses, with no quotation mark before it. */
const remark = /(?<=^[^"']*) +(?:(?:\/\/|<-+|[←→]) .*|(?<=\w +)\([^()]*\)$)/;

/** The first line of Play with Docker's prompt, which names the host. */
const hostLine = /^(\[[\w-]+\]) \(local\)/;

/**
 * In a shell block, any other line of lower-case words is a command too. Docker's output differs: it has columns, labels or a
 * single name, or begins with an ID.
 */
const otherCommand = /^(?![\da-z]{12,} |.*(?:\S  +[^\s#\\]|: | scaled to |\t))(?:[a-z/][\w./-]*|\[\[?) +\S/;

/**
 * The commands of a code block, which may be a script, or a transcript with prompts and output.
 * @param isShell whether the block is marked as shell code. Other blocks need a prompt, or must begin with a known program
 */
export function readCommands(text: string, isShell: boolean): Command[] {
  const lines = text
    .replace(/[\u200b\ufeff]/g, '')
    .replace(/[\u00a0\u202f\u3000]/g, ' ')
    // A prompt on a line of its own.
    .replace(/^\w*sh>(?= *(?:#|$))/gm, '')
    // PowerShell and cmd have continuation characters of their own.
    .replace(/ [`^](?= *\r?\n[ -])/g, ' \\')
    .split(/\r?\n/)
    .map((line) => line.replace(/\\\s+(?:#.*)?$/, '\\'));
  const isCommand = (line: string): boolean => beginsCommand(line) || (isShell && otherCommand.test(line));
  const hasPrompts = lines.some(hasCertainPrompt);
  const first = lines.find((line) => !isFiller(line) && !isDescription(line))?.trim() ?? '';
  const isScript = isCommand(first) && !splitPrompt(first, false) && (beginsCommand(first) || !hasPrompts);
  const isHashPrompt = !isScript && !hasPrompts;

  const commands: Command[] = [];
  let [comment, host, from] = ['', '', 0];
  /** Gives the lines since the last command to it as its sample, except for the comments that introduce the next. */
  const close = (to: number): void => {
    let end = to;
    while (end > from && isFiller(lines[end - 1]!)) end--;
    comment = lines.slice(end, to).findLast(isComment) ?? comment;
    while (from < end && lines[from]!.trim() === '') from++;
    const last = commands.at(-1);
    if (last?.sampleLine === -1) Object.assign(last, { sample: lines.slice(from, end), sampleLine: from });
  };
  for (let i = 0; i < lines.length; i++) {
    const line = lines[i]!;
    const above = lines.slice(from, i).findLast((each) => !isFiller(each));
    // Docker prints a command for joining, which belongs to the output.
    const isBare =
      isScript && (above === undefined ? isCommand(line.trim()) : beginsCommand(line) && !above.endsWith('command:'));
    const [, named] = hostLine.exec(line) ?? [];
    const [prompt, rest] = splitPrompt(line, isHashPrompt) ?? ['', isBare ? line.trim() : named && ''];
    if (rest === undefined) continue;
    close(i);
    host = named ?? host;
    from = i + 1;
    if (isFiller(rest)) {
      comment = rest || comment;
      continue;
    }
    const next = rest.includes('<<') ? -1 : lines.findIndex((each, at) => at > i && hasCertainPrompt(each));
    const below = lines.slice(from, next < 0 ? undefined : next);
    const own = [
      rest,
      ...(prompt && below[0]?.startsWith('>') ? below.map((each) => each.replace(/^> ?/, '')) : below),
    ];
    const length = commandLength(own.join('\n'));
    const command = length > 1 ? own.slice(0, length).join('\n') : rest.replace(remark, '');
    commands.push({ text: command, line: i, prompt: host + prompt, comment, sample: [], sampleLine: -1 });
    from = i + length;
    i = from - 1;
  }
  close(lines.length);
  return commands;
}
