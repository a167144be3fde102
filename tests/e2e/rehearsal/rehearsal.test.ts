import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { expect, type Page } from '@playwright/test';
import { strFromU8, unzipSync } from 'fflate';
import { choiceWords } from '../../../src/features/rehearsal/model/convert/words/choices.ts';
import type { TrialResult } from '../../../src/features/rehearsal/model/index.ts';
import type { Answer, Task } from '../../../src/features/rehearsal/model/worker.ts';
import { fill } from '../../../src/ui/words/index.ts';
import { commonWords } from '../../../src/ui/words/sections/common.ts';
import { sharingWords } from '../../../src/ui/words/sections/sharing.ts';
import { rehearsalWords } from '../../../src/features/rehearsal/words/index.ts';
import { fromText } from '../../../src/sharing/index.ts';
import { violations } from '../../support/axe.ts';
import { test } from '../fixtures.ts';
import { HostTerminal } from '../host-terminal.ts';

const w = rehearsalWords.en;
const whileRehearsing = { timeout: 120_000 };

const running = 'services:\n  web:\n    image: nginx:1.25\n    ports: ["80:80"]\n    deploy:\n      replicas: 2\n';
const stack = `${running.replace('1.25', '1.27')}      update_config:\n        parallelism: 2\n    environment:\n      TOKEN: hunter2\n`;

test('a draft from the former form is rehearsed, watched, exported and fixed', async ({ page }) => {
  await page.addInitScript(
    (former) => sessionStorage.length === 0 && sessionStorage.setItem('swarmbox:rehearsal:2', former),
    JSON.stringify({ fields: { name: 'shop', stack, before: running, swarm: '' }, open: [], top: 0 }),
  );
  await page.goto('/en/lab/#rehearsal');
  await expect(page).toHaveURL('/en/rehearse/');
  const editor = page.getByRole('textbox', { name: w.tabs.stack });
  const finding = page.locator('.rehearsal-report_caused .rehearsal-report_finding').first();
  const watch = finding.getByRole('button', { name: w.watch.open });
  await expect(watch).toBeVisible(whileRehearsing);
  await expect(finding.getByRole('heading')).toBeInViewport({ ratio: 1 });
  await expect(page.locator('.cm-pins .parts_number').first()).toBeVisible();
  await expect(page.locator('.rehearsal-report_changed-services')).toContainText('TOKEN=hunter2');
  expect(await violations(page)).toEqual([]);

  await watch.click();
  await expect.poll(() => new HostTerminal(page, 'swarm-manager').text()).toContain('docker service ps shop_web');
  await expect(page.getByRole('button', { name: commonWords.en.resume })).toBeVisible();
  await page.getByRole('button', { name: commonWords.en.labMenu }).click();
  await page.getByRole('button', { name: commonWords.en.shareLab }).click();
  const link = page.getByRole('dialog').getByRole('textbox');
  await expect(link).toHaveValue(/#/);
  const shared = JSON.stringify(await fromText(new URL(await link.inputValue()).hash.slice(1)));
  expect(shared).toContain('TOKEN');
  expect(shared).not.toContain('hunter2');
  await expect(page.getByRole('button', { name: sharingWords.en.transcript })).toBeHidden();
  await page.keyboard.press('Escape');
  await page.goBack();
  await expect(finding.getByRole('heading').getByRole('button')).toBeFocused();
  await page.goForward();
  await page.getByRole('button', { name: w.watch.back }).click();
  await expect(page).toHaveURL('/en/rehearse/');
  expect(await page.evaluate(() => indexedDB.databases())).toEqual([]);

  await page.getByRole('button', { name: w.export.button }).click();
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: w.export.markdown.title }).click();
  expect((await download).suggestedFilename()).toBe('shop-rehearsal.md');
  const saved = await readFile(await (await download).path(), 'utf8');
  expect(saved).toContain('TOKEN');
  expect(saved).not.toContain('hunter2');

  await finding.getByRole('button', { name: w.fix.apply }).click();
  await expect(editor).not.toContainText('parallelism: 2');
  await page.getByRole('button', { name: w.cancel }).click();
  await page.getByRole('button', { name: w.undo }).click();
  await expect(editor).toContainText('parallelism: 2');

  await editor.press('Control+End');
  await page.keyboard.type('# mine');
  await expect(page.getByText(w.outdated.file)).toBeVisible();
  await expect(watch).toBeDisabled();
  const asked: string[] = [];
  page.once('dialog', (dialog) => {
    asked.push(dialog.type());
    void dialog.accept();
  });
  await page.reload();
  expect(asked).toEqual(['beforeunload']);
  await expect(editor).toContainText('# mine');
  await expect(editor).toContainText('TOKEN: password-left-out');
  expect(await page.evaluate(() => JSON.stringify(sessionStorage))).not.toContain('hunter2');
});

