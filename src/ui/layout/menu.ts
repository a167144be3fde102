import { goToStep } from '../lesson/steps/go-to-step.ts';
import { partMissing } from '../offline/protocol.ts';
import { mark, markProgress } from './menu-marks.ts';
import * as css from './menu.module.css';

/* The menu: the steps of the page's lesson, and the content of the site's menu page. */

let loaded: Promise<HTMLElement> | undefined;

/** Loads the menu page's content, with addresses that are valid on this page. */
async function load(address: string): Promise<HTMLElement> {
  const answer = await fetch(address);
  if (!answer.ok) throw new Error(`${answer.status} ${address}`);
  const menu = new DOMParser()
    .parseFromString(await answer.text(), 'text/html')
    .querySelector<HTMLElement>(`.${css.menu}`)!;
  for (const link of menu.querySelectorAll('a')) {
    link.href = new URL(link.getAttribute('href')!, answer.url).href;
    if (link.href === location.href.replace(/[?#].*/, '')) link.setAttribute('aria-current', 'page');
  }
  // These are the targets of links to the menu page, where they would occur twice.
  for (const part of menu.querySelectorAll('[id]')) part.removeAttribute('id');
  return menu;
}

/** Fills the menu whenever it is opened. */
export function startMenu(): void {
  const dialog = document.querySelector<HTMLDialogElement>('#menu')!;
  const status = dialog.querySelector('p')!;
  const { page, done, failed } = dialog.dataset;
  const fill = async (): Promise<void> => {
    listSteps(dialog.querySelector('section')!, done!);
    try {
      const menu = await (loaded ??= load(page!));
      dialog.append(menu);
      // A page may have added a list of lessons of its own.
      for (const list of dialog.querySelectorAll<HTMLElement>('[data-begun]')) markProgress(list);
      status.textContent = '';
    } catch {
      loaded = undefined;
      status.textContent = failed!;
      dispatchEvent(new Event(partMissing));
    }
  };
  dialog.addEventListener('shown', () => void fill());
  if (dialog.open) void fill();
}

/** Lists the steps of the page's lesson, unless it has only one. */
function listSteps(place: HTMLElement, done: string): void {
  const steps = [...document.querySelectorAll<HTMLElement>('[data-step]:not([hidden])')];
  place.hidden = steps.length < 2;
  if (place.hidden) return;
  const items = steps.map((step, i) => {
    const item = document.createElement('li');
    const link = document.createElement('a');
    const number = document.createElement('span');
    number.className = css.no;
    number.textContent = String(i + 1);
    // A guide's sections aren't numbered.
    if (step.querySelector('[data-step-number]')) link.append(number);
    link.append(step.querySelector('h2')!.textContent);
    if ('now' in step.dataset) link.setAttribute('aria-current', 'step');
    if ('solved' in step.dataset) mark(link, '✓', done);
    if (!('closed' in step.dataset)) link.href = `#${step.id}`;
    link.addEventListener('click', (event) => {
      event.preventDefault();
      if (link.href) goToStep(step.id);
    });
    item.append(link);
    return item;
  });
  place.querySelector('ol')!.replaceChildren(...items);
}
