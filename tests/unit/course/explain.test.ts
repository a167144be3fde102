import { expect, test } from 'vitest';
import { replaceInNodes } from '../../../src/lessons/model/replacements.ts';
import { mistakesOf, readSample, text } from './sample.ts';

const explain = `<Explain id="apart" answer="spread">

Why are the tasks of \`web\` apart?

<Option id="port">They need the same port <Reply>They publish none.</Reply></Option>
<Option id="spread">
  Swarm spreads them
  <Reply>It counts each node's tasks.</Reply>
</Option>

</Explain>`;
const rest = 'The reason.\n\n```sh run\ndocker service ls\n```\n\nMore.';
const inStep = (more: string): string => text.replace('</Step>', `${more}\n\n</Step>`);
const lesson = inStep(`<Afterwards>\n\nThe evidence.\n\n${explain}\n\n${rest}\n\n</Afterwards>`);

test('<Explain> holds back the rest of <Afterwards>, and adds nothing to the lab', async () => {
  const { document, step } = await readSample({ 'scaling/en.mdx': lesson });
  expect(document.steps[0]!.afterwards).toMatchObject([
    { children: ['The evidence.'] },
    {
      type: 'explain',
      id: 'apart',
      question: 'Why are the tasks of `web` apart?',
      answer: 'spread',
      options: [
        { id: 'port', text: 'They need the same port', reply: 'They publish none.' },
        { id: 'spread', text: 'Swarm spreads them', reply: 'It counts each node’s tasks.' },
      ],
      children: [{ children: ['The reason.'] }, { type: 'command' }, { children: ['More.'] }],
    },
  ]);
  expect(JSON.stringify(step)).not.toContain('apart');
});

test('before the goal, it never hides a command', async () => {
  const { document } = await readSample({ 'scaling/en.mdx': inStep(`${explain}\n\n${rest}`) });
  expect(document.steps[0]!.body.slice(-3)).toMatchObject([
    { type: 'explain', children: [{ children: ['The reason.'] }] },
    { type: 'command' },
    { children: ['More.'] },
  ]);
});

test('a variant changes its words, but not its IDs', async () => {
  const { document } = await readSample({ 'scaling/en.mdx': lesson });
  expect(replaceInNodes(document.steps[0]!.afterwards, { web: 'shop', port: 'disk' })[1]).toMatchObject({
    question: 'Why are the tasks of `shop` apart?',
    options: [{ id: 'port', text: 'They need the same disk' }, {}],
  });
});

test.each([
  [' <Reply>They publish none.</Reply>', '', /:39: Add a <Reply>/],
  ['"apart" answer="spread"', '"apart" answer="spraed"', /:35: No <Option> .* Did you mean "spread"/],
  ['"apart" answer="spread"', '"apart"', /:35: <Explain> needs the attribute answer/],
  ['Why are the tasks of `web` apart?', '', /:35: Write the question/],
  ['</Explain>', '<Why>So.</Why>\n\n</Explain>', /:45: .*Write the explanation after/],
  ['</Explain>', '<Reply>So.</Reply>\n\n</Explain>', /:45: <Reply> belongs inside an <Option>/],
  ['More.', explain, /Another <Explain> already has the id "apart"/],
  [explain, `<Note>\n\n${explain}\n\n</Note>`, /<Explain> belongs directly inside/],
  ["One copy isn't enough.", explain, /:6: <Explain> belongs directly inside/],
])('reports mistake %#', async (before, after, message) => {
  expect(await mistakesOf({ 'scaling/en.mdx': lesson.replace(before, after) })).toEqual([
    expect.stringMatching(message),
  ]);
});
