import { readFile } from 'node:fs/promises';
import { AxeBuilder } from '@axe-core/playwright';
import { expect } from '@playwright/test';
import { generateIncident } from '../../../src/features/on-call/model/generate.ts';
import { setDay, test } from '../fixtures.ts';
import { HostTerminal } from '../host-terminal.ts';

test(
  'the review quotes the evidence, can be saved and shared, and leads back into the lab',
  { tag: '@full' },
  async ({ page, context }) => {
    const [fault] = generateIncident({ version: 1, difficulty: 'easy', seed: 1 }).faults;
    const { host, line } = fault.diagnosis.at(-1)!;
    const button = (name: string | RegExp) => page.getByRole('button', { name, exact: true });
    await context.grantPermissions(['clipboard-read', 'clipboard-write']);
    // The shared text has a date if the incident is that of the day.
    await setDay(page, '2027-01-13');
    await page.goto('/en/on-call/#incident=1-easy-1');
    const terminal = new HostTerminal(page, host);
    await terminal.enter();
    await terminal.run(line);
    await button('Give up and see the review').click();
    await button('Give up').click();

    const row = page.getByRole('listitem').filter({ hasText: 'First output to show the cause' });
    await expect(page.getByRole('heading', { level: 1 })).toHaveText(fault.title.en.replaceAll('`', ''));
    await expect(row).toContainText(line);
    expect(await row.locator('.incident-review_evidence').textContent()).toMatch(fault.evidence);
    await expect(page.locator(`main a[href$="/en/${fault.lesson}/"]`)).toBeVisible();
    expect((await new AxeBuilder({ page }).include('main').analyze()).violations).toEqual([]);

    await button('Copy').click();
    await expect
      .poll(() => page.evaluate(() => navigator.clipboard.readText()))
      .toMatch(/^Swarmbox On call 1 · Easy\nGave up after \d+:\d\d · no hints\n◆\nhttp.*#incident=1-easy-1$/);
    const [download] = await Promise.all([page.waitForEvent('download'), button('Save the post-mortem').click()]);
    expect(await readFile(await download.path(), 'utf8')).toContain(line);

    await button('Watch it happen').click();
    const [first] = fault.diagnosis;
    await button(`Run on ${first.host}`).click();
    await expect(page.getByRole('heading', { name: /^Command 2 of/ })).toBeVisible();
    await button('Back to the review').click();

    await button('Next incident').click();
    await expect(page).toHaveURL(/#incident=2-easy-\d+$/);
  },
);
