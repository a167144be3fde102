import { expect } from '@playwright/test';
import { test as base } from '../fixtures.ts';
import { EmbeddedLab, openHost } from '../embed-host.ts';

/* What pages and frameworks do with the element. */

const test = base.extend<{ show: (html: string) => Promise<void> }>({
  show: async ({ page, baseURL }, use) => {
    const open: { close: () => void }[] = [];
    await use(async (html) => {
      const site = await openHost(`<script src="${baseURL}/embed/v1/embed.js"></script>${html}`);
      open.push(site);
      await page.goto(site.address);
    });
    for (const site of open) site.close();
  },
});

test('properties mean the same as attributes, and run is also a method', async ({ page, show }) => {
  await show('<main></main>');
  // As React 19 and Vue do: a property where there is one.
  await page.evaluate(() => {
    const lab = document.createElement('swarm-lab');
    const props = { hosts: 2, files: { '/root/note': 'kept\n' }, run: 'cat note' };
    for (const [name, value] of Object.entries(props))
      if (name in lab) Reflect.set(lab, name, value);
      else lab.setAttribute(name, value as string);
    document.querySelector('main')!.append(lab);
  });
  const [lab] = await EmbeddedLab.all(page);
  await expect(lab!.frame.locator('#poster .host_host')).toHaveCount(2);
  await page.evaluate(`document.querySelector('swarm-lab').run('echo $((6*7))')`);
  await lab!.expectRow(/^kept$/);
  await lab!.expectRow(/^42$/);
  const ask = (request: object): Promise<unknown> =>
    page.evaluate(`document.querySelector('swarm-lab').request(${JSON.stringify(request)})`);
  await ask({ type: 'write', path: '/root/other', content: '안녕' });
  expect(await ask({ type: 'read', path: '/root/other' })).toBe('안녕');
  expect(await ask({ type: 'exec', line: 'cat other; false' })).toEqual({ stdout: '안녕', stderr: '', exitCode: 1 });
});

test('a lab that is removed and made again, twice, is one lab', async ({ page, show }) => {
  await show('<main><swarm-lab lesson="nodes"></swarm-lab></main>');
  await EmbeddedLab.all(page);
  const answer = await page.evaluate(async () => {
    const main = document.querySelector('main')!;
    const lab = main.firstElementChild as HTMLElement & { goto: (step: string) => Promise<void> };
    const asked = lab.goto('drain').catch((error: unknown) => (error as Error).message);
    for (let i = 0; i < 2; i++) {
      lab.remove();
      main.append(lab);
    }
    return asked;
  });
  expect(answer).toBe('the lab was removed from the page');
  const [lab] = await EmbeddedLab.all(page);
  await lab!.start();
});

for (const [what, html, message] of [
  ['lesson', '<swarm-lab lesson="roling-update"></swarm-lab>', 'Did you mean “rolling-updates”?'],
  ['file', '<main lang="ko"><swarm-lab src="none.json"></swarm-lab></main>', '읽을 수 없어요'],
] as const)
  test(`a wrong ${what} is named in the lab's place`, async ({ page, show }) => {
    await show(html);
    await expect(page.frameLocator('iframe').locator('#poster')).toContainText(message);
  });

test('a lab fits a column of 320 pixels, and prints commands', async ({ page, show }) => {
  await show('<div style="width: 320px"><swarm-lab lesson="nodes"></swarm-lab></div>');
  const [lab] = await EmbeddedLab.all(page);
  await lab!.frame.locator('#run').waitFor();
  expect(await page.locator('iframe').boundingBox()).toMatchObject({ width: 320, height: 560 });
  expect(await lab!.frame.evaluate(() => document.documentElement.scrollWidth - innerWidth)).toBe(0);
  await page.emulateMedia({ media: 'print' });
  await expect(lab!.frame.locator('.frame_paper').first()).toBeVisible();
  await expect(lab!.frame.locator('#run')).toBeHidden();
});
