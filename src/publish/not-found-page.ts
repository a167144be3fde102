import type { HTMLElement } from 'node-html-parser';

/** The parts of a page's body that have words in them. */
const parts = '.skip-links_skip, .app_app';

/**
 * Servers have one page for all missing addresses, so it carries a version of itself for each language. The script in
 * 404.astro shows the one that the address names, or else the one that the reader prefers.
 */
export function addTranslation(page: HTMLElement, language: string, translated: HTMLElement): void {
  // The page's own copies of these run in any case.
  for (const script of translated.querySelectorAll('script[type="module"]'))
    if (!script.closest('template')) script.remove();
  const title = translated.querySelector('title')!.toString();
  const content = translated.querySelectorAll(parts).join('');
  const template = `<template lang="${language}">${title}${content}</template>`;
  page.querySelector('body')!.insertAdjacentHTML('afterbegin', template);
}
