import { expect, type Locator, type Page } from '@playwright/test';
import { violations } from '../../support/axe.ts';
import { common as en } from '../../../src/ui/words/en/index.ts';
import { common as ko } from '../../../src/ui/words/ko/index.ts';
import { challengeWords } from '../../../src/ui/words/sections/challenge.ts';
import { labTime, test } from '../fixtures.ts';
import { dockOf, forwardButton, readToEnd } from '../goal-dock.ts';
import { HostTerminal, type Language } from '../host-terminal.ts';
import { chooseSpeed } from '../lab-menus.ts';

const words = { ko, en };

async function openChallenge(page: Page, id: string, language: Language): Promise<HostTerminal> {
  await page.goto(`/${language}/challenges/${id}/`);
  return new HostTerminal(page, 'swarm-manager');
}

const goal = (page: Page): Locator => page.locator('.goal_goal');

test('a challenge from the front page to the next one, by typing', async ({ page }) => {
  await page.goto('/en/');
  await page.locator('#challenges').getByRole('link').click();
  await page.getByRole('link', { name: 'Stuck at 0/3' }).click();
  const manager = new HostTerminal(page, 'swarm-manager');
  await manager.enter();
  expect(await manager.output('docker service ls')).toContain('0/3');
  // The page gives no advice that would reveal the cause.
  expect(await manager.output('docker service ps --no-trunc api')).toContain('scheduling constraints not satisfied');
  await expect(page.locator('.notice_tip')).toHaveCount(0);
  await page.getByRole('button', { name: en.hint, exact: true }).click();
  await expect(goal(page).locator('.goal_hints')).toContainText('Troubleshooting step 3');

  await manager.run(
    'docker service update -d --constraint-rm node.rule==worker --constraint-add node.role==worker api',
  );
  await expect(dockOf(page)).toContainText(/stay that way for \d+ more second/, labTime);
  await chooseSpeed(page, 10);
  await expect(goal(page)).toHaveClass(/_met\b/, labTime);

  const report = page.locator('.lesson-text_ending');
  await expect(report).toContainText(/Time taken: \d min/);
  await report.getByText('Commands you used: 3').click();
  await expect(report).toContainText('swarm-manager$ docker service ls');
  await expect(report).toContainText('Label the workers');
  expect(await violations(page)).toEqual([]);
  await readToEnd(page);
  await expect(forwardButton(page)).toHaveAccessibleName('Next challenge');
  await forwardButton(page).click();
  await expect(page.getByRole('heading', { name: 'Half updated', level: 2 })).toBeVisible();
  await page.goto('/en/challenges/');
  expect(await violations(page)).toEqual([]);
  await expect(page.getByRole('link', { name: 'Stuck at 0/3' })).toContainText(/✓ \d min/);
});

for (const language of ['en', 'ko'] as const)
  test(`a challenge without a hardware fault still points to the cables, which are explained: ${language}`, async ({
    page,
  }) => {
    const t = words[language];
    await (await openChallenge(page, 'stuck-at-zero', language)).expectPrompt();
    await expect(page.getByText(challengeWords[language].hardware)).toBeInViewport();
    await page.getByRole('button', { name: t.moreActions.replace('{host}', 'swarm-worker1') }).click();
    const cables = page.getByRole('group', { name: t.linksTitle });
    await expect(cables).toHaveAccessibleDescription(new RegExp(t.links.unknown));
    for (const peer of ['swarm-manager', 'swarm-worker2'])
      await cables
        .getByRole('button', { name: t.plugAgainOf.replace('{host}', 'swarm-worker1').replace('{peer}', peer) })
        .click();
    await expect(cables).toHaveAccessibleDescription(t.linksAbout);
  });

test.describe('on a phone', () => {
  test.use({ viewport: { width: 360, height: 740 }, hasTouch: true, isMobile: true });

  test(
    'a loose cable is not drawn, nor called good, and is plugged in again on the map',
    { tag: '@full' },
    async ({ page }) => {
      await openChallenge(page, 'sometimes', 'ko');
      const t = words.ko;
      await expect(page.locator('.challenge-text_symptom')).toContainText('세 번에 한 번');
      await page.locator('.phone_mbar').getByRole('button', { name: t.lab }).tap();
      const worker = page.getByRole('group', { name: 'swarm-worker1', exact: true });
      await expect(worker).toContainText('Ready');
      await expect(worker.locator('.host_faulty')).toHaveCount(0);
      await worker.getByRole('button', { name: t.moreActions.replace('{host}', 'swarm-worker1') }).tap();
      const link = worker.getByRole('combobox', { name: /swarm-worker2/ });
      await expect(link).toHaveValue('unknown');
      await worker.getByRole('button', { name: /swarm-worker2.*꽂기/ }).tap();
      await expect(link).toHaveValue('good');
      await page.locator('.phone_mbar').getByRole('button', { name: t.lab }).tap();
      await expect(link).toBeHidden();
      await expect(page.locator('.phone-step_sticky-step')).toContainText(t.goalMet, labTime);
      await page.locator('.phone_mbar').getByRole('button', { name: t.text }).tap();
      await expect(page.locator('.lesson-text_ending')).toContainText(challengeWords.ko.noCommands);
      const width = await page.evaluate(() => document.documentElement.scrollWidth);
      expect(width).toBeLessThanOrEqual(360);
    },
  );
});
