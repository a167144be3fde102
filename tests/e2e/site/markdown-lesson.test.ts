import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect } from '@playwright/test';
import { writeFiles } from '../../../src/publish/write-site.ts';
import { serveIn, type FileServer } from '../file-server.ts';
import { test } from '../fixtures.ts';
import { dockOf, goOn } from '../goal-dock.ts';
import { swarmbox } from '../starter-course.ts';

/* A folder with one page of plain Markdown, outside any course. Only its last step has a check. */

const text = `# A shop

See [the wiki](../wiki/shop.md).

## Look

<details><summary>Why?</summary>

To see the nodes.

</details>

~~~console
$ watch docker node ls
$ export NAME=shop
~~~

## Deploy

~~~yaml title="shop.yml"
services:
  web:
    image: nginx #	a tab
    ports: ['8080:80']
~~~

~~~sh
docker stack deploy -c shop.yml shop
~~~

## Scale

Open <http://swarm-worker1:8080> or [the shop](http://localhost:8080).

~~~sh
docker service scale \${NAME}_web=2
~~~
`;

let folder: string;
let server: FileServer;

test.describe('a lesson in plain Markdown', { tag: '@full' }, () => {
  test.beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), 'markdown-lesson-'));
    writeFiles(join(folder, 'Our Shop'), [
      ['en.md', text],
      ['lab.yaml', 'steps:\n  scale:\n    checks: [{ service: shop_web, running: 2 }]\n'],
    ]);
    swarmbox('build', join(folder, 'Our Shop'), '--out', join(folder, 'site'));
    writeFiles(join(folder, 'notes'), [['en.md', '## Read\n\nText.\n\n## Try\n\n~~~sh\ndocker node ls\n~~~\n']]);
    swarmbox('build', join(folder, 'notes'), '--out', join(folder, 'site/unchecked'));
    server = await serveIn('/', join(folder, 'site'));
  });

  test.afterAll(() => {
    server.close();
    rmSync(folder, { recursive: true });
  });

  test('can be followed with its buttons, and has a goal only where it has a check', async ({ page }) => {
    const [step, screen] = [page.locator('.lesson-text_step[data-now]'), page.locator('.xterm-rows').first()];
    await page.goto(`${server.address}en/our-shop/`);
    await expect(page.locator('.lesson-text_introduction a')).toHaveCount(0);
    await expect(dockOf(page)).toContainText('There’s a command to try.');
    await expect(page.getByText(/^(Goal|Goal met|Hint)$/).filter({ visible: true })).toHaveCount(0);
    await page.reload();
    await step.getByText('Why?').click();
    await expect(step.getByText('To see the nodes.')).toBeVisible();

    await step.locator('[data-run]').first().click();
    await expect(screen).toContainText('Every 2.0s');
    await step.locator('[data-run]').last().click();
    await expect(page.locator('.work_lower .notice_notice')).toContainText(/This terminal is busy.*export NAME=shop/);
    await screen.click({ force: true });
    await page.keyboard.press('Control+c');
    await expect(screen).toContainText('export NAME=shop');

    await goOn(page);
    await expect(step.locator('.command-block_of-file')).toContainText(/^File shop.yml on swarm-manager\s*services:/);
    await step.getByRole('button', { name: 'Save' }).click();
    await step.locator('[data-run]').last().click();
    await expect(screen).toContainText('Creating service shop_web');
    await goOn(page);
    await expect(dockOf(page).getByRole('button', { name: 'Hint' })).toBeVisible();
    await step.locator('[data-run]').click();
    await expect(dockOf(page)).toContainText('Lesson complete');
  });

  test('opens at a later step with the earlier commands done', async ({ page }) => {
    await page.goto(`${server.address}en/our-shop/#scale`);
    await expect(page.locator('.lesson-text_step[data-now] .goal_goal-text p')).toContainText('shop_web');
    await page.locator('.lesson-text_step[data-now] [data-run]').click();
    await expect(dockOf(page)).toContainText('Goal met');
  });

  test('stops a command with Ctrl+C outside the terminal, or with a button', async ({ page }) => {
    const [buttons, screen] = [
      page.locator('.lesson-text_step[data-now] [data-run]'),
      page.locator('.xterm-rows').first(),
    ];
    await page.goto(`${server.address}en/our-shop/`);
    await buttons.first().click();
    await expect(screen).toContainText('Every 2.0s');
    await page.locator('.lesson-text_step[data-now] h2').selectText();
    await page.keyboard.press('Control+c');
    await buttons.last().click();
    await page.getByRole('button', { name: 'Stop the current one' }).click();
    await expect(screen).toContainText('export NAME=shop');
    await page.reload();
    await buttons.first().click();
    await expect(screen).toContainText('Every 2.0s');
    await page.keyboard.press('Control+c');
    await expect(screen).not.toContainText('Every 2.0s');
  });

  test('offers a prepared cluster after skipped commands, and opens links to its hosts', async ({ page }) => {
    await page.goto(`${server.address}en/our-shop/#deploy`);
    await goOn(page);
    await expect(dockOf(page)).toContainText('Save shop.yml');
    await page.getByRole('button', { name: 'Prepare the cluster' }).click();
    await page.locator('.lesson-text_step[data-now] [data-run]').click();
    await expect(dockOf(page)).toContainText('Goal met');
    for (const [name, address] of [
      ['http://swarm-worker1:8080', /worker1:8080/],
      ['the shop', /\.101:8080/],
    ] as const) {
      await page.getByRole('button', { name, exact: true }).click();
      await expect(page.locator('.work_upper input:visible').first()).toHaveValue(address);
      await expect(page.locator('.work_upper iframe')).toBeVisible();
    }
  });

  test('is resumed at a step that was only opened, even the last', async ({ page }) => {
    const home = `${server.address}unchecked/en/`;
    await page.goto(`${home}notes/`);
    await expect(dockOf(page)).toContainText('Next');
    await page.goto(home);
    await page.getByRole('link', { name: 'Resume lesson 1, step 1' }).click();
    await goOn(page);
    await expect(dockOf(page)).toContainText('There’s a command to try.');
    await page.goto(home);
    await page.getByRole('link', { name: 'Resume lesson 1, step 2' }).click();
    await page.locator('.lesson-text_step[data-now] [data-run]').click();
    await expect.poll(() => page.evaluate(() => Object.values(localStorage).join())).toContain('"isEndUnread":false');
    await page.goto(home);
    await expect(page.locator('[data-far]')).toBeVisible();
    await expect(page.locator('[data-continue]')).not.toContainText('Resume');
  });

  test('has its text in an embed, without being asked for it', async ({ page }) => {
    await page.goto(`${server.address}embed/v1/en/our-shop/`);
    await page.getByRole('button', { name: /^Start/ }).click();
    await expect(page.locator('.lesson-text_step[data-now] [data-run]')).toHaveCount(2);
    await expect(page.locator('[data-step="scale"] [data-visit="http://localhost:8080"]')).toHaveText('the shop');
  });
});
