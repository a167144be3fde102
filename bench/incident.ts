/*
 * `node bench/incident.ts`: how long the first visit of an incident takes, from following a link until its shell has
 * printed the prompt, compared with lessons. The pages of a round take turns, so their ratios mean something on a machine
 * that others use. Needs `npm run build`.
 *
 *   --runs 9  takes medians of 9 rounds instead of 5. Each round has other incidents.
 */
import { parseArgs } from 'node:util';
import { chromium } from '@playwright/test';
import { findBrowser } from '../scripts/browser.ts';
import { serveDist } from '../scripts/dist-server.ts';
import { timeToPrompt } from '../scripts/first-load.ts';
import { difficulties, formatIncidentId, generatorVersion } from '../src/features/on-call/model/id.ts';
import { median } from './measure.ts';

const { values } = parseArgs({ options: { runs: { type: 'string', default: '5' } } });

const firstLesson = 'first-swarm';
/** Lessons that deploy services before their first step, and open on the manager's terminal. */
const lessonsWithSetUp = ['failed-updates', 'operations', 'node-failure'];
/** Milliseconds that a browser needs for its own new window. Opening the window would slow the page down. */
const windowOpens = 1000;

const server = await serveDist();
const { executablePath, args } = await findBrowser();
const browser = await chromium.launch({ executablePath, args: [...args] });

/** Opens a page in a new browser profile. `setUpFrom` is when the page began to set up its lab. */
async function firstVisit(path: string): Promise<{ prompt: number; setUpFrom: number }> {
  const context = await browser.newContext({ serviceWorkers: 'block' });
  const page = await context.newPage();
  await page.addInitScript(() =>
    document.addEventListener('swarmbox:lab-page', () =>
      document.labPage?.lab.eachRun((run) => run.on('line', () => performance.mark('input'))),
    ),
  );
  await page.waitForTimeout(windowOpens);
  const prompt = await timeToPrompt(page, `${server.origin}/en/${path}`);
  const setUpFrom = await page.evaluate(() => performance.getEntriesByName('input')[0]!.startTime);
  await context.close();
  return { prompt, setUpFrom };
}

try {
  const visits = new Map<string, Awaited<ReturnType<typeof firstVisit>>[]>();
  for (let seed = 1; seed <= Number(values.runs); seed++) {
    const pages = [
      ...[firstLesson, ...lessonsWithSetUp].map((lesson) => [lesson, `${lesson}/`] as const),
      ...difficulties.map((difficulty) => {
        const id = formatIncidentId({ version: generatorVersion, difficulty, seed });
        return [difficulty, `on-call/#incident=${id}`] as const;
      }),
    ];
    // No page is always the first of a round.
    pages.push(...pages.splice(0, seed % pages.length));
    for (const [name, path] of pages) visits.set(name, [...(visits.get(name) ?? []), await firstVisit(path)]);
  }
  for (const [name, all] of visits) {
    const [total, setUp] = [all.map(({ prompt }) => prompt), all.map(({ prompt, setUpFrom }) => prompt - setUpFrom)];
    console.log(`${name}: ${median(total).toFixed(0)} ms, of which the set-up takes ${median(setUp).toFixed(0)} ms`);
  }
  const timeOf = (names: readonly string[]): number =>
    median(names.flatMap((name) => visits.get(name)!.map(({ prompt }) => prompt)));
  const incident = timeOf(difficulties);
  console.log(
    `an incident: ${incident.toFixed(0)} ms, ${(incident / timeOf([firstLesson])).toFixed(2)} times the first lesson, ` +
      `${(incident / timeOf(lessonsWithSetUp)).toFixed(2)} times a lesson with a set-up`,
  );
} finally {
  await browser.close();
  server.close();
}
