import { existsSync, readdirSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { chromium } from '@playwright/test';
import { findShell } from '../../scripts/browser/find-browser.ts';

export const outputFolder = 'tour';
const screenshots = join(outputFolder, 'screenshots');
const scenesPerSheet = 5;

/** For example, `tour/screenshots/03-01-lesson.phone.ko.png`. The numbers keep the files in the order of the tour. */
export const screenshotPath = (position: readonly number[], scene: string, screen: string, language: string): string =>
  join(screenshots, `${position.map((n) => String(n).padStart(2, '0')).join('-')}-${scene}.${screen}.${language}.png`);

const style = `
  body { margin: 0; width: 2120px; background: #334; color: #fff; font: 16px sans-serif }
  .sheet { padding: 16px }
  h2 { margin: 12px 0 4px }
  .scene { display: flex; flex-wrap: wrap; gap: 8px 16px }
  figure { margin: 0 }
  img { display: block; height: 385px }`;

function sceneHtml(scene: string, files: readonly string[]): string {
  const figures = files
    .filter((file) => file.startsWith(`${scene}.`))
    .map((file) => {
      const label = file.split('.').slice(1, -1).join(', ');
      return `<figure><figcaption>${label}</figcaption><a href="screenshots/${file}"><img src="screenshots/${file}"></a></figure>`;
    });
  return `<h2>${scene}</h2><div class="scene">${figures.join('')}</div>`;
}

/** Lays out the screenshots in `index.html`, saves its parts as contact sheets, and returns their paths. */
export async function writeSheets(): Promise<string[]> {
  if (!existsSync(screenshots)) return [];
  const files = readdirSync(screenshots).sort();
  const scenes = [...new Set(files.map((file) => file.split('.')[0]!))].map((scene) => sceneHtml(scene, files));
  let html = `<!doctype html><title>Swarmbox tour</title><style>${style}</style>`;
  for (let i = 0; i < scenes.length; i += scenesPerSheet)
    html += `<div class="sheet">${scenes.slice(i, i + scenesPerSheet).join('')}</div>`;
  const index = resolve(outputFolder, 'index.html');
  writeFileSync(index, html);

  const { executablePath, args } = await findShell();
  const browser = await chromium.launch({ executablePath, args: [...args] });
  try {
    const page = await browser.newPage();
    page.setDefaultTimeout(120_000);
    await page.goto(pathToFileURL(index).href);
    const paths: string[] = [];
    for (const sheet of await page.locator('.sheet').all()) {
      const path = join(outputFolder, `sheet-${paths.length + 1}.png`);
      await sheet.screenshot({ path });
      paths.push(path);
    }
    return paths;
  } finally {
    await browser.close();
  }
}
