import type { Code } from 'mdast';
import type { CommandNode, ListingNode } from '../../lessons/model/document.ts';
import { suggest } from '../suggest.ts';
import type { MdxFile } from './mdx-file.ts';

const optionNames = ['run', 'host', 'file'];

/** Reads a fenced block: with `run` after its language it is a command, and otherwise a listing. */
export function readCodeBlock(file: MdxFile, block: Code): CommandNode | ListingNode {
  const words = `${block.lang === 'run' ? 'run ' : ''}${block.meta ?? ''}`.matchAll(
    /([^\s=]+)(?:=(?:"(.*?)"|(\S*)))?/g,
  );
  const options = new Map([...words].map(([, name = '', quoted, bare]) => [name, quoted ?? bare ?? '']));
  for (const name of options.keys())
    if (!optionNames.includes(name))
      file.report(block, `A code block has no option "${name}". ${suggest(name, optionNames)}`);
  const host = options.get('host');
  const path = options.get('file');
  if (!options.has('run')) {
    if (host !== undefined) file.report(block, 'Only commands have a host. Write "sh run host=…".');
    return { type: 'listing', text: block.value, ...(path && { file: path }) };
  }
  const line = block.value.replace(/ *\\\n\s*/g, ' ').trim();
  if (line === '') file.report(block, 'This block has no command.');
  else if (/[\u00a0\u202f\u3000]/.test(line.replace(/"[^"]*"|'[^']*'/g, '')))
    file.report(
      block,
      'This command has a non-breaking or wide space, which the shell would not split at. Use a normal one.',
    );
  else if (line.startsWith('$ ')) file.report(block, 'Remove the prompt "$" from the command.');
  else if (line.includes('\n'))
    file.report(block, 'Give each command a block of its own, or end a line with \\ to continue it on the next.');
  return { type: 'command', line, ...(host && { host }) };
}
