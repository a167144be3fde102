import { lessons as allLessons } from '../../../src/course/loaders.ts';
import { expect, type Page } from '@playwright/test';
import { common as en } from '../../../src/ui/words/en/index.ts';
import { cheatSheetWords } from '../../../src/ui/words/sections/cheat-sheet.ts';
import { homeWords } from '../../../src/ui/words/sections/home.ts';
import { progressKey } from '../../../src/client/storage/progress-store.ts';
import { readLesson } from '../../support/content.ts';
import { labTime, test } from '../fixtures.ts';
import { chooseInDock, dockOf, forwardButton, goOn } from '../goal-dock.ts';
import { HostTerminal, openLesson } from '../host-terminal.ts';

/* Tests that the site's messages are true when they appear, and appear where the learner is looking. */

/** The states of a lesson's steps, as the browser has stored them. */
const storedSteps = (page: Page, lesson: string): Promise<Record<string, string>> =>
  page.evaluate(
    (key) => (JSON.parse(localStorage.getItem(key) ?? '{}') as { steps?: Record<string, string> }).steps ?? {},
    progressKey(lesson),
  );

for (const lesson of Object.keys(allLessons))
  test(`skipping through ${lesson} solves nothing`, { tag: [`@${lesson}`, '@full'] }, async ({ page }) => {
    await page.goto(`/en/${lesson}/`);
    const steps = await page.locator('[data-step]').evaluateAll((all) => all.map((each) => each.dataset['step']!));
    for (const [i, id] of steps.entries()) {
      // A step counts as begun when the lab has reached it.
      await expect.poll(async () => (await storedSteps(page, lesson))[id], labTime).toBe('begun');
      const step = page.locator(`[data-step="${id}"]`);
      await expect(step.getByRole('region', { name: en.goal })).not.toHaveClass(/_met\b/);
      await expect(step.locator('.goal_answer, .goal_because:not(:empty)')).toHaveCount(0);
      await expect(page.getByRole('complementary', { name: cheatSheetWords.en.learnt })).toBeHidden();
      if (i < steps.length - 1) await chooseInDock(page, en.skip);
    }
    const states = Object.values(await storedSteps(page, lesson));
    expect(states).toEqual([...steps.slice(1).map(() => 'skipped'), 'begun']);
    await page.goto('/en/');
    await expect(page.locator(`[data-lesson="${progressKey(lesson)}"]`)).toContainText(`Resume 0/${steps.length}`);
  });

const windows = [
  { width: 1000, height: 600 },
  { width: 390, height: 844 },
];

for (const size of windows)
  test(
    `tips and a goal that is met are in view beside the terminal: ${size.width} × ${size.height}`,
    { tag: '@full' },
    async ({ page }) => {
      await page.setViewportSize(size);
      const manager = await openLesson(page);
      if (size.width < 900) await page.getByRole('navigation', { name: en.views }).getByText(en.lab).click();
      await manager.enter();
      const lower = page.getByRole('region', { name: en.terminal, exact: true });
      await manager.run('docker service scael myweb=4');
      await expect(lower.getByText('Did you mean')).toBeInViewport({ ratio: 1 });
      await manager.run('docker service create --name myweb --replicas 2 -p 80:80 nginx');
      const button = size.width < 900 ? page.getByRole('button', { name: en.forward.text }) : forwardButton(page);
      await expect(button).toBeInViewport({ ratio: 1 });
      await expect(lower.getByText('Did you mean')).toHaveCount(0);
      await goOn(page);
      await expect(page.locator('[data-step="scale-up"]')).toHaveAttribute('data-now');
    },
  );

test('fast-forward is offered only while waiting can meet the goal', { tag: '@full' }, async ({ page }) => {
  const manager = await openLesson(page);
  await manager.enter();
  const offer = page
    .locator('.work_upper:has(~ .work_lower > .notice_skips-wait)')
    .getByRole('button', { name: en.settle });
  // Pulling the image and the health check take a while: the cluster is busy, but the goal needs another service.
  await manager.run(`docker service create -d --name other --health-cmd 'sleep 1' --health-interval 12s nginx`);
  await manager.run('sleep 6');
  await expect(offer).toHaveCount(0);
  await manager.run(
    `docker service create -d --name myweb --replicas 2 -p 80:80 --health-cmd 'sleep 1' --health-interval 60s nginx`,
  );
  await expect(offer).toBeInViewport();
  await offer.click();
  await expect(dockOf(page)).toContainText(en.goalMet);
});

