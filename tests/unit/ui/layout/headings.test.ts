import { expect, test } from 'vitest';
import { headingsOf } from '../../../../src/ui/layout/headings.ts';

test('the contents of a page are its headings of the second rank that can be linked', () => {
  const html = `<h1 id="_top">Page</h1><h2 id="an-hour">An hour</h2><p>text</p><h3 id="small">Small</h3>
    <details><summary><h2 class="mono" id="docker-node"><code>docker <span class="w">node</span></code></h2></summary></details>
    <h2>Not linked</h2><h2 data-id="x" id="q">Questions &amp; answers</h2>`;
  expect(headingsOf(html)).toEqual([
    { id: 'an-hour', text: 'An hour' },
    { id: 'docker-node', text: 'docker node' },
    { id: 'q', text: 'Questions &amp; answers' },
  ]);
});
