import { isGrowing } from '../embedded/growing.ts';
import { placeQuery } from '../offline/protocol.ts';
import * as css from './card.module.css';
import * as workCss from '../lab/work.module.css';

/* An experiment opens in a frame of its own, so that neither it nor its Take over can touch the page's lab. */

/** The message by which that frame asks to be closed. */
export const closeMessage = 'swarmbox:close-experiment';

/** In pixels. Over a smaller lab, an experiment takes the whole window instead. */
const leastRoom = { width: 560, height: 440 };

const findDialog = (): HTMLDialogElement | null => document.querySelector(`.${css.experimentDialog}`);

/**
 * Makes the buttons of the text's experiments work, and prints their stills. A closed experiment stays as the reader left
 * it until another one is opened.
 *
 * @returns a function that ends the latest experiment
 */
export function openExperiments(until: AddEventListenerOptions = {}): () => void {
  const onClick = (event: MouseEvent): void => {
    const target = event.target instanceof Element ? event.target : undefined;
    // These act on the lab, so the reader has to see it.
    if (target?.closest('[data-run], [data-finish], [data-power], [data-edit], [data-visit]'))
      return findDialog()?.close();
    const link = target?.closest<HTMLAnchorElement>('a[data-experiment]');
    if (!link || event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    if (findDialog()?.dataset['href'] !== link.href) discard();
    show(findDialog() ?? createDialog(link), link);
  };
  const onMessage = ({ source, data }: MessageEvent): void => {
    if (data === closeMessage && source === findDialog()?.querySelector('iframe')!.contentWindow) findDialog()!.close();
  };
  document.addEventListener('click', onClick, until);
  addEventListener('message', onMessage, until);
  addEventListener('beforeprint', showStills, until);
  addEventListener('afterprint', hideStills, until);
  return discard;
}

function discard(): void {
  findDialog()?.close();
  findDialog()?.remove();
}

function showStills(): void {
  if (document.querySelector(`noscript + .${css.experimentStill}`)) return;
  for (const each of document.querySelectorAll(`.${css.experimentCard} noscript`))
    each.insertAdjacentHTML('afterend', each.textContent);
}

function hideStills(): void {
  for (const each of document.querySelectorAll(`noscript + .${css.experimentStill}`)) each.remove();
}

const findLab = (): HTMLElement | null => document.querySelector(`.${workCss.lab}`);

function placeNow(): 'text' | 'lab' | 'window' {
  if (isGrowing()) return 'text';
  const lab = findLab();
  const isShown = lab?.checkVisibility({ visibilityProperty: true });
  return isShown && lab!.offsetWidth >= leastRoom.width && lab!.offsetHeight >= leastRoom.height ? 'lab' : 'window';
}

function createDialog(link: HTMLAnchorElement): HTMLDialogElement {
  const { experiment: title = '', close: label = '' } = link.dataset;
  const query = new URLSearchParams({
    theme: document.documentElement.dataset['theme'] ?? 'auto',
    [placeQuery]: placeNow(),
  });
  const frame = Object.assign(document.createElement('iframe'), { title, src: `${link.href}?${query}` });
  const button = Object.assign(document.createElement('button'), { className: 'btn s', textContent: label });
  const header = document.createElement('div');
  header.append(Object.assign(document.createElement('b'), { textContent: title }), button);
  const dialog = Object.assign(document.createElement('dialog'), { className: css.experimentDialog, ariaLabel: title });
  dialog.dataset['href'] = link.href;
  dialog.append(header, frame);
  button.addEventListener('click', () => dialog.close());
  dialog.addEventListener('keydown', ({ key }) => key === 'Escape' && dialog.close());
  if (isGrowing()) link.closest(`.${css.experimentCard}`)!.after(dialog);
  else document.body.append(dialog);
  return dialog;
}

function show(dialog: HTMLDialogElement, link: HTMLElement): void {
  if (dialog.open) return dialog.querySelector('iframe')!.focus();
  const [place, lab] = [placeNow(), findLab()];
  dialog.dataset['place'] = place;
  const sizes = new ResizeObserver(() => {
    const { top, left, width, height } = lab!.getBoundingClientRect();
    const cover = `inset: ${top}px auto auto ${left}px; width: ${width}px; height: ${height}px`;
    dialog.style.cssText = placeNow() === 'lab' ? cover : '';
  });
  if (place === 'lab') {
    lab!.inert = true;
    sizes.observe(lab!);
  }
  const onClose = (): void => {
    sizes.disconnect();
    dialog.style.cssText = '';
    if (lab && !findDialog()?.open) lab.inert = false;
    // The focus may have been in the frame, from where the browser doesn't return it.
    if (document.activeElement === document.body || dialog.contains(document.activeElement))
      link.focus({ preventScroll: true });
  };
  dialog.addEventListener('close', onClose, { once: true });
  if (place === 'window') dialog.showModal();
  else dialog.show();
  if (place === 'window' && window === top) closeOnBack(dialog);
}

/** What fills the window looks like another page, so Back has to lead to the lesson. */
function closeOnBack(dialog: HTMLDialogElement): void {
  const ended = new AbortController();
  const once = (target: EventTarget, type: string, act: () => void): void =>
    target.addEventListener(type, () => (ended.abort(), act()), { signal: ended.signal });
  history.pushState(history.state, '');
  once(window, 'popstate', () => dialog.close());
  once(dialog, 'close', () => history.back());
}
