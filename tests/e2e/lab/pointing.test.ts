import { expect, type Locator, type Page } from '@playwright/test';
import { common as en, notices, pointing as w } from '../../../src/ui/words/en/index.ts';
import { violations } from '../../support/axe.ts';
import { labTime, test } from '../fixtures.ts';
import { HostTerminal, openLesson } from '../host-terminal.ts';
import { pressInTerminalMenu } from '../lab-menus.ts';
import { closeKeyboard, openTerminal, phone, send, tab } from '../phone/phone.ts';

const create = 'docker service create -d --name myweb --replicas 2 nginx';
const list = "docker service ps --format 'table {{.Name}}\\t{{.Node}}\\t{{.DesiredState}}' myweb";

const rowsWith = (page: Page, text: RegExp): Locator =>
  page.locator('.terminal_screen:not([hidden]) .xterm-rows > div').filter({ hasText: text });
const task = (page: Page, name: string): Locator =>
  page.locator(`#map .workload-marks_cell:has([aria-label^="${name} "])`);
const highlighted = (page: Page): Promise<string[]> =>
  page.evaluate(() => [...(CSS.highlights.get('pointed') ?? [])].map(String));

/** xterm's rows take no pointer events themselves. */
async function startOf(row: Locator): Promise<[x: number, y: number]> {
  await expect(row).toBeVisible();
  const { x, y, height } = (await row.boundingBox())!;
  return [x + 24, y + height / 2];
}

