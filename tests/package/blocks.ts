import { readFileSync } from 'node:fs';
import { withPublishedNames } from '../../src/cli/published-names.ts';

/** A block of code on a page of the documentation. */
export interface Block {
  readonly place: string;
  readonly language: string;
  readonly where: string;
  readonly text: string;
}

export function blocksOf(page: string): Block[] {
  const text = withPublishedNames(readFileSync(page, 'utf8'));
  // A block ends at a fence of its own length, so it can show shorter ones.
  return [...text.matchAll(/^( *)(`{3,})(\w+) ?(.*)\n([^]*?)^ *\2$/gm)].map(
    ({ index, 1: indent = '', 3: language = '', 4: where = '', 5: body = '' }) => ({
      place: `${page}:${text.slice(0, index).split('\n').length}`,
      language,
      where,
      text: body.replaceAll(new RegExp(`^${indent}`, 'gm'), ''),
    }),
  );
}
