import type { HTMLElement } from 'node-html-parser';
import type { PageConfig } from '../ui/lab/page-config.ts';
import { setAttributes } from './html.ts';
import type { ScriptGraph } from './toolkit.ts';

/**
 * Has a page with a lab ask for all that its prompt needs at once: the head names the lab's worker, which a script there
 * starts (Head.astro), all that the page's first script imports, and the lesson. Other scripts come after the prompt (AfterPrompt.astro).
 *
 * @param isData whether a lesson arrives as data, and not as a script of its own
 */
export function addPreloads(
  page: HTMLElement,
  scripts: ScriptGraph,
  isData: (lesson: string) => boolean = () => false,
): void {
  // Scripts in templates wait for something else (dialogs.ts).
  const [first, ...others] = page
    .querySelectorAll('script[type="module"][src]')
    .filter((script) => !script.closest('template'));
  const lab = page.querySelector('#lab-page');
  if (!lab || !first) return;
  setAttributes(lab, { 'data-worker': `/${scripts.worker}` });
  for (const script of others) script.replaceWith(`<script data-later="${script.getAttribute('src')}"></script>`);
  const needed = withImports(scripts, first.getAttribute('src')!.slice(1));
  const { lesson: id = '' } = JSON.parse(lab.rawText) as PageConfig;
  const lesson = isData(id) ? scripts.lessonBuilder : scripts.lessons[id];
  const [, ...imported] = lesson === undefined ? needed : withImports(scripts, lesson, needed);
  const links = imported.map((path) => `<link rel="modulepreload" href="/${path}">`);
  page.querySelector('head')!.insertAdjacentHTML('beforeend', links.join(''));
}

/** A script and all that its imports lead to, in the order in which they are named. */
function withImports(scripts: ScriptGraph, script: string, found = new Set<string>()): Set<string> {
  if (found.has(script)) return found;
  found.add(script);
  for (const next of scripts.imports[script] ?? []) withImports(scripts, next, found);
  return found;
}
