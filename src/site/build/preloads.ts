import type { HTMLElement } from 'node-html-parser';
import type { PageConfig } from '../state/page-config.ts';
import type { BuiltScripts } from './built-scripts.ts';
import { setAttributes } from './html.ts';

/**
 * Has a page with a lab ask for all that its prompt needs at once: the head names the lab's worker, which a script there
 * starts (Head.astro), all that the page's first script imports, and the lesson. Other scripts come after the prompt (AfterPrompt.astro).
 */
export function addPreloads(page: HTMLElement, scripts: BuiltScripts): void {
  // Scripts in templates wait for something else (dialogs.ts).
  const [first, ...others] = page
    .querySelectorAll('script[type="module"][src]')
    .filter((script) => !script.closest('template'));
  const lab = page.querySelector('#lab-page');
  if (!lab || !first) return;
  setAttributes(lab, { 'data-worker': `/${scripts.worker}` });
  for (const script of others) script.replaceWith(`<script data-later="${script.getAttribute('src')}"></script>`);
  const needed = scripts.withImports(first.getAttribute('src')!.slice(1));
  const lesson = scripts.lessons.get((JSON.parse(lab.rawText) as PageConfig).lesson ?? '');
  const [, ...imported] = lesson === undefined ? needed : scripts.withImports(lesson, needed);
  const links = imported.map((path) => `<link rel="modulepreload" href="/${path}">`);
  page.querySelector('head')!.insertAdjacentHTML('beforeend', links.join(''));
}
