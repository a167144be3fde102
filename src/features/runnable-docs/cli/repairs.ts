import { isSameNetwork } from '../../../blocks/addresses.ts';
import { hasTypography } from '../../../blocks/fill.ts';
import type { BlockCommand, BlockSource } from '../../../blocks/page.ts';
import type { Result } from '../model/runner.ts';

/* Run buttons repair some mistakes, which readers on real servers would still meet. */

/** Says why a command fails when it's pasted into a real shell; undefined if it doesn't. */
export function pastingProblem(command: BlockCommand, source: BlockSource): string | undefined {
  const { text, written = text, line } = command;
  if (hasTypography(text)) return 'It has a typographic dash or quotation mark, so it fails when it is pasted.';
  const continued = source.text.split('\n').slice(line, line + written.replace(/<<[^]*/, '').split('\n').length - 1);
  return continued.some((each) => /\\\s+(?:#.*)?$/.test(each))
    ? 'A space or a comment follows a backslash, so the command ends there when it is pasted.'
    : undefined;
}

/** Sentences about what had to be changed or added for a command to work. */
export function repairsFor({ host, movedFrom, replacements = [], joinedHosts = [] }: Result): string[] {
  // An address from another network is only an example.
  const addresses = replacements.filter(({ from, to }) => isSameNetwork(from, to));
  return [
    ...(movedFrom === undefined
      ? []
      : [`The page runs this on ${movedFrom}, where it wouldn't work, so the test ran it on ${host}.`]),
    ...addresses.map(({ from, to }) => `${from} doesn't match the page's hosts, so the test used ${to}.`),
    ...(joinedHosts.length > 0
      ? [`No command has joined ${joinedHosts.join(', ')} to the swarm, so the test did.`]
      : []),
  ];
}
