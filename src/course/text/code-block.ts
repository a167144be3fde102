import type { Code } from 'mdast';
import { commandLength } from '../../shell/command-length.ts';
import { joined, showsFailure } from '../../blocks/commands.ts';
import { nameInPrompt } from '../../blocks/host-names.ts';
import type { BlockCommand } from '../../blocks/page.ts';
import { hasCertainPrompt } from '../../blocks/prompt.ts';
import { readCommands } from '../../blocks/shell-block.ts';
import type { DocumentNode, ListingNode } from '../../lessons/model/document.ts';
import { lineNumbers } from '../../lessons/model/line-numbers.ts';
import { suggest } from '../../text/nearest.ts';
import { highlight } from './highlight.ts';
import type { MdxFile } from './mdx-file.ts';

const optionNames = ['run', 'host', 'file', 'fails', 'new', 'blanks', 'choose-host'];

export function listing(text: string, language?: string | null): ListingNode {
  const tokens = highlight(text, language ?? '');
  return { type: 'listing', text, ...(tokens && { tokens }) };
}

/** In a here-document, a backslash at the end of a line is part of the text. */
export const onOneLine = (command: string): string => (/<<.*\n/.test(command) ? command : joined(command).trim());

/**
 * The parts of a code block, in order: its comments as paragraphs, its commands, and its sample output as listings.
 * @param nodesOf what to show for a command
 */
export function splitBlock(
  text: string,
  commands: readonly BlockCommand[],
  nodesOf: (command: BlockCommand) => DocumentNode[],
): DocumentNode[] {
  const lines = text.split('\n');
  const nodes: DocumentNode[] = [];
  let next = 0;
  const addComments = (end: number): void => {
    const words = lines.slice(next, end).map((line) => line.replace(/^\s*(?:#!.*|\$\s*$|(?:\$ *)?(?:#+|\/\/))/, ''));
    if (words.join('').trim() !== '')
      nodes.push({ type: 'element', tag: 'p', children: [words.join(' ').trim().replace(/\s+/g, ' ')] });
  };
  for (const command of commands) {
    const sample = command.isSampleInNextBlock ? [] : command.sample;
    addComments(command.line);
    nodes.push(...nodesOf(command));
    if (sample.length > 0 && !command.file) nodes.push(listing(sample.join('\n')));
    next =
      sample.length > 0
        ? command.sampleLine + sample.length
        : command.line + (command.written ?? command.text).split('\n').length;
  }
  addComments(lines.length);
  return nodes;
}

/** The commands of a block without prompts. Its author has said that it's to be run, so none of it is output. */
function scriptCommands(text: string): BlockCommand[] {
  const lines = text.split('\n');
  const commands: BlockCommand[] = [];
  for (let [line, rest] = [0, text]; line < lines.length;) {
    const length = Math.max(1, commandLength(rest));
    const command = lines.slice(line, line + length).join('\n');
    if (!/^\s*(?:#|$)/.test(command))
      commands.push({ text: command.trim(), line, prompt: '', comment: '', sample: [], sampleLine: -1 });
    [line, rest] = [line + length, rest.slice(command.length + 1)];
  }
  return commands;
}

/**
 * Reads a fenced block of MDX: with `run` after its language it has commands, and otherwise it's a listing.
 * @param hosts those that a prompt can name
 */
export function readCodeBlock(file: MdxFile, block: Code, hosts: readonly string[] = []): DocumentNode[] {
  const words = `${block.lang === 'run' ? 'run ' : ''}${block.meta ?? ''}`.matchAll(
    /([^\s=]+)(?:=(?:"(.*?)"|(\S*)))?/g,
  );
  const options = new Map([...words].map(([, name = '', quoted, bare]) => [name, quoted ?? bare ?? '']));
  for (const name of options.keys())
    if (!optionNames.includes(name))
      file.report(block, `A code block has no option "${name}". ${suggest(name, optionNames)}`);
  const [text, path, fence] = [block.value, options.get('file'), block.position!.start.line];
  if (!options.has('run')) {
    if (options.has('host')) file.report(block, 'Only commands have a host. Write "sh run host=…".');
    const newLines = lineNumbers(options.get('new') ?? '', text);
    if (options.has('new') && !newLines)
      file.report(block, `List the new lines as in new=2,4-6, with numbers from 1 to ${text.split('\n').length}.`);
    const node = { ...listing(text, block.lang), ...(path && { file: path }), ...(newLines && { newLines }) };
    return [file.note(node, { line: fence })];
  }
  if (options.has('new')) file.report(block, 'Only a listing can mark new lines. Remove either "run" or "new".');

  const isTranscript = hasCertainPrompt(text.split('\n').find((line) => !/^\s*(?:#|$)/.test(line)) ?? '');
  const commands = isTranscript ? readCommands(text, true) : scriptCommands(text);
  if (commands.length === 0) file.report(block, 'This block has no command.');
  return splitBlock(text, commands, (command) => {
    const line = onOneLine(command.text);
    if (/[\u00a0\u202f\u3000]/.test(line.replace(/"[^"]*"|'[^']*'|<<[^]*/g, '')))
      file.report(
        block,
        'This command has a non-breaking or wide space, which the shell would not split at. Use a normal one.',
      );
    else if (line.startsWith('-'))
      file.report(block, `End the line before "${line}" with \\, to continue its command.`);
    const host = options.get('host') ?? hosts.find((each) => each === nameInPrompt(command.prompt));
    const fails = options.has('fails') || showsFailure(command);
    const facts = { line: fence + command.line + 1, hostLine: fence, fails };
    return [file.note({ type: 'command', line, ...(host && { host }) }, facts)];
  });
}
