import { expect, type Locator, type Page } from '@playwright/test';
import { review } from '../../../src/features/review/words/en/review.ts';
import { violations } from '../../support/axe.ts';
import { readLesson } from '../../support/content.ts';
import { labTime, setDay, test } from '../fixtures.ts';
import { HostTerminal } from '../host-terminal.ts';

const secrets = await readLesson('secrets');
const faults = secrets.steps.at(-1)!.faults!;
const rows = (page: Page): Locator => page.locator('.practice_tasks > li');
const ability = (page: Page, line: string): Locator => page.locator('.practice_abilities > li', { hasText: line });

/** Stores some steps of a lesson as solved: by default, all. */
async function finish(page: Page, lesson: string, more: object = {}, steps?: readonly string[]): Promise<void> {
  const ids = steps ?? (await readLesson(lesson)).steps.map(({ id }) => id);
  const solved = Object.fromEntries(ids.map((id) => [id, 'solved']));
  const progress = JSON.stringify({ version: 1, lesson, steps: solved, hints: {}, predictions: {}, ...more });
  await page.goto('/en/glossary/');
  await page.evaluate(([key, value]) => localStorage.setItem(key, value), [
    `swarmbox:progress:${lesson}`,
    progress,
  ] as const);
}

async function faultOn(page: Page): Promise<string | undefined> {
  await page.waitForFunction(() => document.labPage?.lesson?.resultsOf('payments'), undefined, labTime);
  return page.evaluate(() => document.labPage!.lesson!.lesson.steps[0]!.fault);
}

test('a last step returns with another fault each day, and names its lesson once it is solved', async ({ page }) => {
  await setDay(page, '2027-01-13');
  await finish(page, 'secrets', { faults: { payments: faults[0]!.fault }, hints: { payments: 1 } });
  await page.goto('/en/review/');
  await expect(ability(page, 'Rotate a secret')).toContainText(review.withHelp);
  await expect(rows(page).first()).toContainText('Payments fail');
  await expect(rows(page).first()).not.toContainText(/Secrets|Lesson/);
  await rows(page).first().getByRole('link').click();
  expect(await faultOn(page)).toBe(faults[1]!.fault);
  await expect(page).toHaveTitle('Practice | Swarmbox');
  await expect(page.locator('main')).not.toContainText(/Secrets|Lesson \d/, { useInnerText: true });
  await page.reload();
  expect(await faultOn(page)).toBe(faults[1]!.fault);

  await setDay(page, '2027-01-14');
  await page.reload();
  expect(await faultOn(page)).toBe(faults[2]!.fault);
  const manager = new HostTerminal(page, 'swarm-manager');
  await manager.enter();
  for (const line of faults[2]!.solution) await manager.run(line as string);
  await expect(page.locator('.lesson-text_ending')).toContainText(/from memory.*Secrets/s, labTime);
  await page.goto('/en/review/');
  await expect(ability(page, 'Rotate a secret')).toContainText(review.alone);
});

test('whoever finished the former last step practices the new one, without being told that they can do it', async ({
  page,
}) => {
  await finish(page, 'secrets', {}, secrets.revisions![0]);
  await page.goto('/en/review/');
  await expect(rows(page).first()).toContainText('Payments fail');
  await ability(page, 'Rotate a secret')
    .getByRole('link', { name: /^Lesson \d+$/ })
    .click();
  await expect(page).toHaveURL('/en/secrets/');
});

test('a missed question returns on later days in a new setting, until it is answered right', async ({ page }) => {
  const row = rows(page).filter({ hasText: 'A mail server rejects a token' });
  const answer = async (option: string): Promise<void> => {
    await row.getByRole('button', { name: review.start }).press('Enter');
    await row.getByText(option).click();
    await row.getByRole('button', { name: review.check }).press('Enter');
  };
  const openOn = async (day: string): Promise<void> => {
    await setDay(page, day);
    await page.goto('/en/review/');
    await expect(page.getByRole('heading', { name: review.canDo })).toBeVisible();
  };
  await setDay(page, '2027-01-13');
  await finish(page, 'secrets', {}, ['make', 'use', 'inside']);
  await page.goto('/en/secrets/#inside');
  await page.locator('[name="explain/inside/nine-bytes"][value=encrypted]').dispatchEvent('click');
  await page.waitForFunction(
    () => localStorage.getItem('swarmbox:review:secrets/inside/nine-bytes'),
    undefined,
    labTime,
  );
  await openOn('2027-01-13');
  await expect(row).toHaveCount(0);

  await setDay(page, '2027-01-14');
  await page.goto('/en/');
  await page.getByRole('link', { name: 'You have 1 task to practice today.' }).click();
  await expect(row).not.toContainText('Lesson');
  await answer('still encrypted');
  await expect(row.locator(':focus')).toContainText(review.answeredWrong);
  await expect(row.getByRole('link', { name: review.reread })).toHaveAttribute('href', /secrets\/$/);
  for (const colorScheme of ['light', 'dark']) {
    await page.evaluate((theme) => (document.documentElement.dataset['theme'] = theme), colorScheme);
    expect(await violations(page)).toEqual([]);
  }

  await openOn('2027-01-15');
  await answer('line break');
  await expect(row).toContainText(review.answeredRight);
  await openOn('2027-01-16');
  await expect(row).toHaveCount(0);
});

test('an incident is only offered to someone who is ready for one', async ({ page }) => {
  const row = rows(page).filter({ hasText: review.paged });
  await setDay(page, '2027-01-13');
  await page.goto('/en/review/');
  await expect(page.getByText(review.nothingYet)).toBeVisible();
  await expect(row).toHaveCount(0);

  const learned = JSON.stringify({ learned: '2027-01-13', days: { '2027-01-13': { hints: 0, solved: true } } });
  for (const lesson of [
    'containers',
    'first-swarm',
    'services-and-tasks',
    'self-healing',
    'node-failure',
    'failed-updates',
  ]) {
    await finish(page, lesson);
    await page.evaluate(([key, value]) => localStorage.setItem(key, value), [
      `swarmbox:review:${lesson}`,
      learned,
    ] as const);
  }
  await page.goto('/en/review/');
  await expect(rows(page).filter({ hasText: review.challenge })).toHaveCount(1);
  await row.getByRole('link').click();
  await expect(page).toHaveURL(/\/en\/on-call\/#incident=\d+-easy-\d+$/);
});
