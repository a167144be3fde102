import { expect, type Page } from '@playwright/test';
import { common as en } from '../../../src/ui/words/en/index.ts';
import { fill } from '../../../src/ui/words/index.ts';
import { readLesson } from '../../support/content.ts';
import { labTime, test } from '../fixtures.ts';
import { HostTerminal } from '../host-terminal.ts';

const faults = (await readLesson('secrets')).steps.at(-1)!.faults!;

/** The fault in the script and that of the page's step, once the step has begun. */
async function faultsOn(page: Page): Promise<unknown> {
  await page.waitForFunction(() => document.labPage?.lesson?.resultsOf('payments'), undefined, labTime);
  return page.evaluate(() => {
    const { lab, lesson } = document.labPage!;
    const marks = lab.lines.flatMap(({ input }) =>
      input.type === 'mark' && /^fault /.test(input.name) ? input.name : [],
    );
    return [...marks, lesson!.lesson.steps.at(-1)!.fault];
  });
}

test("a teacher's fault outlasts a reload and starting over, and has its own hint and cause", async ({ page }) => {
  const { fault, solution, cause } = faults[2]!;
  const expected = [`fault payments ${fault}`, fault];
  await page.goto('/en/secrets/?fault=3#payments');
  expect(await faultsOn(page)).toEqual(expected);
  await page.goto('/en/secrets/#payments');
  expect(await faultsOn(page)).toEqual(expected);
  await page.evaluate(() => document.labPage!.lesson!.restartStep());
  expect(await faultsOn(page)).toEqual(expected);

  const step = page.locator('[data-step="payments"]');
  await page.getByRole('button', { name: en.hint, exact: true }).click();
  await page.getByRole('button', { name: en.nextHint }).click();
  await expect(step.locator('.goal_hints')).toContainText('nothing uses api_key_next');
  const manager = new HostTerminal(page, 'swarm-manager');
  await manager.enter();
  for (const line of solution) await manager.run(line as string);
  await expect(step.locator('.goal_cause')).toContainText(cause!.en, labTime);
});

for (const [n, host, trouble, repair] of [
  [3, 'swarm-worker1', en.unplugged, en.plugIn],
  [4, 'swarm-worker2', en.poweredOff, en.powerOn],
] as const)
  test(`the cluster view doesn't say "${trouble}" while that is the fault to find`, async ({ page }) => {
    await page.goto(`/en/node-failure/?fault=${n}#why-down`);
    const panel = page.getByRole('group', { name: host, exact: true });
    const button = panel.getByRole('button', { name: fill(repair, { host }) });
    await page.waitForFunction(() => document.labPage?.lesson?.resultsOf('why-down'), undefined, labTime);
    await expect(panel).toContainText('Down');
    await expect(panel).not.toContainText(trouble);
    await expect(button).toBeHidden();
    await panel.getByRole('button', { name: fill(en.moreActions, { host }) }).click();
    await button.click();
    await expect(page.locator('[data-step="why-down"] .goal_cause')).toBeVisible(labTime);
  });
