import * as css from './top.module.css';

/*
 * Opens the dialogs of the top bar. The content of a dialog is loaded when it is first opened: its scripts are in a
 * template, where the browser does not run them. The event `shown` tells them of later openings.
 */

/** Puts the scripts of a dialog into the page, which makes the browser load them. */
function runScripts(dialog: HTMLDialogElement): void {
  const template = dialog.querySelector('template');
  if (!template) return;
  const scripts = document.importNode(template.content, true);
  for (const script of scripts.querySelectorAll('script'))
    script.addEventListener('error', () => {
      dialog.querySelector('[role="status"]')!.textContent = dialog.dataset['failed']!;
      // Keep the template, so that the next opening can try again.
      dialog.append(template);
    });
  template.remove();
  document.head.append(scripts);
}

/** @param opener the pressed button or link: `data-opens` names its dialog, and `data-part` the part to show */
function open(opener: HTMLElement): void {
  const dialog = document.getElementById(opener.dataset['opens']!) as HTMLDialogElement;
  opener.removeAttribute('aria-busy');
  if (dialog.open) return;
  const { part, title } = opener.dataset;
  if (part !== undefined) {
    dialog.dataset['part'] = part;
    dialog.querySelector('header b')!.textContent = title!;
    dialog.style.setProperty('--opener-left', `${opener.getBoundingClientRect().left}px`);
  }
  dialog.showModal();
  opener.setAttribute('aria-expanded', 'true');
  let next: HTMLElement | undefined;
  dialog.onclick = ({ target, clientX, clientY }) => {
    if (target !== dialog && !(target as Element).closest('a, [data-close]')) return;
    const isBackdrop = target === dialog && clientY < dialog.getBoundingClientRect().top;
    dialog.close();
    // The top bar is inert behind a dialog, but one click should lead from a menu to the next.
    const entry = isBackdrop
      ? document.elementFromPoint(clientX, clientY)?.closest<HTMLElement>(`.${css.top} nav a`)
      : null;
    if (entry && entry !== opener) next = entry;
  };
  const onClose = (): void => {
    opener.setAttribute('aria-expanded', 'false');
    next?.focus();
    next?.click();
  };
  dialog.addEventListener('close', onClose, { once: true });
  dialog.dispatchEvent(new Event('shown'));
  runScripts(dialog);
}

export function startDialogs(): void {
  const openers = document.querySelectorAll<HTMLElement>('[data-opens]');
  // Listen on the document, after the script that marks a button as busy and keeps an earlier press: see
  // EarlyClicks.astro.
  document.addEventListener('click', (event) => {
    const { target, ctrlKey, metaKey, shiftKey, altKey } = event;
    if (!(target instanceof Element) || ctrlKey || metaKey || shiftKey || altKey) return;
    const opener = target.closest<HTMLElement>('[data-opens]');
    if (!opener) return;
    event.preventDefault();
    open(opener);
  });
  for (const opener of openers) if (opener.hasAttribute('aria-busy')) open(opener);
  addEventListener('keydown', (event) => {
    if (!(event.ctrlKey || event.metaKey) || event.key !== 'k' || event.target instanceof HTMLTextAreaElement) return;
    event.preventDefault();
    open(document.querySelector('[data-opens="search"]')!);
  });
}