test('the terminal, the text and the picture point at each other, and a task offers its commands', async ({ page }) => {
  await page.setViewportSize({ width: 1440, height: 900 });
  const manager = await openLesson(page);
  await manager.enter();
  await manager.run(create);
  await expect(task(page, 'myweb.2')).toHaveAccessibleName(/Running/, labTime);
  await manager.run(list);
  const marked = manager.screen.locator('[data-pointed]');

  await page.mouse.move(...(await startOf(rowsWith(page, /^myweb\.1/))));
  await expect(task(page, 'myweb.1')).toHaveAttribute('data-lit');
  await task(page, 'myweb.2').hover();
  await expect(marked).toHaveText(/^myweb\.2/);
  await page.mouse.move(0, 0);
  await manager.press('Alt+ArrowUp', 'Alt+ArrowUp');
  await expect(page.locator('#map .workload-marks_cell[data-lit]')).toHaveAccessibleName(/^myweb\.1 /);
  await manager.press('Escape');
  await expect(marked).toHaveCount(0);

  await page
    .locator('#replicated p code', { hasText: /^myweb$/ })
    .first()
    .hover();
  await expect(page.locator('#map .workload-marks_cell[data-lit]')).toHaveCount(2);
  expect(await highlighted(page)).toContain('myweb');
  await pressInTerminalMenu(page, en.transcript);
  await page.locator('.terminal_transcript td', { hasText: 'myweb.2' }).hover();
  await expect(task(page, 'myweb.2')).toHaveAttribute('data-lit');
  expect(await highlighted(page)).toContain('myweb.2');

  const choose = async (purpose: string): Promise<void> => {
    await onWorker.click();
    await page.getByRole('button', { name: purpose }).click();
  };
  const onWorker = page.locator('#map .host_host:not([aria-label=swarm-manager]) .workload-marks_cell').first();
  const host = await onWorker.evaluate((cell) => cell.closest('.host_host')!.ariaLabel!);
  await choose(w.purposes.shell);
  await expect.poll(() => new HostTerminal(page, host).text()).toMatch(/# docker exec -it myweb\.\d\.\w+ sh\s*$/);
  await choose(w.purposes.inspect);
  await expect.poll(() => manager.lastRow()).toMatch(/# docker inspect \w{12}$/);
  await choose(w.purposes.logs);
  await expect.poll(() => manager.lastRow()).toMatch(/# docker service logs \w{12}$/);
  await manager.type(' -t');
  await choose(w.purposes.inspect);
  await expect(page.locator('.notice_notice', { hasText: notices.draftWaits })).toBeVisible();
  await expect.poll(() => manager.lastRow()).toMatch(/ logs \w{12} -t$/);
});

test('an old row keeps its task through a reload, and selecting still works', { tag: '@full' }, async ({ page }) => {
  await page.setViewportSize({ width: 1440, height: 900 });
  const manager = await openLesson(page);
  await manager.enter();
  await manager.run(create.replace(' -d', ' -q'));
  const running = "docker service ps -f desired-state=running --format '{{.Name}}' myweb";
  await manager.run(running);
  await manager.run('docker service update -q --force myweb > /dev/null');
  await manager.run(running);
  await page.reload();
  await manager.enter();
  await task(page, 'myweb.1').hover();
  const rows = rowsWith(page, /^myweb\.1/);
  await expect(rows.last()).toHaveAttribute('data-pointed');
  await expect(rows.first()).not.toHaveAttribute('data-pointed');
  // It's outlined like the task, and has neither the tint nor the bar of a row that a step marks.
  await expect(rows.last()).toHaveCSS('outline-style', 'solid');
  await expect(rows.last()).toHaveCSS('background-color', 'rgba(0, 0, 0, 0)');
  await expect(rows.last()).toHaveCSS('border-left-width', '0px');
  await page.mouse.dblclick(...(await startOf(rows.first())));
  await expect(manager.screen.locator('.xterm-selection > div').first()).toBeVisible();
  await task(page, 'myweb.1').click();
  await expect(page.getByRole('group', { name: w.commands })).toBeVisible();
  expect(await violations(page, { within: '#map' })).toEqual([]);
});

test(
  'a command that is asked for from memory is offered once it has been typed',
  { tag: '@full' },
  async ({ page }) => {
    await page.goto('/en/self-healing/#kill-one');
    const manager = new HostTerminal(page, 'swarm-manager');
    await manager.enter();
    const service = page.locator('#map [data-thing=service]').first();
    const offer = page.getByRole('button', { name: w.purposes.tasks });
    await page.getByRole('button', { name: en.diagrams.unveil }).click();
    await service.click();
    await expect(page.getByRole('button', { name: w.purposes.scale })).toBeVisible();
    await expect(offer).toBeHidden();
    await page.keyboard.press('Escape');
    await manager.run('docker service ps web');
    await service.click();
    await expect(offer).toBeVisible();
  },
);

test("a bare ID leads nowhere until the step's question is answered", async ({ page }) => {
  await page.goto('/en/stacks/#edit');
  const manager = new HostTerminal(page, 'swarm-manager');
  await manager.enter();
  await manager.run("sed -i 's/replicas: 2/replicas: 4/' shop.yml; docker stack deploy -c shop.yml shop");
  await expect(page.locator('.lesson-text_step[data-now] .goal_goal.goal_met')).toBeAttached(labTime);
  await manager.run("clear; docker service ps --format '{{.Name}}\\n{{.ID}}' shop_web | head -2");
  const marked = manager.screen.locator('[data-pointed]').filter({ hasText: /^shop_web\.1/ });
  const pointAtId = async (): Promise<void> => {
    await page.mouse.move(...(await startOf(rowsWith(page, /^shop_web\.1/))));
    await expect(marked).toHaveCount(1);
    await page.mouse.move(...(await startOf(rowsWith(page, /^[a-z\d]{12}\s*$/))));
  };
  await pointAtId();
  await expect(marked).toHaveCount(0);
  await page.locator('.lesson-text_step[data-now] .explain_explain [data-right] label').click();
  await pointAtId();
  await expect(manager.screen.locator('[data-pointed]').filter({ hasText: /^[a-z\d]{12}/ })).toHaveCount(1);
});

test.describe('on a phone', () => {
  test.use(phone);
  test(
    'a tap points without opening the keyboard, and a command goes into the field',
    { tag: '@full' },
    async ({ page }) => {
      const manager = await openTerminal(page);
      const field = page.locator('.typing_phone-input input');
      await send(page, `${create.replace(' -d', ' -q')}; ${list}`);
      await closeKeyboard(page);
      await expect(rowsWith(page, /^myweb\.2/)).toBeVisible(labTime);
      await page.touchscreen.tap(...(await startOf(rowsWith(page, /^myweb\.2/))));
      await expect(manager.screen.locator('[data-pointed]')).toHaveText(/^myweb\.2/);
      await expect(field).not.toBeFocused();
      await page.touchscreen.tap(...(await startOf(rowsWith(page, /^root/).last())));
      await expect(manager.screen.locator('[data-pointed]')).toHaveCount(0);
      await expect(field).toBeFocused();
      await closeKeyboard(page);

      await tab(page, 'lab').tap();
      await task(page, 'myweb.1').tap();
      await page.getByRole('button', { name: w.purposes.logs }).tap();
      await expect(field).toHaveValue(/^docker service logs \w{12}$/);
      await expect(field).toBeVisible();
      await expect(field).not.toBeFocused();
    },
  );
});
