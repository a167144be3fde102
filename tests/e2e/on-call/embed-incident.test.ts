import { expect } from '@playwright/test';
import { generateIncident } from '../../../src/features/on-call/model/generate.ts';
import { EmbeddedLab, openHost } from '../embed-host.ts';
import { test } from '../fixtures.ts';

const incident = generateIncident({ version: 1, difficulty: 'easy', seed: 7 });

test(
  'an embedded incident runs from its report to its review, and a bad ID is explained',
  { tag: '@full' },
  async ({ page, baseURL }) => {
    const scripts: string[] = [];
    page.on('request', (request) => scripts.push(new URL(request.url()).pathname));
    const host = await openHost(`<script src="${baseURL}/embed/v1/embed.js"></script>
    <swarm-lab incident="1-easy-7"></swarm-lab><swarm-lab incident="7" height="100"></swarm-lab><pre></pre>
    <script>
      for (const type of ['ready', 'complete', 'error'])
        addEventListener(type, ({ detail }) => document.querySelector('pre').append(type + JSON.stringify(detail)), true);
    </script>`);
    await page.goto(host.address);
    const labs = await EmbeddedLab.all(page, 2);
    host.close();
    const [lab, bad] = ['1-easy-7', '7'].map((id) => labs.find(({ frame }) => frame.url().endsWith(`=${id}`))!);
    const events = page.locator('body > pre');
    await expect(bad!.frame.locator('h1')).toHaveText('There is no incident “7”. An ID looks like 1-medium-4127.');
    await expect(events).toContainText('error{"message":"There is no incident “7”.');

    const { frame } = lab!;
    await expect(frame.locator('#title')).toHaveText('Incident 7 · Easy');
    expect(scripts).not.toContain('/embed/v1/incident.js');
    await lab!.start();
    await expect(events).toContainText('ready{}');
    await expect(frame.getByRole('heading', { level: 1 })).toHaveText(incident.title.en);

    for (const n of [1, 2, 3]) await frame.getByRole('button', { name: `Show hint ${n}` }).click();
    const [fault] = incident.faults;
    const repair = frame.locator('[data-hint] [data-run]');
    await expect(repair).toHaveCount(fault.repairs[0].commands.length);
    for (const button of await repair.all()) await button.click();
    const review = frame.getByRole('button', { name: 'See the review', exact: true });
    await expect(async () => {
      await frame.getByRole('button', { name: 'Wait 30 s' }).click();
      await expect(review).toBeVisible({ timeout: 500 });
    }).toPass();
    await expect(events).toContainText('complete{"step":"resolve","left":0,"shown":true,"score":50,"answers":[]}');
    await review.click();
    const dialog = frame.getByRole('dialog', { name: 'Review' });
    await expect(dialog.getByRole('heading', { level: 1 })).toHaveText(fault.title.en.replaceAll('`', ''));
    await expect(dialog.getByRole('link')).toHaveAttribute('href', `${baseURL}/en/${fault.lesson}/`);
    await dialog.getByRole('button', { name: 'Back to the lab' }).click();
    await expect(review).toBeFocused();
  },
);
