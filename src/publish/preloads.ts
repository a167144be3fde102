import type { HTMLElement } from 'node-html-parser';
import type { PageConfig } from '../ui/lab/start/page-config.ts';
import { setAttributes } from './html.ts';
import type { ScriptGraph } from './toolkit.ts';

/**
 * Has a page with a lab ask for all that its prompt needs at once. The head names the lab's worker (see EarlyWorker.astro),
 * all that the page's first script imports, the lesson, and the components that load with the page. Other scripts come
 * after the prompt (AfterPrompt.astro).
 *
 * A `<template data-preloads="NAME">` gets the links for a lazily loaded component, for the page to use if it will show that.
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
  if (lesson !== undefined) withImports(scripts, lesson, needed);
  for (const island of page.querySelectorAll('astro-island[client="load"]'))
    for (const name of ['renderer-url', 'component-url'])
      withImports(scripts, island.getAttribute(name)!.slice(1), needed);
  page.querySelector('head')!.insertAdjacentHTML('beforeend', linksTo([...needed].slice(1)));
  for (const template of page.querySelectorAll('template[data-preloads]')) {
    const start = `_astro/${template.getAttribute('data-preloads')}.`;
    const script = Object.keys(scripts.imports).find((path) => path.startsWith(start));
    if (script === undefined) throw new Error(`No script starts with ${start}`);
    template.set_content(linksTo([...withImports(scripts, script)].filter((path) => !needed.has(path))));
  }
}

const linksTo = (paths: readonly string[]): string =>
  paths.map((path) => `<link rel="modulepreload" href="/${path}">`).join('');

/** A script and all that its imports lead to, in the order in which they are named. */
function withImports(scripts: ScriptGraph, script: string, found = new Set<string>()): Set<string> {
  if (found.has(script)) return found;
  found.add(script);
  for (const next of scripts.imports[script] ?? []) withImports(scripts, next, found);
  return found;
}
