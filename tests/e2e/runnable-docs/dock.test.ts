import { expect } from '@playwright/test';
import { test } from '../embed/host-page.ts';
import { code, docs, DocsPage } from './docs-site.ts';

test('the dock names a host that it lacks', async ({ page, host, baseURL }) => {
  await host(docs(baseURL, `<!-- swarmbox host=wroker2 -->${code('$ hostname')}`));
  const reader = new DocsPage(page);
  await reader.run(0);
  await expect(reader.dock.locator('.notice_notice')).toContainText('asks for wroker2');
});

for (const [file, command] of [
  ['a.yml', 'cat a.yml'],
  ['compose.yaml', 'docker compose config'],
])
  test(`the dock offers the skipped file that \`${command}\` misses`, async ({ page, host, baseURL }) => {
    const yaml = code('services:\n  web:\n    image: nginx');
    const blocks = [code('$ hostname'), `<p>Save this as <code>${file}</code>:</p>${yaml}`, code(`$ ${command}`)];
    await host(docs(baseURL, blocks.join('')));
    const reader = new DocsPage(page);
    await reader.run(0);
    await reader.run(2, 'Failed');
    await reader.dock.getByRole('button', { name: 'Save the file' }).click();
    await expect(reader.button(1)).toContainText('Saved on');
    await reader.run(2);
  });

test('the end of a fixed sidebar can be scrolled clear of the dock', async ({ page, host, baseURL }) => {
  const links = Array.from({ length: 40 }, (_, i) => `<p><a href="#${i}">Page ${i}</a></p>`).join('');
  const sidebar = `<nav style="position: fixed; inset: 0 0 0 auto; width: 200px; overflow: auto">${links}</nav>`;
  await host(docs(baseURL, `${sidebar}<style>main { margin-right: 220px }</style>${code('$ hostname')}`));
  await new DocsPage(page).run(0);
  await page.locator('nav').evaluate((nav) => nav.scrollTo(0, nav.scrollHeight));
  const last = (await page.getByRole('link', { name: 'Page 39' }).boundingBox())!;
  expect(last.y + last.height).toBeLessThan((await page.locator('swarm-dock section').boundingBox())!.y);
});
