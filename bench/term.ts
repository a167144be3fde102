/*
 * `node bench/term.ts`: how long the board and the gradebook take to open for 200 learners, compared with 20, after twelve
 * weeks with two lessons each. Needs `npm run build`.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { chromium } from '@playwright/test';
import { findBrowser } from '../scripts/browser/find-browser.ts';
import { serveSite } from '../src/bin/shared/site-server.ts';
import { lessonFinder } from '../src/features/classroom/cli/lesson-finder.ts';
import { Classes } from '../src/features/classroom/server/classes.ts';
import { statement } from '../src/features/classroom/server/database.ts';
import { createClassServer } from '../src/features/classroom/server/http.ts';
import { openSqlite } from '../src/features/classroom/server/sqlite.ts';
import { Watchers } from '../src/features/classroom/server/watchers.ts';
import { median } from './measure.ts';
import { taughtClass } from './taught-class.ts';

const [sizes, rounds] = [[20, 200], 9] as const;
const folder = mkdtempSync(join(tmpdir(), 'swarmbox-bench-'));
const database = openSqlite(join(folder, 'class.db'));
const classes = new Classes(database, Date.now, { findLesson: lessonFinder() });

const rooms = await Promise.all(sizes.map(async (size) => ({ ...(await taughtClass(classes, size)), size })));
const { handle } = createClassServer({
  classes,
  watchers: new Watchers(classes, database),
  address: () => undefined,
  behindProxy: false,
});
const port = await serveSite({ port: 0, host: '127.0.0.1' }, handle);
const { executablePath, args } = await findBrowser();
const browser = await chromium.launch({ executablePath, args: [...args] });
const context = await browser.newContext({ viewport: { width: 1440, height: 900 }, serviceWorkers: 'block' });

/** Milliseconds from following a link until the frame after every learner has a row, with the site in the cache. */
async function open({ code, key, size }: (typeof rooms)[number], tab: string, table: string): Promise<number> {
  await database.write([statement('UPDATE learners SET seen = $1', Date.now())]);
  const page = await context.newPage();
  await page.goto(`http://127.0.0.1:${port}/en/board/#${code}.${key}${tab}`, { waitUntil: 'commit' });
  const time = await page.evaluate(async (last) => {
    while (!document.querySelector(last)) await new Promise(requestAnimationFrame);
    await new Promise(requestAnimationFrame);
    return performance.now();
  }, `${table} tbody tr:nth-child(${size})`);
  await page.close();
  return time;
}

try {
  for (const [name, tab, table] of [
    ['board', '', '.learner-table_learner-table'],
    ['gradebook', '/marks', '.marks_gradebook'],
  ] as const) {
    const times = rooms.map((): number[] => []);
    for (let round = 0; round <= rounds; round++)
      for (const [i, room] of rooms.entries()) times[i]!.push(await open(room, tab, table));
    const [small, large] = times.map((each) => median(each.slice(1))) as [number, number];
    console.log(
      `${name}: ${small.toFixed(0)} ms for 20 learners, ${large.toFixed(0)} ms for 200: ${(large / small).toFixed(2)} times`,
    );
  }
} finally {
  await browser.close();
  rmSync(folder, { recursive: true });
}
process.exit();
