/*
 * `npm run tour [-- NAME …]`: photographs each kind of page, or only the named stops, in both languages, on a desktop
 * and on a phone, and writes contact sheets to tour/. It fails on page errors, sideways scrolling and broken text.
 */
import { spawnSync } from 'node:child_process';
import { rmSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { buildSite } from '../../scripts/build/site.mjs';
import { outputFolder, writeSheets } from './sheets.ts';
import { stops } from './stops.ts';

const names = process.argv.slice(2);
const unknown = names.find((name) => !Object.hasOwn(stops, name));
if (unknown !== undefined) {
  const isHelp = unknown === '--help';
  console.error(isHelp ? 'usage: npm run tour -- [STOP…]' : `There is no stop "${unknown}".`);
  console.error(`Stops: ${Object.keys(stops).join(' ')}`);
  process.exit(isHelp ? 0 : 2);
}

await buildSite();
rmSync(outputFolder, { recursive: true, force: true });
const playwright = fileURLToPath(import.meta.resolve('@playwright/test/cli'));
const only = names.length > 0 ? ['--grep', ` (${names.join('|')}): `] : [];
const { status } = spawnSync(process.execPath, [playwright, 'test', '--config', 'tests/tour/config.ts', ...only], {
  stdio: 'inherit',
});
console.log(`Contact sheets: ${(await writeSheets()).join(' ')}`);
process.exitCode = status ?? 1;