/** The files in one of a conversion's downloads. */
async function downloaded(page: Page, name: string): Promise<Record<string, string>> {
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: fill(w.project.download, { name }) }).click();
  expect((await download).suggestedFilename()).toBe(name);
  const files = unzipSync(await readFile(await (await download).path()));
  return Object.fromEntries(Object.entries(files).map(([path, bytes]) => [path, strFromU8(bytes)]));
}

test('a Compose folder is converted, fixed, opened in a lab and downloaded', async ({ page }, info) => {
  const folder = info.outputPath('shop');
  await mkdir(folder, { recursive: true });
  await writeFile(
    `${folder}/compose.yaml`,
    'services:\n  web:\n    build: .\n    ports: ["80:80"]\n    env_file: .env\n',
  );
  await page.goto('/en/rehearse/');
  await page.locator('.conversion_start [webkitdirectory]').setInputFiles(folder);
  await page.getByRole('button', { name: fill(w.project.addFile, { name: '.env' }) }).click();
  await page.getByRole('textbox', { name: '.env' }).fill('export TOKEN="hunter2"');
  await page.keyboard.press('Control+Enter');
  await page.getByLabel(w.project.registry).fill('ghcr.io/team');
  expect(await violations(page)).toEqual([]);
  await page.keyboard.press('Enter');
  await page.getByRole('button', { name: w.fix.add }).click(whileRehearsing);
  await expect(page.getByText(/In the next release, none of \d+ requests failed/)).toBeVisible(whileRehearsing);
  await expect(page.locator('.conversion_compared')).toHaveAttribute('data-verdict', 'same');
  await page.getByRole('heading', { name: w.project.guide.title }).click();
  await expect(page.locator('.conversion_deploy-guide')).toContainText('docker login ghcr.io');

  expect(JSON.stringify(await downloaded(page, 'swarm.zip'))).not.toContain('hunter2');
  const files = await downloaded(page, 'swarm-private.zip');
  expect(files['swarm/stack.yml']).toContain('healthcheck:');
  expect(files['swarm/variables.sh']).toContain('hunter2');

  await page.getByRole('button', { name: w.lab.open }).click();
  await expect.poll(() => new HostTerminal(page, 'swarm-manager').text()).toMatch(/shop_web +replicated +1\/1/);
  expect(await page.evaluate(() => indexedDB.databases())).toEqual([]);
  expect(await page.evaluate(() => JSON.stringify(sessionStorage))).not.toContain('hunter2');
});

