import { h } from 'preact';
import { render } from 'preact-render-to-string';
import { expect, test } from 'vitest';
import { linkInFrame } from '../../../../src/embed/frame/text-links.ts';
import { readExercise, type Exercise } from '../../../../src/lessons/formats/exercise/index.ts';
import type { DocumentNode } from '../../../../src/lessons/model/document.ts';
import { Prose } from '../../../../src/ui/lesson/text/Prose.tsx';
import { passagesOf, referencesOf } from '../../../../src/ui/lesson/text/references.ts';
import type { TextScope } from '../../../../src/ui/lesson/text/scope.ts';
import { termNamed } from '../../../../src/ui/words/glossary.ts';

const html = (node: DocumentNode, scope: Partial<TextScope> = {}): string =>
  render(h(Prose, { nodes: [node], scope: { locale: 'en', host: 'a', ...scope } }));

test('a text brings its outputs, its terms and the commands that are meant to fail', async () => {
  const lines = [{ marked: false, parts: [{ text: 'Ready', dim: false }] }];
  const site = { output: () => Promise.resolve(lines) };
  const course = { meansToFail: (_: unknown, __: unknown, line: string) => line === 'false' };
  const body = ['true', 'false'].map((line): DocumentNode => ({ type: 'command', line }));
  const note: DocumentNode = { type: 'note', kind: 'note', children: [{ type: 'output', of: 'nodes', file: 'x' }] };
  const passages = passagesOf({
    introduction: [{ type: 'term', id: 'swarm', children: [] }],
    steps: [{ id: 'join', body, afterwards: [note] }],
    recap: [{ type: 'term', id: 'node', children: [] }],
  });
  const found = await referencesOf({ site, course }, (readExercise('{}') as Exercise).lesson, passages);
  expect(found.outputs).toEqual({ 'join/nodes': lines });
  expect(found.terms).toEqual({ swarm: termNamed('swarm').means, node: termNamed('node').means });
  expect(found.failing).toEqual(['join/false']);
});

test("an author's text can't pass for the mark of an island", () => {
  const mark = '<live-part>0</live-part>';
  for (const node of [mark, { type: 'command', line: mark }, { type: 'listing', text: mark, file: mark }] as const)
    expect(html(node, { live: () => null })).not.toMatch(/<\/?live-part/);
});

test('a link to the lab is only text on a page without one', () => {
  const visit: DocumentNode = { type: 'element', tag: 'button', attributes: { 'data-visit': 'a' }, children: ['Go'] };
  expect(html(visit)).toBe('Go');
  expect(html(visit, { live: () => null })).toBe('<button data-visit="a">Go</button>');
});

test('in a frame, a link to another lesson opens a new tab, or is only text without a site', () => {
  const node: DocumentNode = { type: 'element', tag: 'a', attributes: { href: '../b/' }, children: ['B'] };
  const from = (page?: string): string => html(node, { link: (href) => linkInFrame(href, page) });
  expect(from('https://x.example/en/a/')).toContain('href="https://x.example/en/b/" target="_blank"');
  expect(from()).toBe('B');
});
