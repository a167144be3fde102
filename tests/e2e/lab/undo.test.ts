import { expect } from '@playwright/test';
import { common as en } from '../../../src/ui/words/en/index.ts';
import { test } from '../fixtures.ts';
import { goOn } from '../goal-dock.ts';
import { HostTerminal } from '../host-terminal.ts';

test(
  "in a new step, Undo doesn't bring back a lab that was left behind earlier",
  { tag: '@full' },
  async ({ page }) => {
    await page.goto('/en/first-swarm/');
    const manager = new HostTerminal(page, 'swarm-manager');
    const undo = page.locator('.time_time .time_undo');
    await manager.enter();
    await manager.run('echo mistake');
    await undo.click();
    await expect(undo).toHaveAccessibleName(en.nothingToUndo);
    await manager.enter();
    await manager.run('docker run -d --name web -p 8080:80 demo/web:1.0');
    await goOn(page);
    await expect(page.locator('[data-step="outage"]')).toBeVisible();
    await expect(undo).toHaveAccessibleName(en.nothingToUndo);
  },
);