test('a question shows at once whether the answer is right, and why', async ({ page }) => {
  const asked = (await readLesson('operations')).steps[0]!.checks[0]!.question!;
  await page.goto('/en/operations/#events');
  await new HostTerminal(page, 'swarm-manager').enter();
  const goal = page.locator('[data-step="events"]').getByRole('region', { name: en.goal });
  const question = goal.locator('.goal_ask').first();
  await expect(question.locator('.goal_because')).toBeEmpty();
  const rightAt = Object.keys(asked.options).indexOf(asked.answer as string);
  const [right, wrong] = [question.locator('label').nth(rightAt), question.locator('label').nth(rightAt > 0 ? 0 : 1)];
  await wrong.click();
  await expect(wrong).toContainText(en.wrong);
  // The reason would give the answer away, so a wrong answer only says where to look.
  await expect(question.locator('.goal_because')).toHaveText(asked.hint!.en.replaceAll('`', ''));
  await expect(dockOf(page)).toContainText('Answer the 2 questions');
  await right.click();
  await expect(right).toContainText(en.right);
  await expect(question).toContainText(asked.reason.en.replaceAll('`', ''));
  await expect(question.getByText(en.wrong)).toHaveCount(0);
  await expect(dockOf(page)).toContainText('1 of 2 questions');
  await dockOf(page).getByRole('button', { name: en.toQuestion }).click();
  await expect(goal.locator('.goal_ask').last()).toBeInViewport({ ratio: 0.99 });
  // A step that begins again has no answers, and the page says so.
  await chooseInDock(page, en.resetStep);
  await expect(question.locator('.goal_because')).toBeEmpty();
  await expect(question.getByRole('radio', { checked: true })).toHaveCount(0);
});

test('mistakes in commands are explained beside the terminal, in a lesson', { tag: '@full' }, async ({ page }) => {
  const manager = await openLesson(page, 'ko');
  await manager.enter();
  const tip = page.locator('.notice_notice.notice_tip');
  await manager.run('애찯ㄱ ps');
  await expect(tip).toContainText('docker를 입력하려던 건가요?');
  await manager.run('help');
  await expect(tip).toContainText('docker --help');
  await manager.run('docker service ps nope');
  await expect(tip).toContainText('서비스가 없어요.');
  await manager.run('docker service ls');
  await expect(tip).toHaveCount(0);
});

test(
  'a command that waits for an image that does not exist is to be interrupted, on the front page too',
  { tag: '@full' },
  async ({ page }) => {
    await page.goto('/en/');
    await page.getByRole('button', { name: homeWords.en.demo.openTerminal }).click();
    const manager = new HostTerminal(page, 'swarm-manager');
    await manager.enter();
    const tip = page.locator('.notice_notice.notice_tip');
    await manager.run('odkcer ps');
    await expect(tip).toContainText('Did you mean docker?');
    await manager.start('docker service create --name blog ngnix');
    await expect(tip).toContainText('Press Ctrl+C');
    await manager.press('Control+c');
    await manager.expectPrompt();
    await expect(tip).toContainText('The service still exists');
  },
);

test('the map shows a swarm that was made by mistake, and how to leave it', { tag: '@full' }, async ({ page }) => {
  await page.goto('/en/first-swarm/#join-one');
  await new HostTerminal(page, 'swarm-manager').enter();
  const worker = new HostTerminal(page, 'swarm-worker1');
  await worker.enter();
  await worker.run('docker swarm init --advertise-addr 192.168.99.102');
  const map = page.locator('.machines_map');
  const panel = map.getByRole('group', { name: 'swarm-worker1', exact: true });
  await expect(panel).toContainText('Leader');
  await expect(map.getByRole('group', { name: 'swarm-manager', exact: true })).toContainText('Leader');
  await worker.run('docker service create -d --name lost nginx');
  await expect(panel).toContainText('lost.1');
  await expect(map).toContainText('swarm-worker1 is in a separate swarm.');
  await worker.run((await map.locator('.map-layout_above b.mono').textContent())!);
  await expect(panel).toContainText(en.notInSwarm);
  await expect(map).not.toContainText('separate swarm');
});

test('the command in a hint runs on its host', async ({ page }) => {
  await page.goto('/en/first-swarm/#join-two');
  await new HostTerminal(page, 'swarm-manager').enter();
  const goal = page.locator('[data-step="join-two"] .goal_goal');
  const nextHint = dockOf(page).locator('.dock_hint');
  await nextHint.click();
  await nextHint.click();
  await goal.locator('.goal_hints').getByRole('button', { name: en.run, exact: true }).click();
  await expect(goal).toHaveClass(/_met\b/);
});
