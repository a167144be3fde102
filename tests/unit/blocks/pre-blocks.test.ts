import { expect, it } from 'vitest';
import { readMarkdown } from '../../../src/blocks/markdown/find-blocks.ts';

const blocksOf = (text: string) => readMarkdown(text.split('\n')).blocks;

it.each([
  ['<pre>\na\n\n    b\n</pre>', 1],
  ['<PRE>a\n\n    b</PRE>', 0],
  ['<pre><code>a\n\n    b\n</code></pre>', 0],
  ['<pre\n  class="wide">\n<code>\na\n\n    b\n</code>\n</pre>', 3],
  ['Text\n<pre>\n\na\n\n    b\n\n</pre>\nText', 3],
  ['1.  Step\n\n    <pre>\n    a\n\n        b\n    </pre>', 3],
  ['- <pre>a\n\n      b</pre>', 0],
  ['> <pre>\n> a\n>\n>     b\n> </pre>', 1],
  ['<details><summary>More</summary><pre>\na\n\n    b\n</pre></details>', 1],
  ['<div>\n\n    <pre>\n    a\n\n        b\n    </pre>\n\n</div>', 3],
  ['!!! note\n    <pre>\n    a\n\n        b\n    </pre>', 2],
])('finds the block in %j, and the next one at its line', (page, start) => {
  expect(blocksOf(`${page}\n\`\`\`\nnext\n\`\`\``)).toMatchObject([
    { text: 'a\n\n    b', start },
    { text: 'next', start: page.split('\n').length + 1 },
  ]);
});

it('reads entities and tags as a browser does, but keeps placeholders and Markdown', () => {
  const [block] = blocksOf('<pre><b>*a*</b> -&gt; &amp;lt; &#x41;&hellip;&nope; <none><br>\\_ $& b</pre>');
  expect(block!.text).toBe('*a* -> &lt; A…&nope; <none>\n\\_ $& b');
});

it('has a language, options and the text before it', () => {
  const page =
    'One:\n<!-- swarmbox fails -->\n<pre><code class="language-sh">a</code></pre>\nTwo: <pre lang="yaml" data-swarmbox="skip">b</pre>';
  expect(blocksOf(page)).toMatchObject([
    { language: 'sh', options: 'fails', lead: 'One:' },
    { language: 'yaml', options: 'skip', lead: 'Two:' },
  ]);
});

it('is no block if it is quoted, hidden, empty or never closed', () => {
  const page = 'Use `<pre>a</pre>` or <pre>.\n\n<!-- <pre>b</pre> -->\n\n<pre>\n</pre>\n\n```html\n<pre>c</pre>\n```';
  expect(blocksOf(page).map(({ text }) => text)).toEqual(['<pre>c</pre>']);
  expect(blocksOf('Use <pre>.\n\n```html\n</pre>\n```').map(({ text }) => text)).toEqual(['</pre>']);
});
