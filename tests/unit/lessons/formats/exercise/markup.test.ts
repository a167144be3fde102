import { describe, expect, test } from 'vitest';
import type { DocumentNode } from '../../../../../src/lessons/model/document.ts';
import { readExercise } from '../../../../../src/lessons/formats/exercise/index.ts';
import { parseInline, parseText } from '../../../../../src/lessons/formats/exercise/markup.ts';
import { proveJson } from '../../../../../src/course/prove/prove-json.ts';
import { markdownFindings } from '../../../../../src/lessons/formats/exercise/markdown-findings.ts';

/** Elements as HTML, other nodes as JSON. */
const written = (nodes: readonly DocumentNode[]): string =>
  nodes
    .map((node) => {
      if (typeof node === 'string') return node;
      if (node.type !== 'element') return JSON.stringify(node);
      const start = [node.tag, ...Object.values(node.attributes ?? {})].join(' ');
      return `<${start}>${written(node.children)}</${node.tag}>`;
    })
    .join('');

test('texts may have code, emphasis and links', () => {
  expect(written(parseInline('Use **`docker ps`** *now*, see [the *docs*](https://docs.docker.com/a?b=1).'))).toBe(
    'Use <strong><code>docker ps</code></strong> <em>now</em>, see <a https://docs.docker.com/a?b=1>the <em>docs</em></a>.',
  );
  expect(written(parseInline('*중요*해요'))).toBe('<em>중요</em>해요');
});

test.each([
  '<b>bold</b> <script>alert(1)</script>',
  '2*3*4 and 2 * 3 * 4',
  'a_b_c',
  '[click](javascript:alert(1))',
  '[here] (https://a.example)',
  '![diagram](https://a.example/a.png)',
  '**open',
])('other text stays as it is: %s', (text) => {
  expect(parseInline(text)).toEqual([text]);
});

test('code without an end is code, and marks in code are none', () => {
  expect(written(parseInline('a `*b*'))).toBe('a <code>*b*</code>');
});

test('a text has paragraphs, headings, lists, and commands to run', () => {
  expect(written(parseText('## Why\nOne\ntwo:\n- a\n* `b`\n  more\n3. c\n\n`docker ps`\n\nUse `x`.'))).toBe(
    '<h3>Why</h3><p>One\ntwo:</p><ul><li><p>a</p></li><li><p><code>b</code>\nmore</p></li></ul>' +
      '<ol 3><li><p>c</p></li></ol>{"type":"command","line":"docker ps"}<p>Use <code>x</code>.</p>',
  );
});

test.each(['\n', '\r\n'])('a fenced block keeps its lines, blank ones too, with the line end %j', (end) => {
  const yaml = ['services:', '  web:', '', '    # a comment', '    ports:', '      - 80:80'];
  expect(parseText(['Save:', '```yaml', ...yaml, '```', 'Done'].join(end)).slice(1)).toEqual([
    { type: 'listing', text: yaml.join('\n'), language: 'yaml' },
    { type: 'element', tag: 'p', children: ['Done'] },
  ]);
});

test('a block ends at a fence as long as its own, or with the text', () => {
  expect(parseText('````\n```\n````\n~~~\na')).toEqual([
    { type: 'listing', text: '```' },
    { type: 'listing', text: 'a' },
  ]);
});

test('`run` makes a block a command', () => {
  expect(parseText('```sh run host=swarm-worker1\ndocker ps \\\n  -a\n```')).toEqual([
    { type: 'command', line: 'docker ps \\\n  -a', host: 'swarm-worker1' },
  ]);
});

test('list items hold code blocks and other lists', () => {
  expect(written(parseText('1. Save:\n\n   ```\n   a:\n     b\n   ```\n\n2. Then\n  - c'))).toBe(
    '<ol 1><li><p>Save:</p>{"type":"listing","text":"a:\\n  b"}</li><li><p>Then</p><ul><li><p>c</p></li></ul></li></ol>',
  );
  expect(written(parseText(`${'- '.repeat(1999)}a`)).match(/<ul>/g)).toHaveLength(6);
});

describe('warnings', () => {
  const warnings = (step: object): string[] => {
    const exercise = readExercise(JSON.stringify({ steps: [{ title: '1. Scale', ...step }] }));
    if ('mistakes' in exercise) throw new Error(JSON.stringify(exercise.mistakes));
    const { mistakes, warnings: found } = markdownFindings(exercise);
    expect(mistakes).toEqual([]);
    return found.map(({ place, what }) => `${place}: ${what.en}`);
  };

  test.each([
    ['| a | b |\n| --- | --- |', 'tables'],
    ['![diagram](https://a.example/a.png)', 'images'],
    ['> Careful', 'block quotes'],
    ['Title\n=====', 'horizontal rules'],
    ['One<br>two', 'HTML'],
    ['This is _important_.', 'use asterisks'],
    ['~~old~~', 'strikethrough'],
  ])('name what readers would see unformatted in %j', (text, start) => {
    expect(warnings({ text })).toEqual([expect.stringContaining(`steps[0].text: ${start}`)]);
  });

  test('cover both languages and the one-line texts', () => {
    expect(warnings({ text: { ko: '> 주의', en: 'Careful' }, goal: 'Try:\n```\nls\n```' })).toEqual([
      "steps[0].text: block quotes aren't supported",
      "steps[0].goal: code blocks, lists and headings work only in a step's text and hint",
    ]);
  });

  test('accept blocks in a hint', () => {
    expect(warnings({ hint: 'Try:\n```sh run\nls\n```' })).toEqual([]);
  });

  test('name a check by its place in the JSON, even after one with several conditions', () => {
    const checks = [
      { service: 'web', running: 2, image: 'nginx:1.27' },
      { service: 'db', id: 'db' },
    ];
    expect(warnings({ checks, words: { db: 'A _database_' }, solution: ['true'] })).toEqual([
      expect.stringContaining('steps[0].checks[1]: '),
    ]);
  });

  test('leave code and ordinary text alone', () => {
    const text = 'Run `a </b> _c_` on <node> for my_db_password, see [docs](https://a.example).\n```\n---\n> a\n```';
    expect(warnings({ text })).toEqual([]);
  });
});

test.each([
  ['text', '- See [the `next` page](../next/).', 'links need a full address'],
  ['text', '```sh run host=web1\nls\n```', 'there is no host web1'],
  ['hint', '```sh run host=web1\nls\n```', 'there is no host web1'],
])("a proof fails for a %s that wouldn't work: %j", async (field, text, start) => {
  const { mistakes, warnings } = await proveJson(JSON.stringify({ steps: [{ title: 'A', [field]: text }] }, null, 1));
  expect(mistakes).toEqual([{ line: 5, message: expect.stringContaining(`steps[0].${field}: ${start}`) }]);
  expect(warnings).toEqual([]);
});
