import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { errors, type Browser, type Page } from '@playwright/test';
import type { DistServer } from '../browser/dist-server.ts';

/** The page that is measured: the first lesson. */
export const lessonPath = '/ko/service-modes/';

/** The beginning of a lesson's first prompt. */
export const promptText = 'root@swarm-manager';

declare global {
  // The measured page sets this when its shell has printed the prompt: milliseconds from the start of navigation.
  var promptTime: number | undefined;
}

/** Opens a page, and makes it record the time at which its prompt appears. */
async function visit(page: Page, open: () => Promise<unknown>): Promise<void> {
  await page.addInitScript((text) => {
    const look = (): void => {
      const shown = [...document.querySelectorAll('.xterm-rows')].some((rows) => rows.textContent.includes(text));
      if (shown) globalThis.promptTime = performance.now();
      else requestAnimationFrame(look);
    };
    requestAnimationFrame(look);
  }, promptText);
  await open();
}

/** Waits for the prompt; undefined after the timeout. */
async function promptWithin(page: Page, timeout: number): Promise<number | undefined> {
  try {
    const time = await page.waitForFunction(() => globalThis.promptTime, undefined, { timeout, polling: 50 });
    return await time.jsonValue();
  } catch (error) {
    if (error instanceof errors.TimeoutError) return undefined;
    throw error;
  }
}

/**
 * Opens a page with a terminal and waits for its prompt.
 *
 * @param open opens the page in another way than by its address
 */
export async function timeToPrompt(
  page: Page,
  address: string,
  open: () => Promise<unknown> = () => page.goto(address, { waitUntil: 'commit' }),
): Promise<number> {
  await visit(page, open);
  const time = await promptWithin(page, 60_000);
  if (time === undefined) throw new Error('No prompt within a minute.');
  return time;
}

/** One script that the page fetched. */
export interface Chunk {
  readonly path: string;
  /** Whether the prompt needs it; the others are fetched while the learner reads. */
  readonly first: boolean;
  /** Whether it is fetched only when the desktop editor is first opened. */
  readonly editor: boolean;
  /** Whether it runs in the lab's worker: emulator, command and shell. */
  readonly emulator: boolean;
  /** KiB after gzip -9. */
  readonly gzip: number;
}

/** The scripts that a script of dist/ refers to: all, or only its static imports. */
function named(path: string, which: 'all' | 'static'): string[] {
  const pattern = {
    // The reference to the worker has no path.
    all: /["'`](?:\.\/|(?=worker-))([\w.~-]+\.js)["'`]/g,
    static: /(?:from|import)\s*["']\.\/([\w.~-]+\.js)["']/g,
  }[which];
  const names = [...readFileSync(`dist${path}`, 'utf8').matchAll(pattern)].map(([, name = '']) => `/_astro/${name}`);
  // The emulator's data also contain names of scripts in images, such as `./index.js`.
  return names.filter((name) => existsSync(`dist${name}`));
}

/** The scripts that a page itself requests, without those of its components, which follow later. */
function ownScripts(page: string): string[] {
  const pattern = / (?:src|href|data-worker)="(?:\.\.\/)+_astro\/([\w.~-]+\.js)"/g;
  return [...readFileSync(`dist${page}`, 'utf8').matchAll(pattern)].map(([, name = '']) => `/_astro/${name}`);
}

function closure(path: string, which: 'all' | 'static', found = new Set<string>()): Set<string> {
  if (found.has(path)) return found;
  found.add(path);
  for (const other of named(path, which)) closure(other, which, found);
  return found;
}

/** The scripts that the desktop editor imports. */
function editorScripts(): Set<string> {
  const entry = readdirSync('dist/_astro').find((name) => /^CodeEditor\..*\.js$/.test(name));
  if (entry === undefined) throw new Error('No CodeEditor script was built: what is the editor called now?');
  return closure(`/_astro/${entry}`, 'static');
}

/**
 * Opens the lesson in a new page and finds out which scripts its prompt needs. Imports of scripts that the page already
 * has are sent at once. Any other script is sent only when the prompt does not appear without it, in the order of the
 * requests.
 */
export async function loadedScripts(browser: Browser, server: DistServer): Promise<Chunk[]> {
  const whole = await browser.newPage({ serviceWorkers: 'block' });
  // Milliseconds without a prompt after which the page gets the next script: longer than the whole page takes on this
  // machine.
  const patience = 500 + 1.5 * (await timeToPrompt(whole, server.origin + lessonPath));
  await whole.close();
  const page = await browser.newPage({ serviceWorkers: 'block' });
  const given = new Set<string>();
  const allowed = new Set<string>(
    ownScripts(`${lessonPath}index.html`).flatMap((path) => [...closure(path, 'static')]),
  );
  const held: { path: string; give: () => void }[] = [];
  server.gate = (path) => {
    if (!path.endsWith('.js')) return undefined;
    if (allowed.has(path)) {
      given.add(path);
      return undefined;
    }
    return new Promise((give) => held.push({ path, give }));
  };
  const give = ({ path, give }: { path: string; give: () => void }): void => {
    for (const each of closure(path, 'static')) allowed.add(each);
    given.add(path);
    give();
    for (const next of held.splice(0)) {
      if (!allowed.has(next.path)) held.push(next);
      else {
        given.add(next.path);
        next.give();
      }
    }
  };
  await visit(page, () => page.goto(server.origin + lessonPath, { waitUntil: 'commit' }));
  while ((await promptWithin(page, patience)) === undefined) {
    const next = held.shift();
    if (next) give(next);
  }
  const later: string[] = [];
  server.gate = (path) => {
    if (path.endsWith('.js')) later.push(path);
    return undefined;
  };
  for (const { path, give } of held) {
    later.push(path);
    give();
  }
  await page.waitForLoadState('networkidle');
  server.gate = undefined;

  const loaded = new Set([...given, ...later]);
  const scripts = [...new Set([...loaded, ...editorScripts()])];
  const workers = scripts.filter((path) => /\/worker[.-]/.test(path));
  if (workers.length === 0) throw new Error('No worker was asked for: how is the lab run?');
  const inWorker = new Set(workers.flatMap((path) => [...closure(path, 'all')]));
  return scripts
    .map((path) => ({
      path,
      first: given.has(path),
      editor: !loaded.has(path),
      emulator: inWorker.has(path),
      gzip: gzipSync(readFileSync(`dist${path}`), { level: 9 }).length / 1024,
    }))
    .sort((a, b) => Number(b.first) - Number(a.first) || b.gzip - a.gzip);
}
