import type { HTMLElement } from 'node-html-parser';
import type { PageConfig } from '../ui/lab/start/page-config.ts';
import { setAttributes } from './html.ts';
import type { ScriptGraph } from './toolkit.ts';

/**
 * Has a page with a lab ask for all that its prompt needs at once. The head names the lab's worker (see EarlyWorker.astro),
 * all that the page's first script imports, the lesson's checks, and the components that load with the page. Other scripts come
 * after the prompt (AfterPrompt.astro).
 *
 * A `<template data-preloads="NAME">` gets the links for a lazily loaded component, for the page to use if it will show that.
 */
export function addPreloads(page: HTMLElement, scripts: ScriptGraph): void {
  const lab = page.getElementById('lab-page');
  if (!lab) return;
  // Scripts in templates wait for something else (dialogs.ts).
  const [first, ...others] = page
    .getElementsByTagName('script')
    .filter(
      (script) => script.getAttribute('type') === 'module' && script.hasAttribute('src') && !script.closest('template'),
    );
  if (!first) return;
  setAttributes(lab, { 'data-worker': `/${scripts.worker}` });
  for (const script of others) script.replaceWith(`<script data-later="${script.getAttribute('src')}"></script>`);
  const needed = withImports(scripts, first.getAttribute('src')!.slice(1));
  const { lesson } = JSON.parse(lab.rawText) as PageConfig;
  if (lesson !== undefined) withImports(scripts, scripts.lessonBuilder, needed);
  const islands = page.getElementsByTagName('astro-island');
  for (const island of islands.filter((each) => each.getAttribute('client') === 'load'))
    for (const name of ['renderer-url', 'component-url'])
      withImports(scripts, island.getAttribute(name)!.slice(1), needed);
  page.querySelector('head')!.insertAdjacentHTML('beforeend', linksTo([...needed].slice(1)));
  for (const template of page.getElementsByTagName('template').filter((each) => each.hasAttribute('data-preloads'))) {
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
