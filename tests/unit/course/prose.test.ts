import { expect, test } from 'vitest';
import { readLessonFolder } from '../../../src/course/read/lesson-folder.ts';
import { MemoryFolder } from '../../../src/course/files/memory-folder.ts';
import { allNodes } from '../../../src/lessons/model/document.ts';

function nodesOf(text: string) {
  const { documents } = readLessonFolder(new MemoryFolder('notes', [['en.md', `## A\n${text}`]]), { number: 1 });
  return allNodes(documents.en.steps[0]!.body);
}

test.each(['http://swarm-manager:8080', 'https://192.168.99.102/a?b', 'http://localhost', 'http://127.0.0.1:81/'])(
  'a link to %s stays in the lab',
  (url) => {
    for (const text of [`<${url}>`, `[the shop](${url})`])
      expect(nodesOf(text)[1]).toMatchObject({ tag: 'button', attributes: { 'data-visit': url } });
  },
);

test.each(['https://docs.docker.com/', 'http://localhost.example/'])('a link to %s leaves it', (href) => {
  expect(nodesOf(`<${href}>`)[1]).toMatchObject({ tag: 'a', attributes: { href } });
});

test.each(['\n', '\n\n'])('a task list keeps its boxes, with %j between its items', (gap) => {
  expect(JSON.stringify(nodesOf(`- [ ] a${gap}- [x] b`)[0])).toMatch(/"☐ ","a".*"☑ ","b"/);
});

test('a footnote has its number in its first paragraph', () => {
  expect(nodesOf('a[^1]\n\n[^1]: Note').at(-2)).toMatchObject({ tag: 'p', children: [{ tag: 'sup' }, ' ', 'Note'] });
});

test('a still keeps its content, and is marked so that a page with a diagram can hide it', () => {
  expect(nodesOf('<Still>\n\nA picture\n\n</Still>')[0]).toMatchObject({
    attributes: { 'data-still': '' },
    children: [{ tag: 'p', children: ['A picture'] }],
  });
});
