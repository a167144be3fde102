import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { highlight } from '../../../src/course/text/highlight.ts';
import { parseText } from '../../../src/lessons/formats/exercise/markup.ts';
import { replaceInNodes } from '../../../src/lessons/model/replacements.ts';
import { mistakesOf, readSample, text } from './sample.ts';

const block = (options: string): string => `\`\`\`yaml ${options}\nweb:\n  deploy:\n    replicas: 3\n\`\`\``;
const inStep = (more: string) => ({ 'scaling/en.mdx': text.replace('</Step>', `${more}\n\n</Step>`) });

test.each([
  ['yaml', 'a: &b\n  - "c#d:e" # f', ['key a', 'keyword &b', 'string "c#d:e"', 'comment # f']],
  ['yml', 'a: |\n  b: c\n  # d\ne: 1', ['key a', 'string   b: c', 'string   # d', 'key e', 'string 1']],
  ['json', '{ "a": "b" }', ['key "a"', 'string "b"']],
  ['sh', "until ssh $1 'a # b' done # c", ['keyword until', 'key $1', "string 'a # b'", 'comment # c']],
  ['Dockerfile', 'FROM nginx\n# a', ['keyword FROM', 'comment # a']],
])('highlights %s', (language, code, expected) => {
  const tokens = highlight(code, language)!.flat();
  expect(tokens.flatMap(([word, kind]) => (kind ? `${kind} ${word}` : []))).toEqual(expected);
});

test('highlighting never changes the text', async () => {
  const code = fc.string({ unit: fc.constantFrom(...'a :-#|>"\'[]{},&*$\\\n\t한\x02\x1f'.split('')), size: 'medium' });
  await fc.assert(
    fc.property(code, fc.constantFrom('yaml', 'sh', 'dockerfile'), (source, language) => {
      const lines = highlight(source, language)!.map((line) => line.map(([word]) => word).join(''));
      expect(lines).toEqual(source.split('\n'));
    }),
  );
});

test('new lines are marked in the text, in a hint and in a variant', async () => {
  const { document, step } = await readSample(
    inStep(`${block('new=2-3')}\n\n<Hint>\n\n${block('new=1,3')}\n\n</Hint>`),
  );
  const listing = document.steps[0]!.body.at(-1)!;
  expect(listing).toMatchObject({ newLines: [2, 3], tokens: { length: 3 } });
  expect(parseText(step.secondHint!.en)).toMatchObject([{ newLines: [1, 3], language: 'yaml' }]);
  expect(replaceInNodes([listing], { 'replicas: 3': 'replicas: 5', 2: '4' })).toEqual([
    { type: 'listing', text: 'web:\n  deploy:\n    replicas: 5', newLines: [2, 3] },
  ]);
});

test.each(['new', 'new=0', 'new=4', 'new=3-2', 'new=a', 'new=1-99999999999'])('reports %s', async (option) => {
  expect(await mistakesOf(inStep(block(option)))).toEqual([expect.stringMatching(/:31: .*from 1 to 3/)]);
});
