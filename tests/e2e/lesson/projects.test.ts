import { readFileSync } from 'node:fs';
import { expect, type Page } from '@playwright/test';
import { strFromU8, unzipSync } from 'fflate';
import { violations } from '../../support/axe.ts';
import { EmbeddedLab, openHost } from '../embed-host.ts';
import { labTime, test, testOnDisk } from '../fixtures.ts';
import { dockOf } from '../goal-dock.ts';
import { HostTerminal } from '../host-terminal.ts';
import { haveSolved } from '../stored-progress.ts';

async function open(page: Page, project: string): Promise<HostTerminal> {
  await page.goto(`/en/${project}/`);
  const terminal = new HostTerminal(page, 'swarm-manager');
  await terminal.enter();
  return terminal;
}

const runTest = (page: Page): Promise<void> => dockOf(page).getByRole('button', { name: 'Run the test' }).click();

test('a design that fails is replayed, can be shared, and leads to the lessons', async ({ page }) => {
  await open(page, 'shop-servers');
  await page.getByRole('tab', { name: 'Browser' }).click();
  const shop = page.frameLocator('.browser_browser iframe');
  await shop.getByRole('button', { name: 'Buy Mug' }).click(labTime);
  await expect(shop.getByRole('listitem')).toHaveText('No. 1: Mug');

  await runTest(page);
  const replay = page.getByRole('dialog', { name: /Whichever server dies/ });
  await expect(replay.frameLocator('.replay_storefront iframe >> nth=0').getByText('Kettle')).toBeVisible(labTime);
  await expect(replay).not.toContainText('Failed.');
  await expect(replay.locator('.visitors_drill-strip')).toContainText(
    /loses power[1-9]\d* of \d+ customers noticed/,
    labTime,
  );
  await replay.getByRole('button', { name: 'Pause' }).click();
  await replay.getByRole('button', { name: 'Skip to the verdict' }).click();
  await expect(replay.locator('.replay_drill-verdict')).toContainText('Failed.');
  await expect(replay.getByRole('button', { name: 'See all results' })).toBeFocused();
  await replay.getByRole('slider').fill('40');
  await expect(replay.locator('.player_player-picture')).toContainText('loses power');
  await expect(replay.locator('.replay_storefront')).toContainText('taking too long');
  // A drag doesn't always end with a change event. Going back needs no replay, so it's drawn before the next frame.
  const drawn = await replay.getByRole('slider').evaluate(async (slider: HTMLInputElement) => {
    slider.value = '2';
    slider.dispatchEvent(new Event('input'));
    await new Promise(requestAnimationFrame);
    return slider.closest('.player_player')!.textContent;
  });
  expect(drawn).toMatch(/Customers are shopping.*1\.0 s/);

  await replay.getByRole('slider').fill('40');
  await replay.getByRole('button', { name: /^Why\?/ }).click();
  const why = replay.getByRole('dialog', { name: 'Why?' });
  await expect(why.locator('.why_why-chain')).toContainText('swarm-manager', labTime);
  await why
    .getByRole('button', { name: /go to event/ })
    .first()
    .click();
  await expect(replay.getByRole('slider')).toHaveValue('11');
  expect(await violations(page, { within: 'dialog[open]' })).toEqual([]);
  await page.keyboard.press('Escape');
  await expect(why).toBeHidden();
  await expect(replay.getByRole('slider')).toHaveValue('40');
  await replay.getByRole('button', { name: 'Share the replay' }).click();
  const link = page.locator('dialog.sharing_share input');
  await expect(link).toHaveValue(/\/lab\/#/);
  const address = await link.inputValue();
  await page.locator('dialog.sharing_share').getByRole('button', { name: 'Close' }).click();
  await replay.getByRole('button', { name: 'Close' }).click();
  const lesson = page
    .locator('.project_drills [data-state="failed"]')
    .last()
    .getByRole('link', { name: 'Your first swarm' });
  await expect(lesson).toHaveAttribute('href', /\/en\/first-swarm\/$/);

  // A test's message may be several sentences long, and the dock must still leave room for the text.
  await page.setViewportSize({ width: 360, height: 740 });
  const height = await dockOf(page).evaluate((dock) => {
    const status = document.createTreeWalker(dock.querySelector('small')!, NodeFilter.SHOW_TEXT).nextNode()!;
    status.textContent = 'Customers got an error page before anything broke. '.repeat(3);
    return dock.getBoundingClientRect().height;
  });
  expect(height).toBeLessThan(740 / 5);
  await page.setViewportSize({ width: 1280, height: 720 });

  await page.goto(address);
  await expect(replay.locator('q')).toContainText('Saturday');
  await expect(replay.getByRole('link', { name: 'Try this project' })).toHaveAttribute('href', /\/en\/shop-servers\/$/);
  await expect(page.locator('.player_player .visitors_drill-strip')).toContainText(
    'swarm-manager loses power',
    labTime,
  );
  await page.getByRole('dialog').getByRole('button', { name: 'Open this lab' }).click();
  await expect(page.locator('.work_lab .visitors_drill-strip')).toContainText('swarm-manager loses power', labTime);
  await page.getByRole('button', { name: 'Watch the replay' }).click();
  await expect(page.locator('.player_player .visitors_drill-strip')).toContainText('Customers are shopping', labTime);
});

test('a shared replay opens in the diagram that its sender saw', { tag: '@full' }, async ({ page }) => {
  await open(page, 'shop-production');
  await runTest(page);
  const replay = page.getByRole('dialog');
  const architecture = '.diagram_diagram[data-diagram="architecture"]';
  await expect(replay.locator(architecture)).toBeVisible(labTime);
  await replay.getByRole('button', { name: 'Share the replay' }).click();
  const link = page.locator('dialog.sharing_share input');
  await expect(link).toHaveValue(/\/lab\/#/);
  await page.goto(await link.inputValue());
  await expect(replay.locator(architecture)).toBeVisible(labTime);
  await replay.getByRole('button', { name: 'Open this lab' }).click();
  await expect(page.locator(`.work_lab ${architecture}`)).toBeVisible(labTime);
});

testOnDisk("the learner's stack file can be downloaded, and starts the next project", async ({ page }) => {
  const terminal = await open(page, 'shop-releases');
  const own = readFileSync('content/shop-releases/files/solution/stack.yml', 'utf8').replace(
    'replicas: 3',
    'replicas: 4',
  );
  await page.keyboard.insertText(`echo ${btoa(own)} | base64 -d > shop/stack.yml`);
  await terminal.press('Enter');
  await terminal.expectPrompt();
  await terminal.run('docker service rm shop; docker stack deploy -c shop/stack.yml shop');
  await runTest(page);
  await page.getByRole('button', { name: 'Skip to the verdict' }).click(labTime);
  await expect(page.getByRole('dialog')).toContainText(/Passed\.\s+Overall, 4 of 4/, labTime);
  await page.keyboard.press('Escape');
  await expect(page.locator('.finish_finish-card')).toContainText('You’ve passed project 2');
  await expect(page.locator('.project_drills')).not.toContainText('only in its copy');
  await page.getByRole('button', { name: 'Report card' }).click();
  await page.getByRole('button', { name: 'Share the report card' }).click();
  await expect(page.locator('dialog.sharing_share input')).toHaveValue(/\/lab\/#/);
  const card = await page.locator('dialog.sharing_share input').inputValue();
  await page.keyboard.press('Escape');
  await page.keyboard.press('Escape');
  const downloading = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Download your files' }).click();
  const files = unzipSync(readFileSync(await (await downloading).path()));
  expect(strFromU8(files['shop/stack.yml']!)).toBe(own);
  expect(strFromU8(files['shop/prepare-swarm.sh']!)).toContain('docker swarm init');
  expect(strFromU8(files['shop/README.txt']!)).toMatch(/“Release during opening hours”[^]*\/en\/shop-releases\/\n/);

  const next = await open(page, 'shop-orders');
  await expect(page.locator('.project_starting-files')).toContainText('your own files');
  await expect(page.locator('.project_drills summary')).toHaveText('3 earlier promises to keep');
  expect(await next.output('docker service ls')).toContain('4/4');
  await page.getByRole('button', { name: 'Use the sample solution instead' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Start over' }).click();
  await expect(page.locator('.project_starting-files')).toContainText('Use my files instead', labTime);
  await next.enter();
  expect(await next.output('docker service ls')).toContain('3/3');

  await page.goto(card);
  await expect(page.locator('.report-card_report-card')).toContainText(/Promises kept(\d) \/\s\1/);
  await expect(page.getByRole('link', { name: 'Try this project' })).toHaveAttribute('href', /shop-releases/);
  expect(await violations(page)).toEqual([]);
});

test('a pass shows the best result beside ours, and a failure is remembered after Undo', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const terminal = await open(page, 'shop-servers');
  await terminal.run('docker swarm init');
  await runTest(page);
  const server = page.locator('.project_drills .goal_checks > li').first();
  await expect(server).toHaveAttribute('data-state', 'failed', labTime);
  await page.getByRole('button', { name: /^Undo/ }).click();
  await expect(server).toContainText('In your last test: When swarm-manager went down', labTime);

  await terminal.enter();
  await terminal.run('docker swarm init; docker rm -f shop');
  await terminal.run('for n in 1 2; do ssh swarm-worker$n $(docker swarm join-token worker | grep join); done');
  await terminal.run(
    'docker service create -q --name shop --replicas 3 -p 80:80 -e DB_HOST=192.168.99.107 demo/shop:1.0',
  );
  await runTest(page);
  await expect(server).toContainText(/Your best passing run: \d+ customers noticed\. The best we know is 0\./, labTime);
  await expect(dockOf(page)).toContainText('Project passed');

  await terminal.enter();
  await terminal.run('docker service scale -d shop=0');
  await page.locator('.project_drills').getByRole('button', { name: 'Run the test' }).click();
  await expect(page.locator('.project_drills [data-state="failed"]').first()).toBeVisible(labTime);
  await expect(dockOf(page)).toContainText('Passed earlier');
});

test('a change that Swarm rolls back is explained with the line of the log that caused it', async ({ page }) => {
  const terminal = await open(page, 'shop-orders');
  await terminal.run("sed -i 's,^      DB_HOST.*,&\\n      DB_PASSWORD_FILE: /run/secrets/pgpass,' shop/stack.yml");
  await runTest(page);
  const failed = page.locator('.project_drills [data-state="failed"]');
  await expect(failed).toContainText('Swarm rolled back your change to shop_web', labTime);
  await expect(failed).toContainText('cannot read /run/secrets/pgpass', labTime);
});

test('a deployment that is refused in the test gets the tip that it would get in the terminal', async ({ page }) => {
  const terminal = await open(page, 'shop-payments');
  await terminal.run('echo Saucer,4 >> shop/products.txt');
  await runTest(page);
  await expect(page.locator('.project_drills').getByText('Give it a new name in the stack file').first()).toBeVisible(
    labTime,
  );
});

test('the bar below the text says when the results are older than the file', async ({ page }) => {
  const terminal = await open(page, 'shop-orders');
  await runTest(page);
  await expect(page.locator('.project_drills .project_obstacle')).toBeVisible(labTime);
  await terminal.enter();
  await terminal.run('vi shop/stack.yml');
  await page.locator('.monaco-editor textarea').first().focus();
  await page.keyboard.type('#');
  await expect(dockOf(page)).toContainText('Save your changes');
  await page.keyboard.press('Control+s');
  await expect(dockOf(page)).toContainText('changed a file since the test');
});

test('the replay stays closed while the learner types, and when nothing has changed', async ({ page }) => {
  const terminal = await open(page, 'shop-servers');
  const watch = page.locator('.project_drills').getByRole('button', { name: /^Watch/ });
  const summary = page.getByText(/^The test is over: /);
  // Both happen in one task, so that no result can come in between.
  await dockOf(page)
    .getByRole('button', { name: 'Run the test', disabled: false })
    .evaluate((button: HTMLElement) => {
      button.click();
      document.querySelector<HTMLElement>('.terminal_screen:not([hidden]) textarea')!.focus();
    });
  await expect(summary).toBeAttached(labTime);
  await expect(page.getByRole('dialog')).toBeHidden();
  await terminal.run('docker ps');

  await runTest(page);
  await expect(page.locator('.project_drills')).toBeFocused(labTime);
  await expect(watch).toBeVisible();
  await expect(page.getByRole('dialog')).toBeHidden();

  await terminal.enter();
  await terminal.run('docker swarm init; docker service create -d --name other nginx');
  await runTest(page);
  await expect(page.getByRole('dialog')).toBeVisible(labTime);
});

test('results are marked as old once a node has joined, also after a reload or Undo', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const terminal = await open(page, 'shop-vacation');
  const panel = page.locator('.project_drills');
  await runTest(page);
  await expect(panel).toBeFocused(labTime);
  await terminal.enter();
  await terminal.run('docker service ls');
  await expect(panel).not.toContainText('cluster has changed');
  await terminal.run('ssh swarm-manager2 $(docker swarm join-token manager | grep join)');
  await expect(panel).toContainText('cluster has changed');
  await expect(dockOf(page)).toContainText('cluster has changed');
  await page.reload();
  await expect(panel).toContainText('cluster has changed', labTime);

  // Undo goes back to the first test, which has to be carried out again.
  await terminal.enter();
  await terminal.run('ssh swarm-manager3 $(docker swarm join-token manager | grep join)');
  await runTest(page);
  await expect(panel).toBeFocused(labTime);
  await expect(panel).not.toContainText('cluster has changed');
  await page.getByRole('button', { name: /^Undo/ }).click();
  await expect(panel).toContainText('cluster has changed', labTime);
  await expect(panel.getByRole('button', { name: 'Run the test' })).toBeEnabled(labTime);
});

test('a running test can be stopped from anywhere, and a change only grays its results', async ({ page }) => {
  const terminal = await open(page, 'shop-production');
  const panel = page.locator('.project_drills').first();
  const stop = { name: /^Stop the test.*\d+\/\d+$/ };
  // The last drill never reports, however fast the machine is.
  await page.evaluate(() => {
    const { drills, lesson } = document.labPage!.lesson!;
    const last = lesson.steps[0]!.checks.findLast(({ probe }) => probe?.type === 'drill')!.probe!;
    const run = drills.run.bind(drills);
    drills.run = (drill, onDone) => void ('drill' in last && drill === last.drill ? undefined : run(drill, onDone));
  });
  await runTest(page);
  await expect(page.getByRole('dialog').getByRole('button', stop)).toBeVisible(labTime);
  await page.keyboard.press('Escape');
  await terminal.enter();
  await terminal.run('docker service scale -d shop_web=1');
  await expect(panel).toContainClass('project_stale');
  await expect(panel.locator('[data-state]:not([data-state=open])').getByRole('button').first()).toBeVisible();
  await expect(panel.getByRole('button', stop)).toBeVisible();
  await dockOf(page).getByRole('button', stop).click();
  await expect(dockOf(page).getByRole('button', { name: 'Run the test' })).toBeFocused();
  await expect(page.getByText('The test was stopped.')).toBeAttached();
});

test('passing a project moves the learner past its part on the home page', async ({ page }) => {
  await haveSolved(page, ['shop-servers']);
  await page.goto('/en/');
  await expect(page.locator('.course-path_course [aria-current]')).toHaveAttribute('data-id', 'self-healing');
  await expect(page.locator('[data-continue]')).toHaveText('Start lesson 4');
});

test('an embedded project runs its test and shows the replay', async ({ page, baseURL }) => {
  const site = await openHost(
    `<script src="${baseURL!}/embed/v1/embed.js"></script><swarm-lab lesson="shop-servers"></swarm-lab>`,
  );
  await page.goto(site.address);
  const [lab] = await EmbeddedLab.all(page);
  await lab!.start();
  await lab!.frame.locator('.dock_dock').getByRole('button', { name: 'Run the test' }).click();
  await expect(lab!.frame.locator('dialog .visitors_drill-strip')).toContainText('loses power', labTime);
  await lab!.frame.locator('dialog .why_ask-why').click();
  await expect(lab!.frame.locator('dialog .why_why-chain')).toContainText('swarm-manager', labTime);
  site.close();
});

test('on a phone, the join command that the manager has printed can be tapped on another host', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 780 });
  await page.goto('/en/shop-servers/');
  await page.locator('.phone_mbar [value=lab]').click();
  await new HostTerminal(page, 'swarm-manager').expectPrompt();
  await expect(page.locator('.diagram_diagram .host_host').first()).toContainText('shop');
  await page.locator('.typing_phone-input input').fill('docker swarm init');
  await page.keyboard.press('Enter');
  await page.getByRole('tab', { name: 'swarm-worker1' }).click();
  await page
    .locator('.phone-terminal_suggest')
    .getByRole('button', { name: /swarm join/ })
    .click();
  await expect.poll(() => new HostTerminal(page, 'swarm-worker1').text(), labTime).toContain('joined a swarm');
});

test("a solution's file opens in the editor as unsaved changes", { tag: '@full' }, async ({ page }) => {
  await open(page, 'shop-releases');
  await dockOf(page).locator('[popovertarget]').click();
  await page.getByRole('button', { name: 'Show solution' }).click();
  await page.locator('.goal_hints').getByRole('button', { name: 'Edit', exact: true }).click();
  await expect(page.locator('.monaco-editor .view-lines').first()).toContainText('services');
  await expect(page.locator('.browser_editor')).toContainText('Not saved');
  await page.locator('.browser_editor').getByRole('button', { name: /^Save/ }).click();
  await expect(page.locator('.browser_editor')).not.toContainText('Not saved');
  expect(await new HostTerminal(page, 'swarm-manager').output('grep order: shop/stack.yml')).toContain('start-first');
});
