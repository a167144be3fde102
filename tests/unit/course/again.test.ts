import { expect, test } from 'vitest';
import { mistakesOf, readSample, text } from './sample.ts';

const again = `<Again answer="apart">

You scale \`api\` to three. Where do its tasks run?

<Option id="apart">One on each node</Option>
<Option id="together">Beside the first</Option>

<Why>The scheduler picks the node with the fewest.</Why>

</Again>`;
const inPrediction = (tag: string): string => text.replace('</Predict>', `${tag}\n\n</Predict>`);
const inExplain = (tag: string, id = 'cause', lesson = text): string =>
  lesson.replace(
    '</Step>',
    `<Explain id="${id}" answer="spread">

Why do a service's tasks run apart?

<Option id="port">They need the same port <Reply>They publish none.</Reply></Option>
<Option id="spread">Swarm spreads them <Reply>It counts them.</Reply></Option>

${tag}

</Explain>

</Step>`,
  );
const secondSetting = {
  isNew: true,
  question: 'You scale `api` to three. Where do its tasks run?',
  options: [
    { id: 'apart', text: 'One on each node' },
    { id: 'together', text: 'Beside the first' },
  ],
  answer: 'apart',
  why: 'The scheduler picks the node with the fewest.',
};

test('<Again> gives a prediction a second setting, which the lesson leaves out', async () => {
  const { document, step } = await readSample({ 'scaling/en.mdx': inPrediction(again) });
  expect(document.steps[0]!.again).toEqual([
    { id: 'where', of: 'predictions', lessonAnswer: 'spread', ...secondSetting },
  ]);
  expect(step.predictions).toEqual((await readSample()).step.predictions);
});

test('it does the same for an <Explain>', async () => {
  const { document } = await readSample({ 'scaling/en.mdx': inExplain(again) });
  expect(document.steps[0]!.again).toEqual([{ id: 'cause', of: 'explains', lessonAnswer: 'spread', ...secondSetting }]);
  expect(JSON.stringify(document.steps[0]!.body)).not.toContain('api');
});

test('an empty one repeats the question as it is', async () => {
  const { document } = await readSample({
    'scaling/en.mdx': inExplain('<Again />', 'cause', inPrediction('<Again />')),
  });
  expect(document.steps[0]!.again).toMatchObject([
    {
      isNew: false,
      question: 'Where will the "web" tasks run?',
      answer: 'spread',
      why: 'Swarm spreads them, as `docker service ps` shows.',
    },
    { isNew: false, options: [{ text: 'They need the same port' }, {}], answer: 'spread', why: 'It counts them.' },
  ]);
});

test('a question without one stays in its lesson', async () => {
  expect((await readSample()).document.steps[0]).not.toHaveProperty('again');
});

test.each([
  [inPrediction(again.replace(' answer="apart"', '')), /Name the correct option/],
  [inPrediction(again.replace('answer="apart"', 'answer="aprat"')), /Did you mean "apart"/],
  [inPrediction(again.replace(/<Why>.*/, '')), /Add a <Why> to this <Again>/],
  [inPrediction(`${again}\n\n<Again />`), /only 1 <Again>/],
  [inPrediction(again).replace('"where" answer="spread"', '"where"'), /needs a <Predict> with a fixed answer/],
  [inExplain(again, 'where', inPrediction(again)), /Another question with an <Again> has the id "where"/],
  [text.replace('</Step>', '<Again />\n\n</Step>'), /<Again> belongs inside a <Predict> or <Explain>/],
])('reports mistake %#', async (lesson, message) => {
  expect(await mistakesOf({ 'scaling/en.mdx': lesson })).toEqual([expect.stringMatching(message)]);
});

test.each([text, inPrediction('<Again />'), inPrediction(again.replace('answer="apart"', 'answer="together"'))])(
  'a translation needs the same one (%#)',
  async (korean) => {
    expect(await mistakesOf({ 'scaling/en.mdx': inPrediction(again), 'scaling/ko.mdx': korean })).toEqual([
      expect.stringMatching(/ko\.mdx:\d+: Give the question "where" the same <Again>.* as in en\.mdx/),
    ]);
  },
);
