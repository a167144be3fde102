import { expect } from '@playwright/test';
import { common as en } from '../../../src/ui/words/en/index.ts';
import { fill } from '../../../src/ui/words/index.ts';
import { offlineWords } from '../../../src/ui/words/sections/offline.ts';
import { EmbeddedLab } from '../embed-host.ts';
import { labTime } from '../fixtures.ts';
import { HostTerminal } from '../host-terminal.ts';
import { deploymentTest as test, expectCopy, expectRelease, folder } from './offline-fixtures.ts';

/* A host replaces all files while a tab without a complete offline copy is open. */

test.describe.configure({ mode: 'default' });

const isLaterCode = (path: string): boolean => /\/(?:commands|programs|images)-[^/]*\.js/.test(path);
const unplaceable = 'docker service create -d --name db --constraint node.labels.disk==ssd nginx';

test('a tab that misses a pane keeps its lab, progress, edits and half-typed line', async ({ page, server, next }) => {
  await page.goto(`${server.origin}${folder}en/first-swarm/`);
  const manager = new HostTerminal(page, 'swarm-manager');
  const solved = page.locator('.lesson-text_step[data-solved]');
  await manager.enter();
  await manager.run('docker run -d --name web -p 8080:80 nginx; echo kept > note');
  await expect(solved).toHaveCount(1, labTime);
  await manager.run('vi draft.txt');
  await page.getByRole('textbox', { name: fill(en.editorOf, { path: '/root/draft.txt', host: manager.host }) }).focus();
  await page.keyboard.insertText('unsaved');
  await manager.enter();
  await manager.type('cat no');

  server.sites.set(folder, next);
  await page.getByRole('tab', { name: en.browser, exact: true }).click();
  await expectRelease(page, 'next');
  await expect(page.getByRole('tab', { name: en.browser, exact: true })).toHaveAttribute('aria-selected', 'true');
  await expect(solved).toHaveCount(1);
  await expect.poll(() => manager.lastRow(), labTime).toBe(`${manager.prompt} cat no`);
  await manager.screen.click();
  await manager.type('te\n');
  await expect.poll(() => manager.rows(), labTime).toContain('kept');
  await page.getByRole('tab', { name: en.editor }).click();
  await expect(page.locator('.monaco-editor .view-lines').first()).toHaveText('unsaved');
  await expect(page.locator('.browser_editor')).toContainText(en.notSaved);
});

test('a search that causes a reload returns with its query, the editor and the place in the text', async ({
  page,
  server,
  next,
}) => {
  // In a taller window, the text would have no need to scroll.
  await page.setViewportSize({ width: 1280, height: 600 });
  await page.goto(`${server.origin}${folder}en/service-modes/`);
  const manager = new HostTerminal(page, 'swarm-manager');
  await manager.enter();
  // After a deployment, lessons bring the cluster back in front of the editor.
  await manager.run("echo 'services: {web: {image: nginx}}' > s.yml; docker stack deploy -d -c s.yml s");
  await manager.run('vi s.yml');
  await expect(page.locator('.monaco-editor .view-lines').first()).toContainText('nginx');
  const text = page.locator('#text');
  await text.evaluate((column) => (column.scrollTop = 20));

  server.sites.set(folder, next);
  await page.locator('[data-opens="search"]').click();
  await page.keyboard.insertText('rolling update');
  await expectRelease(page, 'next');
  await expect(page.getByText(offlineWords.en.updated)).toBeVisible();
  await expect(page.getByRole('searchbox')).toHaveValue('rolling update');
  await expect(page.locator('#search a').first()).toBeVisible();
  await expect.poll(() => manager.lastRow(), labTime).toBe(manager.prompt);
  await expect(page.locator('.monaco-editor').first()).toBeVisible();
  await expect(text).toHaveJSProperty('scrollTop', 20);
});

test('a command waits out an outage, and runs in the release that follows it', async ({ page, server, next }) => {
  server.drops = isLaterCode;
  await page.goto(`${server.origin}${folder}en/first-swarm/`);
  const manager = new HostTerminal(page, 'swarm-manager');
  await manager.enter();
  await manager.start('hostname');
  await expect(page.getByText(en.downloadFailing)).toBeVisible();
  await manager.type('echo half');

  server.sites.set(folder, next);
  await expectRelease(page, 'next');
  await expect.poll(() => manager.lastRow(), labTime).toBe(`${manager.prompt} echo half`);
  expect(await manager.text()).toMatch(/swarm-manager$/m);
});

test('a tab whose lab cannot be stored asks before it reloads', async ({ page, server, next }) => {
  await page.addInitScript(() => {
    IDBObjectStore.prototype.put = () => {
      throw new DOMException('', 'QuotaExceededError');
    };
  });
  await page.goto(`${server.origin}${folder}en/service-modes/`);
  const manager = new HostTerminal(page, 'swarm-manager');
  await manager.enter();
  await manager.run('echo kept');
  server.sites.set(folder, next);
  await manager.type('vi note\n');
  await expect(page.getByText(offlineWords.en.replaced)).toBeVisible();
  await page.locator('.offline_new-release').getByRole('button', { name: offlineWords.en.reload }).click();
  await expectRelease(page, 'next');
});

test('a page without a lab gets its search from the next release', async ({ page, server, next }) => {
  await page.goto(`${server.origin}${folder}en/glossary/`);
  await expectCopy(page, 'unavailable');
  server.sites.set(folder, next);
  await page.locator('[data-opens="search"]').click();
  await expectRelease(page, 'next');
});

test('an embedded lab continues without a reload, since it stores nothing', async ({ page, server, next }) => {
  server.drops = (path) => path.includes('/_astro/why-');
  await page.goto(`${server.origin}${folder}embed/v1/en/service-modes/`);
  const lab = new EmbeddedLab(page, page.mainFrame());
  await lab.start();
  await lab.type(unplaceable);
  const why = page.getByRole('button', { name: 'Why? Explain task db.1', exact: true });
  await expect(why).toBeVisible(labTime);
  await page.keyboard.type('docker service');

  server.sites.set(folder, next);
  await why.click();
  await expect(page.getByRole('group', { name: /db\.1.*disk/ })).toBeVisible(labTime);
  await page.keyboard.press('Escape');
  await lab.type(' ls --format {{.Name}}');
  await lab.expectRow(/^db$/);
});

test.describe('with an incomplete offline copy', () => {
  test.use({ serviceWorkers: 'allow' });

  for (const dialog of ['menu', 'search'])
    test(`a page recovers when the service worker refuses a newer ${dialog}`, async ({ page, server, next }) => {
      // Scripts are stored first, so the dialog's script is there, but not its content.
      server.drops = (path) => /(?<!glossary)\/$|\/search\//.test(path);
      await page.goto(`${server.origin}${folder}en/glossary/`);
      await expectCopy(page, 'interrupted');
      // Otherwise the browser might find the new release by itself.
      server.drops = (path) => path.endsWith('/service-worker.js');
      server.sites.set(folder, next);
      await page.locator(`[data-opens="${dialog}"]:visible`).first().click();
      await expectRelease(page, 'next');
    });
});