test('one question decides for two services or for one, and an edit makes stack.yml private', async ({
  page,
}, info) => {
  const folder = info.outputPath('shop');
  await mkdir(folder, { recursive: true });
  const service = "{ image: 'nginx:1.27', privileged: true }";
  await writeFile(`${folder}/compose.yaml`, `services:\n  web: ${service}\n  admin: ${service}\n`);
  await page.goto('/en/rehearse/');
  await page.locator('.conversion_start [webkitdirectory]').setInputFiles(folder);
  const without = page.getByRole('button', { name: choiceWords.without.en });
  await expect(without).toHaveCount(1);
  await page.getByText(w.project.separately).press('Enter');
  await without.nth(1).press('Enter');
  await expect(without.nth(1)).toHaveAttribute('aria-pressed', 'true');
  await expect(without.nth(1)).toBeFocused();
  await expect(without.nth(2)).toHaveAttribute('aria-pressed', 'false');
  expect(await violations(page)).toEqual([]);
  await without.first().click();

  await expect(page.locator('.conversion_compared')).toHaveAttribute('data-verdict', 'same', whileRehearsing);
  const attention = page.locator('section section', { has: page.getByRole('heading', { name: w.project.attention }) });
  await expect(attention.getByRole('button', { name: choiceWords.without.en, pressed: true })).toBeVisible();
  await expect(page.locator('details', { hasText: w.project.routine.title }).getByRole('list')).toBeHidden();
  expect(await downloaded(page, 'swarm.zip')).toHaveProperty(['swarm/stack.yml']);

  await page.getByRole('tab', { name: 'stack.yml' }).click();
  await page.getByRole('textbox', { name: w.tabs.stack }).press('Control+Home');
  await page.keyboard.type('# hunter2\n');
  await expect(attention).toContainText('read these lines: 1 (#).');
  const files = await downloaded(page, 'swarm.zip');
  expect(JSON.stringify(files)).not.toMatch(/hunter2|!\/stack\.yml\\n/);
  expect((await downloaded(page, 'swarm-private.zip'))['swarm/stack.yml']).toContain('# hunter2');
});

test('the trials of a large stack run in workers of their own', { tag: '@full' }, async ({ page }) => {
  await page.goto('/en/glossary/');
  const starting = page.waitForEvent('worker');
  const handle = await page.evaluateHandle(() => new Worker('/embed/v1/tools.js'));
  // A rehearsal repeats the trials of a worker that fails, so its report alone would prove nothing.
  const answered = await (
    await starting
  ).evaluateHandle(() => {
    const names: string[] = [];
    Object.defineProperty(navigator, 'hardwareConcurrency', { value: 2 });
    self.Worker = class extends Worker {
      constructor(address: string | URL) {
        super(address);
        this.addEventListener('message', ({ data }: MessageEvent<TrialResult>) => names.push(data.name));
      }
    };
    return names;
  });
  const text = 'services:\n  web:\n    image: nginx\n    deploy: { replicas: 30, update_config: { parallelism: 0 } }\n';
  const task: Task = { name: 'shop', files: [{ name: 'shop.yml', text }], assumptions: { hosts: 1, managers: 1 } };
  const broken = await handle.evaluate(
    (worker, given) =>
      new Promise((resolve, reject) => {
        worker.onmessage = ({ data }: MessageEvent<Answer>) => {
          if ('rehearsal' in data) resolve(data.rehearsal.broken);
        };
        worker.onerror = ({ message }) => reject(new Error(message));
        worker.postMessage(given);
      }),
    task,
  );
  expect(broken).toMatchObject([
    { kind: 'exits', before: 30 },
    { kind: 'silent', before: 30 },
  ]);
  expect((await answered.jsonValue()).sort()).toEqual(['exits', 'node swarm-manager', 'registry', 'silent']);
});

test('on a phone, a refused file gets one error, which leads to its line', async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 800 });
  await page.goto('/en/rehearse/');
  await page.getByRole('button', { name: w.project.start.pasteStack }).click();
  const editor = page.getByRole('textbox', { name: w.tabs.stack });
  await editor.fill('services:\n  web:\n    image: nginx\n    restarts: always\n');
  await expect(page.getByText(/Additional property restarts is not allowed/)).toHaveCount(1, whileRehearsing);
  await expect(page.getByRole('heading', { name: w.changes.title })).toBeHidden();
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(360);
  await page.getByRole('button', { name: 'Line 4' }).click();
  await expect(editor).toBeFocused();
  await expect(page.locator('.cm-selected')).toHaveText('restarts: always');
});
