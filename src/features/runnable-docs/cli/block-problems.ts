import type { MarkdownBlock } from '../../../blocks/markdown/find-blocks.ts';
import { optionNames, readOptions } from '../../../blocks/page.ts';
import { nearest, suggest } from '../../../text/nearest.ts';

/** What is wrong with the options of a block; undefined if nothing is. */
export function optionProblem({ options: text }: MarkdownBlock, hosts: readonly string[]): string | undefined {
  const options = readOptions(text);
  const unknown = Object.keys(options).find((name) => !optionNames.some((known) => known === name));
  if (unknown !== undefined) return `A block has no option "${unknown}". ${suggest(unknown, optionNames)}`;
  const { host } = options;
  return host === undefined || hosts.includes(host) ? undefined : `There is no host "${host}". ${suggest(host, hosts)}`;
}

/** What is wrong with the fence of a block, so that commands would go untested; undefined if nothing is. */
export function fenceProblem({ text, language }: MarkdownBlock): string | undefined {
  if (/^\s*```\w/m.test(text) && !/^\s*```\s*$/m.test(text))
    return "This block isn't closed before the next one begins.";
  const meant = nearest(language, ['bash', 'shell', 'console']);
  const isTypo =
    meant !== undefined && meant !== language.toLowerCase() && !/^d?ash$/.test(language) && /^\W*docker /m.test(text);
  return isTypo ? `A block of "${language}" isn't run. Did you mean "${meant}"?` : undefined;
}
