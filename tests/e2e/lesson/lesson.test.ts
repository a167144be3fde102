import { expect, type Locator, type Page } from '@playwright/test';
import { common as en } from '../../../src/ui/words/en/index.ts';
import { cheatSheetWords } from '../../../src/ui/words/sections/cheat-sheet.ts';
import { test } from '../fixtures.ts';
import { chooseInDock, dockOf, goOn } from '../goal-dock.ts';
import { HostTerminal, openLesson, repairFault, sharedLesson } from '../host-terminal.ts';
import { chooseSpeed, setSpeed, pressInLabMenu } from '../lab-menus.ts';

const stepOf = (page: Page, id: string): Locator => page.locator(`[data-step="${id}"]`);

function goalOf(page: Page, id: string): Locator {
  return stepOf(page, id).getByRole('region', { name: en.goal });
}

/** Waits until the goal is met, and goes to the next step. */
async function finish(page: Page, id: string): Promise<void> {
  await expect(goalOf(page, id)).toHaveClass(/_met\b/);
  await goOn(page);
  // Each step begins at normal speed.
  await setSpeed(page, 10);
}

const lesson = sharedLesson();

test('the whole lesson, done by typing', { tag: '@full' }, async ({ page }) => {
  const manager = await openLesson(page);
  await manager.enter();
  await chooseSpeed(page, 10);
  await manager.screen.click();

  await expect(goalOf(page, 'replicated')).not.toHaveClass(/_met\b/);
  await expect(dockOf(page).locator('.goal_status:visible')).toContainText('myweb');
  await manager.run('docker service create --name myweb --replicas 2 -p 80:80 nginx');
  expect(await manager.text()).toMatch(/verify: Service [0-9a-z]{25} converged/);
  expect(await manager.output('docker service ls')).toMatch(
    /^ID +NAME +MODE +REPLICAS +IMAGE +PORTS\n[0-9a-z]{12} +myweb +replicated +2\/2 +nginx:latest +\*:80->80\/tcp$/,
  );
  expect(await manager.output('docker service ps myweb --format "{{.Name}} {{.CurrentState}}"')).toMatch(
    /^myweb\.1 Running .*\nmyweb\.2 Running /,
  );
  await finish(page, 'replicated');

  expect(await manager.output('docker service scael myweb=4')).toContain(
    'docker: unknown command: docker service scael',
  );
  await manager.run('docker service scale myweb=4');
  await finish(page, 'scale-up');

  await expect(dockOf(page).locator('.goal_checks li:visible')).toHaveCount(2);
  // A low window folds the list.
  await page.setViewportSize({ width: 1280, height: 600 });
  await dockOf(page).getByRole('button', { name: en.bothChecks }).click();
  await expect(dockOf(page).locator('.goal_checks small:visible')).toHaveCount(2);
  await manager.run('docker service scale myweb=0');
  await expect(goalOf(page, 'to-zero')).not.toHaveClass(/_met\b/);
  await manager.run('docker service scale myweb=2');
  await finish(page, 'to-zero');

  await manager.run('docker service create  --name global_web --mode "global" nginx');
  expect(await manager.output('docker service create --replicas 4 --name myweb3 nginx: 1.10')).toContain(
    'is not a valid repository/tag',
  );
  await manager.run('docker service ps global_web');
  await finish(page, 'global');

  const told = await manager.output('docker swarm join-token worker');
  const join = /docker swarm join --token SWMTKN-1-[0-9a-z]{50}-[0-9a-z]{25} 192\.168\.99\.101:2377/.exec(told);
  expect(join).not.toBeNull();
  const spare = new HostTerminal(page, 'swarm-worker3');
  await spare.enter();
  expect(await spare.output(join?.[0] ?? '')).toBe('This node joined a swarm as a worker.');
  await finish(page, 'new-node');

  await manager.enter();
  expect(await manager.output('docker service update --mode global myweb')).toContain('unknown flag: --mode');
  await manager.run('docker service rm myweb && docker service create --name myweb --mode global -p 80:80 nginx');
  await finish(page, 'switch-mode');

  await expect(stepOf(page, 'three-owners').locator('[data-run]')).toHaveCount(0);
  await repairFault(page, manager);
  await expect(goalOf(page, 'three-owners')).toHaveClass(/_met\b/);
  await expect(page.getByRole('complementary', { name: cheatSheetWords.en.learnt })).toBeVisible();
});

test('the Run button of a command runs it in the terminal of its host', async () => {
  const manager = await lesson();
  const { page } = manager;
  const step = stepOf(page, 'replicated');
  await step.getByRole('button', { name: en.run }).first().click();
  await expect.poll(() => manager.text()).toContain('docker service create --name myweb --replicas 2 -p 80:80 nginx');
  await finish(page, 'replicated');
});

test('hints open one by one, and the solution solves the step', { tag: '@smoke' }, async ({ page }) => {
  const manager = await openLesson(page);
  await manager.enter();
  const goal = goalOf(page, 'replicated');
  await dockOf(page).getByRole('button', { name: en.hint, exact: true }).click();
  await expect(goal.locator('.goal_hints > li')).toHaveCount(1);
  await dockOf(page).getByRole('button', { name: en.nextHint }).click();
  await expect(goal.locator('.goal_hints > li')).toHaveCount(2);
  await expect(goal.locator('.goal_hints > li').last()).toBeInViewport({ ratio: 0.99 });
  await dockOf(page).getByRole('button', { name: en.solution }).click();
  await goal.getByRole('button', { name: en.run, exact: true }).click();
  await finish(page, 'replicated');
});

test('a step can be reset to its beginning', { tag: '@full' }, async ({ page }) => {
  const manager = await openLesson(page, 'en', '#scale-up');
  await manager.enter();
  await manager.run('docker service rm myweb');
  await chooseInDock(page, en.resetStep);
  await expect(manager.screen).not.toContainText('service rm');
  await manager.enter();
  await expect.poll(() => manager.output('docker service ls --format "{{.Name}} {{.Replicas}}"')).toBe('myweb 2/2');
});

test('the table of the cluster shows the tasks of a new service', { tag: '@full' }, async () => {
  const manager = await lesson();
  const { page } = manager;
  await manager.run('docker service create -d --name web --replicas 3 nginx');
  await pressInLabMenu(page, en.asTable);
  const table = page.getByRole('table', { name: en.tableCaption });
  for (const slot of [1, 2, 3]) await expect(table.getByText(`web.${slot}`, { exact: false }).first()).toBeVisible();
  await expect(table.getByText('Running').first()).toBeVisible();
});

test('time can be paused, resumed and sped up', async () => {
  const manager = await lesson();
  const { page } = manager;
  const resume = page.locator('.time_time').getByRole('button', { name: en.resume, exact: true });
  await page.getByRole('button', { name: en.pause, exact: true }).click();
  await expect(resume).toBeVisible();
  // While time stands still, a command can't end, and the page says so.
  await manager.start('sleep 1800; echo woke $((1 + 1))');
  await expect(page.getByRole('region', { name: en.terminal, exact: true }).getByText(en.timeStopped)).toBeVisible();
  await resume.click();
  await expect(resume).toBeHidden();
  // At normal speed, the command would outlast the test.
  await chooseSpeed(page, 1000);
  await expect.poll(() => manager.rows()).toContain('woke 2');
});
