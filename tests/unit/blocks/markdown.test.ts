import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { readMarkdown } from '../../../src/blocks/markdown/find-blocks.ts';

const blocksOf = (text: string) => readMarkdown(text.split('\n')).blocks;

/** Ways in which generators wrap a block. Each has `docker ps` as its only line of code. */
const wrapped = [
  '```sh\ndocker ps\n```',
  '~~~~\ndocker ps\n~~~~',
  'Text\n\n    docker ps',
  '1.  Step\n\n    ```console\n    docker ps\n    ```',
  '> Note\n> ```sh\n> docker ps\n> ```',
  '!!! note "Title"\n    ```sh\n    docker ps\n    ```',
  '=== "Linux"\n\n    ``` sh\n    docker ps\n    ```',
  '<Tabs>\n<TabItem value="a">\n```sh\ndocker ps\n```\n</TabItem>\n</Tabs>',
  '<Tabs>\n  <TabItem>\n    ```sh\n    docker ps\n    ```\n  </TabItem>\n</Tabs>',
  '<details><summary>More</summary>\n\n```sh\ndocker ps\n```\n\n</details>',
  '::::note[Outer]\n\n::: details Inner\n```sh\ndocker ps\n```\n:::\n\n::::',
  '- Item\n\n  ??? tip\n\n      ```sh\n      docker ps\n      ```',
  '{% hint style="info" %}\n```sh\ndocker ps\n```\n{% endhint %}',
  '{% raw %}\n```sh\ndocker ps\n```\n{% endraw %}',
  ':::tip\n```sh\ndocker ps\n```\n:::',
  '{% highlight bash %}\ndocker ps\n{% endhighlight %}',
  '{{< highlight sh >}}\ndocker ps\n{{< /highlight >}}',
];

it('finds each block at its line, however the blocks around it are wrapped', async () => {
  await fc.assert(
    fc.property(fc.array(fc.constantFrom(...wrapped), { maxLength: 6 }), (parts) => {
      const text = ['---\ntitle: A\n---', ...parts].join('\n\n## Next\n\n');
      const lines = text.split('\n').flatMap((line, i) => (line.includes('docker ps') ? i : []));
      expect(blocksOf(text).map(({ start, text: code }) => [start, code.trim()])).toEqual(
        lines.map((i) => [i, 'docker ps']),
      );
    }),
  );
});

it('ignores a block that is commented out, and a comment that is only quoted', () => {
  expect(blocksOf('<!--\n```sh\ndocker ps\n```\n-->')).toEqual([]);
  expect(blocksOf('<!--\n\n```sh\ndocker ps\n```\n\n-->\n\n```html\n<!-- kept -->\n```')).toMatchObject([
    { text: '<!-- kept -->', start: 9 },
  ]);
  expect(blocksOf('Write `<!-- swarmbox skip -->`.\n\n```sh\nls\n```')[0]!.options).toBe('');
});

it.each([
  'yaml title="stack.yml"',
  'yaml [stack.yml]',
  'yaml:stack.yml',
  'yaml {title=stack.yml}',
  '{ .yaml title="stack.yml" }',
])('reads the language and the title in %s', (info) => {
  expect(blocksOf(`\`\`\`${info}\na: 1\n\`\`\``)).toMatchObject([{ language: 'yaml', title: 'stack.yml' }]);
});

it('gives options to the next block, or to all in a div', () => {
  const block = '\n\n```sh\nls\n```\n\n';
  const text = `<!-- swarmbox: fails -->\n\nSee **this**:${block}${block}<div data-swarmbox="skip">${block}${block}</div>${block}`;
  expect(blocksOf(text).map(({ options }) => options)).toEqual(['fails', '', 'skip', 'skip', '']);
  expect(blocksOf(text).map(({ lead }) => lead)).toEqual(['See this:', '', '', '', '']);
});
