import { expect, it } from 'vitest';
import { readManual } from '../../src/publish/manual/read-manual.ts';
import { manualPath } from '../../src/ui/render/manual.ts';
import released from './manual-anchors.json' with { type: 'json' };

const { pages } = await readManual();

function exists(address: string): boolean {
  const [path, anchor] = address.split('#');
  const page = pages.find(({ name }) => manualPath(name) === path);
  return page !== undefined && (anchor === undefined || page.html.includes(` id="${anchor}"`));
}

it.each(Object.entries(released))('the manual still has the page %s, with each of its anchors', (name, anchors) => {
  const { moved } = pages.find((page) => page.name === name)!;
  const targetOf = (anchor: string): string =>
    moved.find((each) => each.anchor === anchor)?.href ?? `${manualPath(name)}#${anchor}`;
  expect(anchors.split(' ').filter((anchor) => !exists(targetOf(anchor)))).toEqual([]);
});

it('redirects only from sections that are gone, and only to those that exist', () => {
  const wrong = pages.flatMap(({ name, moved }) =>
    moved.filter(({ anchor, href }) => exists(`${manualPath(name)}#${anchor}`) || !exists(href)),
  );
  expect(wrong).toEqual([]);
});
