import { expect } from '@playwright/test';
import { labTime, test } from '../fixtures.ts';
import { HostTerminal } from '../host-terminal.ts';

test.use({ viewport: { width: 1280, height: 585 } });

test('questions and their explanations come into view, and arrow keys answer none', async ({ page }) => {
  await page.goto('/en/containers/#second');
  const terminal = new HostTerminal(page, 'swarm-manager');
  await terminal.enter();
  await terminal.run('docker run -d --name web2 nginx');
  await terminal.run('docker exec web2 ls');
  const step = page.locator('#second');
  for (const box of [step.locator('.goal_ask'), step.locator('.explain_explain > .box_box')]) {
    await expect(box).toBeInViewport({ ratio: 0.99, ...labTime });
    await box.getByRole('radio').first().press('ArrowUp');
    await expect(box.getByRole('radio').last()).toBeFocused();
    await expect(box.locator(':checked')).toHaveCount(0);
    await page.keyboard.press('Enter');
  }
  await expect(step.locator('.explain_explained')).toBeInViewport({ ratio: 0.99 });
});
