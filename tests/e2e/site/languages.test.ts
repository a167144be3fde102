import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect } from '@playwright/test';
import { writeFiles } from '../../../src/publish/write-site.ts';
import { serveIn, type FileServer } from '../file-server.ts';
import { test } from '../fixtures.ts';
import { swarmbox } from '../starter-course.ts';

/* A course in Japanese, and in both scripts of Chinese. */

const texts = { ja: 'サービスのレプリカを増やします。', 'zh-Hans': '增加服务的副本。', 'zh-Hant': '增加服務的副本。' };

let folder: string;
let server: FileServer;

test.beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'languages-'));
  writeFiles(join(folder, 'course'), [
    ['course.yaml', 'title: Swarm\nfeatures: []\nparts: [{ title: Swarm, lessons: [scale] }]\n'],
    ...Object.entries(texts).map(([language, text]) => [`scale/${language}.md`, `## Scale\n\n${text}\n`] as const),
  ]);
  swarmbox('build', join(folder, 'course'), '--out', join(folder, 'site'));
  server = await serveIn('/course/', join(folder, 'site'));
});

test.afterAll(() => {
  server.close();
  rmSync(folder, { recursive: true });
});

test.use({ locale: 'zh-TW' });

test('a browser from Taiwan gets traditional Chinese, in its fonts', async ({ page }) => {
  await page.goto(server.address);
  await expect(page).toHaveURL(`${server.address}zh-Hant/`);
  await expect(page.locator('h1')).toHaveCSS('font-family', /CJK TC/);
});

test('search keeps its results while a word is being composed, and leaves Escape to the input method', async ({
  page,
}) => {
  await page.goto(`${server.address}ja/`);
  await page.getByRole('button', { name: 'Search' }).click();
  const [field, match] = [page.getByRole('searchbox'), page.locator('#search mark')];
  const session = await page.context().newCDPSession(page);
  for (const text of ['れぷ', 'れぷぬぬぬ']) {
    await session.send('Input.imeSetComposition', { text, selectionStart: text.length, selectionEnd: text.length });
    await expect(match).toHaveText('レプ');
  }
  await field.dispatchEvent('keydown', { key: 'Escape', keyCode: 229 });
  await session.send('Input.insertText', { text: '天気' });
  await expect(page.getByText('No results.')).toBeVisible();
});

test('an embedded lesson keeps its fonts and line breaks once its lab runs', async ({ page }) => {
  await page.goto(`${server.address}embed/v1/en/scale/?text=full`);
  await page.getByRole('button', { name: /^Start/ }).click();
  const text = page.locator('#app #text').getByText(texts.ja);
  await expect(text).toHaveCSS('word-break', 'normal');
  await expect(text).toHaveCSS('font-family', /CJK JP/);
});
