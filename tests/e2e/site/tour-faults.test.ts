// oxlint-disable-next-line no-restricted-imports -- One of these pages throws on purpose, which the usual `test` forbids.
import { expect, test } from '@playwright/test';
import { visibleFaults, watchErrors } from '../../tour/faults.ts';

/* The checks of `npm run tour`, on pages that are broken on purpose. */

test('the tour notices uncaught and logged errors', async ({ page }) => {
  const errors = watchErrors(page);
  await page.setContent(`<script>console.error('logged'); throw new Error('thrown')</script>`);
  await expect.poll(() => errors).toEqual([expect.stringContaining('logged'), 'page error: thrown']);
});

test('the tour notices a page that scrolls sideways, but not a block of code that does', async ({ page }) => {
  const code = `<pre style="overflow: auto">${'long '.repeat(999)}</pre>`;
  await page.setContent(code);
  expect(await visibleFaults(page)).toEqual([]);
  await page.setContent(`${code}<p style="width: 2000px">Too wide</p>`);
  expect(await visibleFaults(page)).toEqual([expect.stringMatching(/scrolls sideways by \d+ px, near <p> "Too wide"/)]);
});

test('the tour notices broken text, in frames too, but not code or hidden text', async ({ page }) => {
  await page.setContent(`
    <p>Hello undefined</p><p>NaN분</p><p>Open <code>{host}</code></p><p>{n|task|tasks}</p>
    <iframe srcdoc="[object Object]"></iframe>
    <p>{{.Name}} {{end}} \${TAG} %{http_code} {}</p><pre>awk '{print}'</pre><p hidden>undefined</p>`);
  expect(await visibleFaults(page)).toEqual([
    'shows undefined in "Hello undefined"',
    'shows NaN in "NaN분"',
    'shows {host} in "{host}"',
    'shows {n|task|tasks} in "{n|task|tasks}"',
    'in a frame: shows [object Object] in "[object Object]"',
  ]);
});
