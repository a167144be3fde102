import { expect } from '@playwright/test';
import { causeTitles } from '../../../src/features/on-call/model/causes-met.ts';
import { dailyIncident } from '../../../src/features/on-call/model/daily.ts';
import { formatIncidentId } from '../../../src/features/on-call/model/id.ts';
import { violations } from '../../support/axe.ts';
import { test } from '../fixtures.ts';

const today = Date.parse('2027-01-13') / 86_400_000;

// It's still January 12 in UTC.
test.use({ timezoneId: 'Asia/Seoul' });
const now = new Date('2027-01-13T08:00+09:00');

test("the start screen offers today's incident with the streak, one by its number, and a new one", async ({ page }) => {
  const result = { attempt: 1, began: today - 2, ended: today - 2, at: 0, resolved: true, took: 395e6, hints: 1 };
  await page.addInitScript(
    ([key, value]) => localStorage.setItem(key!, value!),
    [`swarmbox:on-call:${formatIncidentId(dailyIncident(today - 2))}:${result.took}`, JSON.stringify(result)],
  );
  await page.clock.setFixedTime(now);
  await page.goto('/en/on-call/');
  const daily = page.getByRole('region', { name: "Today's incident" });
  await expect(daily.getByRole('link')).toHaveAttribute('href', `#incident=${formatIncidentId(dailyIncident(today))}`);
  await expect(daily).toContainText("1-day streak Yesterday didn't count");
  const recent = page.getByRole('region', { name: 'Recent results' });
  await expect(recent).toContainText('Resolved in 6:35');
  const titles = causeTitles(dailyIncident(today - 2));
  await expect(recent).toContainText(`You've seen ${titles.length} of the 55 causes.`);
  await expect(recent).toContainText(titles[0]!.en.replaceAll('`', ''));

  await page.getByLabel('Number', { exact: true }).fill('twelve');
  await page.keyboard.press('Enter');
  await expect(page.getByText('Enter a number from 1 to 999999')).toBeVisible();
  expect(await violations(page)).toEqual([]);

  const another = page.getByRole('region', { name: 'A new incident' });
  await expect(another).toContainText("You haven't finished a lesson yet");
  await another.getByRole('button', { name: 'Easy' }).click();
  await expect(page).toHaveURL(/#incident=2-easy-\d+$/);
  await page.getByRole('button', { name: 'Show hint 1' }).click();
  await expect(page.locator('[data-hint]')).toBeVisible();
  const { hash } = new URL(page.url());
  await page.goBack();
  await expect(page.getByRole('region', { name: 'Unfinished' }).getByRole('link')).toHaveAttribute('href', hash);
});
