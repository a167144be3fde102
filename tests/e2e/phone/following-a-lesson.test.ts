import { expect } from '@playwright/test';
import { common as en } from '../../../src/ui/words/en/index.ts';
import { recallWords } from '../../../src/ui/words/sections/recall.ts';
import { test } from '../fixtures.ts';
import { goOn } from '../goal-dock.ts';
import { HostTerminal } from '../host-terminal.ts';
import { closeKeyboard, openTerminal, phone, send, tab } from './phone.ts';

test.use(phone);

test('a solved step leads on from the lab', async ({ page }) => {
  await openTerminal(page, 'ko');
  const onwards = page.locator('.phone-step_sticky-step').locator('.btn.primary');
  await expect(onwards).toBeHidden();
  await send(page, 'docker service create -d --name myweb --replicas 2 -p 80:80 nginx', 'ko');
  await closeKeyboard(page);
  await expect(onwards).toBeVisible();
  await onwards.tap();
  await expect(page.locator('[data-step="replicated"] > :focus')).toBeInViewport();
  await goOn(page);
  await expect(page.locator('[data-step="scale-up"] h2')).toBeFocused();
});

test('the suggestions move on to the next command', async ({ page }) => {
  await page.goto('/en/ingress/#any-door');
  await tab(page, 'lab').tap();
  const next = page.getByRole('group', { name: en.suggestions }).getByRole('button', { name: /for i in/ });
  await new HostTerminal(page, 'swarm-manager').expectPrompt();
  await expect(next).not.toBeInViewport({ ratio: 0.9 });
  await send(page, 'for h in 101 103; do curl -s 192.168.99.$h; echo; done');
  await expect(next).toBeInViewport({ ratio: 0.9 });
});

test('the suggestions stay on a command that has failed, unless it is meant to', async ({ page }) => {
  await page.goto('/en/ingress/#busy-port');
  await tab(page, 'lab').tap();
  const terminal = new HostTerminal(page, 'swarm-manager');
  await terminal.expectPrompt();
  const first = page.getByRole('group', { name: en.suggestions }).getByRole('button', { name: /second -p 80:80/ });
  await send(page, 'docker service create -d --nmae second -p 80:80 nginx');
  await expect.poll(() => terminal.text()).toContain('unknown flag');
  await terminal.expectPrompt();
  await expect(first).toBeInViewport({ ratio: 0.9 });
  await first.tap();
  await expect.poll(() => terminal.text()).toContain('already in use');
  await expect(first).toHaveCount(0);
});

test('the terminal suggests the commands of the text, and those that are asked for only once opened', async ({
  page,
}) => {
  await page.goto('/en/rebalancing/#scale-trick');
  await tab(page, 'lab').tap();
  const suggestions = page.getByRole('group', { name: en.suggestions }).getByRole('button');
  await expect(suggestions.first()).toBeVisible();
  const known = suggestions.filter({ hasText: 'docker service scale web=1' });
  await expect(known).toHaveCount(0);
  await tab(page, 'text').tap();
  await page.locator('[data-step="scale-trick"]').getByText(recallWords.en.show).first().tap();
  await tab(page, 'lab').tap();
  await expect(known).toHaveCount(1);
  await page.goto('/en/first-swarm/#join-one');
  await tab(page, 'lab').tap();
  await expect(suggestions.last()).toHaveText(
    'swarm-worker1# docker swarm join --token SWMTKN-1-… 192.168.99.101:2377',
  );
});
