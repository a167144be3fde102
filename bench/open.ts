/*
 * `node bench/open.ts`: how long the first visit of a page with a lab takes, from following a link until the lab is ready
 * and its shell has printed the prompt, compared with the first lesson. It also reports when the diagram is complete,
 * when the terminal takes typing, and when an incident shows its alert, compared with that lesson's prompt. The pages of a round take turns, so their ratios mean something on a machine that
 * others use. Needs `npm run build`.
 *
 *   --latency 100     delays each response by this many milliseconds; may be repeated, and is 0 and 100 by default
 *   --against FOLDER  also measures another build, such as the dist/ of an earlier release
 *   --only late       compares only the pages with this text in their name with lesson 1
 *   --runs 9          takes medians of 9 rounds instead of 5. Each round has another incident.
 */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { parseArgs } from 'node:util';
import { chromium } from '@playwright/test';
import { findBrowser } from '../scripts/browser/find-browser.ts';
import { timeToPrompt } from '../scripts/size/first-load.ts';
import { siteFiles } from '../src/bin/shared/site-files.ts';
import { difficulties, formatIncidentId, generatorVersion } from '../src/features/on-call/model/id.ts';
import { median } from './measure.ts';

const { values } = parseArgs({
  options: {
    latency: { type: 'string', multiple: true, default: ['0', '100'] },
    against: { type: 'string', multiple: true, default: [] },
    only: { type: 'string', default: '' },
    runs: { type: 'string', default: '5' },
  },
});

const incidentOf = (seed: number): string =>
  formatIncidentId({ version: generatorVersion, difficulty: difficulties[seed % difficulties.length]!, seed });

/** The address of each page in a round. The others are compared with the first. */
const pages: Readonly<Record<string, (round: number) => string>> = {
  'lesson 1': () => 'first-swarm/',
  'an incident': (round) => `on-call/#incident=${incidentOf(round)}`,
  'the playground': () => 'lab/',
  'a late step': () => 'rolling-updates/#peak',
};

/** What else is timed, by the element that shows it. */
const sights = {
  diagram: '.diagram_diagram[data-diagram]',
  typing: '.terminal_screen .xterm',
  alert: '.incident_incident-report',
} as const;
type Sight = keyof typeof sights;

declare global {
  // The measured page fills this in: milliseconds from the start of navigation.
  var seenAt: Partial<Record<Sight, number>>;
}

function watchFor(selectors: typeof sights): void {
  globalThis.seenAt = {};
  const look = (): void => {
    for (const [sight, selector] of Object.entries(selectors))
      if (document.querySelector(selector)) globalThis.seenAt[sight as Sight] ??= performance.now();
    if (globalThis.seenAt.diagram === undefined || globalThis.seenAt.typing === undefined) requestAnimationFrame(look);
  };
  requestAnimationFrame(look);
}

/** Only an incident has an alert, and it may begin without a diagram. */
interface Visit extends Partial<Record<Sight, number>> {
  readonly prompt: number;
  readonly scripts: number;
}

/** Milliseconds that a browser needs for its own new window. Opening the window would slow the page down. */
const windowOpens = 1000;

const { executablePath, args } = await findBrowser();
const browser = await chromium.launch({ executablePath, args: [...args] });

/** Opens a page in a new browser profile. The site is served over HTTP/1.1, as by `npm start`. */
async function firstVisit(folder: string, path: string, latency: number): Promise<Visit> {
  const files = siteFiles(folder);
  const scripts = new Set<string>();
  const server = createServer((request, response) => {
    if (request.url!.endsWith('.js')) scripts.add(request.url!);
    if (latency === 0) files(request, response);
    else setTimeout(() => files(request, response), latency);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const page = await browser.newPage({ serviceWorkers: 'block' });
  try {
    await page.waitForTimeout(windowOpens);
    await page.addInitScript(watchFor, sights);
    const prompt = await timeToPrompt(page, `http://127.0.0.1:${(server.address() as AddressInfo).port}/en/${path}`);
    const { size } = scripts;
    await page
      .waitForFunction(() => globalThis.seenAt.diagram, undefined, { timeout: 3000, polling: 50 })
      .catch(() => undefined);
    return { prompt, ...(await page.evaluate(() => globalThis.seenAt)), scripts: size };
  } finally {
    await page.close();
    server.close();
  }
}

async function compare(latency: number): Promise<void> {
  const cases = ['dist', ...values.against].flatMap((folder) =>
    Object.entries(pages)
      .filter(([name], i) => i === 0 || name.includes(values.only))
      .map(([name, pathOf]) => ({ folder, name, pathOf, visits: [] as Visit[] })),
  );
  for (let round = 1; round <= Number(values.runs); round++) {
    // No page is always the first of a round.
    const first = round % cases.length;
    for (const each of [...cases.slice(first), ...cases.slice(0, first)])
      each.visits.push(await firstVisit(each.folder, each.pathOf(round), latency));
  }
  console.log(`With ${latency} ms of latency:`);
  for (const { folder, name, visits } of cases) {
    const unit = median(cases.find((other) => other.folder === folder)!.visits.map(({ prompt }) => prompt));
    const times = (['prompt', ...Object.keys(sights)] as ('prompt' | Sight)[]).flatMap((what) => {
      const seen = visits.flatMap((visit) => visit[what] ?? []);
      return seen.length > 0 ? `${what} ${median(seen).toFixed(0)} ms, ${(median(seen) / unit).toFixed(2)} times` : [];
    });
    console.log(`  ${folder}, ${name}: ${times.join('; ')}; ${visits.at(-1)!.scripts} scripts`);
  }
}

try {
  for (const latency of values.latency) await compare(Number(latency));
} finally {
  await browser.close();
}
