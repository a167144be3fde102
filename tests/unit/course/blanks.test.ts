import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { loadCourse } from '../../../src/course/index.ts';
import { parseText } from '../../../src/lessons/formats/exercise/markup.ts';
import { blanksOf, filledIn } from '../../../src/lessons/model/blanks.ts';
import { nodesOf } from '../../../src/lessons/model/document.ts';
import { labFile, mistakesOf, readSample, text, writeCourse } from './sample.ts';

const fenced = (info: string, content: string): string => `\`\`\`${info}\n${content}\n\`\`\``;
const withBlock = (info: string, content: string) => ({
  'scaling/en.mdx': text.replace(/```sh run[^`]*```/, () => fenced(info, content)),
});
const blocksOf = async (info: string, content: string) =>
  nodesOf((await readSample(withBlock(info, content))).document).filter(({ type }) => /command|listing/.test(type));

test('a template gives back the texts and the choices that it was made of', async () => {
  const word = fc.stringMatching(/^[a-z0-9=,/'"$|-]{1,8}$/);
  const pair = fc.tuple(fc.stringMatching(/^[a-z |\n-]{0,8}$/), fc.uniqueArray(word, { minLength: 2, maxLength: 4 }));
  await fc.assert(
    fc.property(fc.array(pair), (pairs) => {
      const written = (values: string[]): string => values.map((each) => each.replaceAll('|', '\\|')).join('|');
      const template = pairs.map(([before, values]) => `${before}[[${written(values)}]]`).join('');
      expect(filledIn(template)).toBe(pairs.map(([before, [answer]]) => before + answer!).join(''));
      expect(blanksOf(template).map(({ choices }) => choices)).toEqual(pairs.map(([, values]) => values.toSorted()));
    }),
  );
});

test.each([
  ['[[ -f a || -f b ]] && echo [[yes|no]]', '[[ -f a || -f b ]] && echo yes'],
  ['constraints: [[[node.role == manager|node.role == worker]]]', 'constraints: [node.role == manager]'],
])('brackets of the shell and of YAML stay: %s', (template, answer) => expect(filledIn(template)).toBe(answer));

describe('in MDX', () => {
  const template = 'docker service create --name web [[--replicas|--scale]] 2 nginx';

  test('the answers make the solution', async () => {
    const { step } = await readSample(withBlock('sh run blanks', template));
    expect(step.solution).toEqual([filledIn(template)]);
  });

  test.each([
    ['over several lines', `docker node ls\n${template.replace(' [[', ' \\\n  [[')}`],
    ['after a prompt', `$ docker node ls\nID HOSTNAME\n$ ${template}`],
  ])('a command keeps its own blanks, %s', async (_, content) => {
    const commands = (await blocksOf('sh run blanks', content)).filter(({ type }) => type === 'command');
    expect(commands).toEqual([
      { type: 'command', line: 'docker node ls' },
      { type: 'command', line: filledIn(template), template },
    ]);
  });

  test('the host and a listing can be left open too', async () => {
    const run = fenced('sh run host=swarm-worker1 choose-host', 'docker ps');
    const content = 'deploy:\n  [[replicas|scale]]: 2';
    expect(await blocksOf('yaml blanks', `${content}\n\`\`\`\n\n${run.slice(0, -4)}`)).toMatchObject([
      { text: 'deploy:\n  replicas: 2', template: content },
      { line: 'docker ps', host: 'swarm-worker1', choosesHost: true },
    ]);
  });

  test('without the option, brackets are text', async () =>
    expect(await blocksOf('sh run', "grep '[[a|b]]' x")).toEqual([{ type: 'command', line: "grep '[[a|b]]' x" }]));

  test.each([
    ['docker ps', 'has no blank'],
    ['docker [[ps]]', 'Add a wrong one'],
    ['# [[a|b]]\ndocker ps', 'outside comments'],
  ])('%j is a mistake', async (content, message) =>
    expect(await mistakesOf(withBlock('sh run blanks', content))).toEqual([expect.stringContaining(message)]),
  );

  test('the former "ask" names what replaces it', async () =>
    expect(await mistakesOf({ 'scaling/en.mdx': `${text}\n<Usage command="ls" ask="List.">List</Usage>\n` })).toEqual([
      expect.stringContaining('sh run blanks'),
    ]));
});

test('plain Markdown and JSON exercises have them too', async () => {
  const template = 'docker service [[scale|update]] shop=3';
  const expected = { type: 'command', line: 'docker service scale shop=3', template };
  const markdown = labFile.replace(/```sh\n[^`]*```/, fenced('sh blanks', template));
  const files = { 'scaling/en.mdx': undefined, 'scaling/lab.yaml': undefined, 'scaling/en.md': markdown };
  const { documents } = await loadCourse(writeCourse(files));
  expect(nodesOf(documents.get('scaling')!.en)).toContainEqual(expected);
  expect(parseText(fenced('sh run blanks', template))).toEqual([expected]);
});
