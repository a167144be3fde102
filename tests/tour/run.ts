/*
 * `npm run tour [-- NAME …]`: photographs each kind of page, or only the named stops and lessons, and writes contact
 * sheets to tour/. It fails on page errors, sideways scrolling and broken text.
 */
import { spawnSync } from 'node:child_process';
import { rmSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { buildSite } from '../../scripts/build/site.mjs';
import { playable } from './play-lesson.ts';
import { outputFolder, writeSheets } from './sheets.ts';
import { stops } from './stops.ts';

const { values, positionals } = parseArgs({
  options: {
    language: { type: 'string' },
    size: { type: 'string' },
    dark: { type: 'boolean' },
    help: { type: 'boolean' },
  },
  allowPositionals: true,
});
const { language = 'en|ko', size = '1280x720' } = values;
const [stopNames, lessonNames] = [Object.keys(stops), playable.map(({ id }) => id)];
const unknown = positionals.find((name) => ![...stopNames, ...lessonNames].includes(name));
if (values.help || unknown !== undefined || !/^(en|ko|en\|ko)$/.test(language) || !/^\d+x\d+$/.test(size)) {
  if (unknown !== undefined) console.error(`There is no stop or lesson "${unknown}".`);
  console.error('usage: npm run tour -- [--language en|ko] [--size WIDTHxHEIGHT] [--dark] [STOP|LESSON]…');
  console.error(`Stops: ${stopNames.join(' ')}\nLessons: ${lessonNames.join(' ')}`);
  process.exit(values.help ? 0 : 2);
}

await buildSite();
rmSync(outputFolder, { recursive: true, force: true });
const playwright = fileURLToPath(import.meta.resolve('@playwright/test/cli'));
const names = positionals.length > 0 ? positionals : stopNames;
const { status } = spawnSync(
  process.execPath,
  [playwright, 'test', '--config', 'tests/tour/config.ts', '--grep', ` (${names.join('|')}): (${language})$`],
  { stdio: 'inherit', env: { ...process.env, TOUR_SIZE: size, TOUR_THEME: values.dark ? 'dark' : 'light' } },
);
console.log(`Contact sheets: ${(await writeSheets()).join(' ')}`);
process.exitCode = status ?? 1;
