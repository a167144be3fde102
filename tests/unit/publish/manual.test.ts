import { expect, test } from 'vitest';
import { renderPage, type Targets } from '../../../src/publish/manual/render-page.ts';

const targets: Targets = {
  folder: 'docs/reference',
  address: (file) => (file === 'docs/reference/checks.md' ? '/en/docs/checks/' : undefined),
  picture: (file) => Promise.resolve({ src: `/en/${file}`, width: 20, height: 10 }),
};
const render = async (text: string): Promise<string> => (await renderPage(`# Title\n\n${text}`, targets)).html;

test('a page takes its title from the first heading, and its description from the first sentence', async () => {
  const page = await renderPage('<!-- generated -->\r\n\r\n# A & B\r\n\r\nRun `a.sh` first. Then rest.\r\n', targets);
  expect(page).toMatchObject({ title: 'A & B', description: 'Run a.sh first.' });
  expect(page.html).not.toMatch(/<h1|generated/);
});

test("headings get GitHub's anchors, and each begins a topic", async () => {
  const html = await render('## `lab.yaml` & co\n\n### 4. Steps\n\n## Title');
  const ids = [...html.matchAll(/<section class="manual_topic" data-topic><h\d id="(.*?)"/g)].map(([, id]) => id);
  expect(ids).toEqual(['labyaml--co', '4-steps', 'title-1']);
});

test.each([
  ['[a](checks.md#values)', '<a href="/en/docs/checks/#values">a</a>'],
  ['[a](#values)', '<a href="#values">a</a>'],
  ['[a](https://example.com/b.md)', '<a href="https://example.com/b.md">a</a>'],
  ['[a](../../NOTICE)', 'a (<code class="w">NOTICE</code> in the package)'],
  ['[a](../../examples/)', 'a (<code class="w">examples/</code> in the package)'],
  ['![A "map"](../images/a.webp)', 'src="/en/docs/images/a.webp" alt="A &quot;map&quot;" width="20" height="10"'],
  [`| A | B | C |\n|-|-|-|\n| a | b | ${'long '.repeat(20)} |`, '<td data-label="B">b</td>'],
  ['Press <kbd>Esc</kbd>.', '<kbd>Esc</kbd>'],
  ['```html\n<script>\n  a\n</script>\n```', '&#x3C;script>\n  a\n&#x3C;/script>'],
])('renders %j', async (markdown, html) => {
  expect(await render(markdown)).toContain(html);
});
