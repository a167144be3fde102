import { expect, type Page } from '@playwright/test';
import { common as en } from '../../../src/ui/words/en/index.ts';
import { testOnDisk as test } from '../fixtures.ts';
import { HostTerminal } from '../host-terminal.ts';
/**
 * Data that the first release stored: a lab with two services in a lesson's second step, a wider text, the dark theme.
 */
import stored from './stored-by-first-release.json' with { type: 'json' };
/** Data that the site stored at commit 7d91016: a step of the lesson on stacks, and a lab of three managers. */
import storedLater from './stored-by-7d91016.json' with { type: 'json' };

interface Stored {
  version: number;
  local: Record<string, string>;
  labs: Record<string, unknown>;
}

/** Puts what an earlier release stored into the browser. */
async function store(page: Page, data: Stored): Promise<void> {
  await page.goto('/en/glossary/');
  await page.evaluate(async ({ version, local, labs }) => {
    for (const [key, value] of Object.entries(local)) localStorage.setItem(key, value);
    await new Promise<void>((resolve) => {
      const request = indexedDB.open('swarmbox', version);
      request.onupgradeneeded = () => {
        const store = request.result.createObjectStore('labs');
        for (const [name, lab] of Object.entries(labs)) store.put(lab, name);
      };
      request.onsuccess = () => {
        request.result.close();
        resolve();
      };
    });
  }, data);
}

test('a lab, progress and preferences stored by the first release are still there', async ({ page }) => {
  await store(page, stored);
  await page.goto('/en/service-modes/');
  await expect(page.locator('[data-step="scale-up"]')).toBeVisible();
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
  await expect(page.getByRole('separator', { name: en.textAndLab })).toHaveAttribute('aria-valuenow', '464');
  const manager = new HostTerminal(page, 'swarm-manager');
  await manager.enter();
  await expect.poll(() => manager.text()).toContain('docker service create -d --name kept nginx');
  expect(await manager.output('docker service ls --format "{{.Name}}"')).toBe('kept\nmyweb');
  await expect(page.getByText(en.savedByOtherVersion)).toBeInViewport({ ratio: 1 });
  await expect(page.getByRole('button', { name: en.labMenu })).toBeInViewport({ ratio: 1 });
  await page.goto('/en/');
  await expect(page.locator('[data-lesson="swarmbox:progress:service-modes"]')).toContainText('Resume 1/7');
});

test('a lesson and a lab without one, stored by 7d91016, open with their files and services', async ({ page }) => {
  await store(page, storedLater);
  const manager = new HostTerminal(page, 'swarm-manager');
  const kept = "cat note; docker service ls --format '{{.Name}}'";
  await page.goto('/en/stacks/');
  await manager.enter();
  await expect(page.locator('[data-step="drift"]')).toBeVisible();
  expect(await manager.output(kept)).toBe('kept 42\nkept\nshop_redis\nshop_web');

  await page.goto('/en/lab/');
  await page.getByRole('link').and(page.getByTitle(/^Open/)).click();
  await expect(page.getByRole('link').and(page.getByTitle(/^Open/))).toHaveAttribute('aria-current');
  await manager.enter();
  expect(await manager.output(`${kept}; docker node ls -q | wc -l`)).toBe('kept 42\nkept\n5');
});
