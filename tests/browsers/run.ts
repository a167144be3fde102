import { mkdirSync, writeFileSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { serveDist } from '../../scripts/browser/dist-server.ts';
import { walkEmbeds } from './embeds.ts';
import { openFirefox } from './firefox.ts';
import { walkOffline } from './offline.ts';
import type { Tab } from './tab.ts';
import { walk } from './walk.ts';
import { openWebKit } from './webkit.ts';

/*
 * `npm test -- browsers`: a short walk through a lesson and its embeds, in English, in the browsers that Playwright
 * doesn't drive here. With `--offline`, the walk is in Korean and without a network.
 * `node tests/browsers/run.ts firefox` uses one browser. Screenshots of failures go to test-results/.
 */

const browsers: Readonly<Record<string, () => Promise<Tab>>> = { firefox: openFirefox, webkit: openWebKit };
const { values, positionals: chosen } = parseArgs({
  options: { offline: { type: 'boolean' } },
  allowPositionals: true,
});
const language = values.offline ? 'ko' : 'en';
for (const name of chosen)
  if (!Object.hasOwn(browsers, name)) throw new Error(`no browser ${name}: ${Object.keys(browsers).join(', ')}`);

const server = await serveDist();
let passed = 0;
const failed: string[] = [];
for (const [name, open] of Object.entries(browsers).filter(([name]) => chosen.length === 0 || chosen.includes(name))) {
  const done: string[] = [];
  let tab: Tab | undefined;
  try {
    tab = await open();
    const told = (what: string): void => void done.push(what);
    if (values.offline) await walkOffline(tab, language, told);
    else {
      await walk(tab, `${server.origin}/en/service-modes/`, told);
      await walkEmbeds(tab, server.origin, told);
    }
    console.log(`${tab.browser}, ${language}: ${done.join(', ')}`);
    passed++;
  } catch (error) {
    failed.push(`${tab?.browser ?? name}, ${language}`);
    console.error(`${tab?.browser ?? name}, ${language}: ${error instanceof Error ? error.message : String(error)}`);
    console.error(`  before that: ${done.join(', ') || 'nothing'}`);
    mkdirSync('test-results', { recursive: true });
    // WebKit's driver may never answer.
    const picture = await Promise.race([tab?.picture().catch(() => undefined), setTimeout(10_000, undefined)]);
    if (picture) writeFileSync(`test-results/${name}-${language}.png`, picture);
  } finally {
    await tab?.close().catch(() => undefined);
  }
}
server.close();
console.log(`\n${passed} passed, ${failed.length} failed${failed.map((name) => `\n  ${name}`).join('')}`);
process.exitCode = failed.length === 0 ? 0 : 1;
