import type { Page } from '@playwright/test';

/** Collects a page's uncaught errors and logged errors, those of its frames included. */
export function watchErrors(page: Page): string[] {
  const errors: string[] = [];
  page.on('pageerror', ({ message }) => errors.push(`page error: ${message}`));
  page.on('console', (message) => {
    // The 404 page is missing on purpose, and pages ask whether there's a class server.
    const isExpected = message.text().startsWith('Failed to load resource') && message.location().url.endsWith('/');
    if (message.type() === 'error' && !isExpected)
      errors.push(`page error: ${message.text()} (${message.location().url})`);
  });
  return errors;
}

/** Runs in the page. Reports the page, its main pane or a dialog if it scrolls sideways, with the text that sticks out. */
function sidewaysScrolling(): string[] {
  const scrolls = (element: Element): boolean => /auto|scroll/.test(getComputedStyle(element).overflowX);
  const panes = [document.documentElement, ...[...document.querySelectorAll('main, dialog[open]')].filter(scrolls)];
  return panes.flatMap((pane) => {
    const excess = pane.scrollWidth - pane.clientWidth;
    if (excess <= 0) return [];
    const edge = pane.getBoundingClientRect().left + pane.scrollWidth;
    const distance = (element: Element): number => Math.abs(element.getBoundingClientRect().right - edge);
    const widest = [...pane.querySelectorAll('*')].reduce((a, b) => (distance(b) <= distance(a) ? b : a), pane);
    const text = widest.textContent.trim().slice(0, 80);
    return [`<${pane.localName}> scrolls sideways by ${excess} px, near <${widest.localName}> "${text}"`];
  });
}

/** Runs in the page. Reports visible text with a value that isn't text, or with a placeholder that wasn't filled. */
function brokenText(): string[] {
  const value = /\bundefined\b|\bNaN|\[object \w+\]/;
  // {name} or {n|task|tasks}, but neither {{.Name}}, {{end}}, ${TAG} nor curl's %{http_code}.
  const placeholder = /(?<![{$%])\{[A-Za-z]\w*(?:\|[^{}]*)?\}/;
  const found: string[] = [];
  const check = (element: Element, text: string): void => {
    // Blocks of code have braces of their own, as in awk '{print}'.
    const isCode = element.closest('pre, .xterm, .cm-content, .monaco-editor') !== null;
    const match = value.exec(text) ?? (isCode ? null : placeholder.exec(text));
    if (!match || !element.checkVisibility({ visibilityProperty: true })) return;
    found.push(`shows ${match[0]} in "${text.slice(Math.max(0, match.index - 40), match.index + 60).trim()}"`);
  };
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) check(walker.currentNode.parentElement!, walker.currentNode.textContent!);
  for (const input of document.querySelectorAll('input')) check(input, input.value || input.placeholder);
  for (const select of document.querySelectorAll('select')) check(select, select.selectedOptions[0]?.text ?? '');
  return found;
}

/** What is visibly wrong with a page and its frames at this moment. */
export async function visibleFaults(page: Page): Promise<string[]> {
  const faults: string[] = [];
  // A frame that is loaded lazily has no document to ask.
  for (const frame of page.frames().filter((each) => each.url() !== '')) {
    const found = [...(await frame.evaluate(sidewaysScrolling)), ...(await frame.evaluate(brokenText))];
    faults.push(...found.map((fault) => (frame.parentFrame() ? `in a frame: ${fault}` : fault)));
  }
  return faults;
}
