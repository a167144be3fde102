import { isGrowing } from '../embedded/growing.ts';
import { placeQuery } from '../offline/protocol.ts';

/* An experiment opens in a frame of its own, so that neither it nor its Take over can touch the page's lab. */

/** The message by which that frame asks to be closed. */
export const closeMessage = 'swarmbox:close-experiment';

/** In pixels. Over a smaller lab, an experiment takes the whole window instead. */
const leastRoom = { width: 560, height: 440 };

/**
 * Makes the buttons of the text's experiments work, and prints their stills.
 * @returns a function that closes the open experiment
 */
export function openExperiments(until: AddEventListenerOptions = {}): () => void {
  const close = (): void => document.querySelector<HTMLDialogElement>('.experiment-dialog')?.close();
  const onClick = (event: MouseEvent): void => {
    const target = event.target instanceof Element ? event.target : undefined;
    // These act on the lab, so the reader has to see it.
    if (target?.closest('[data-run], [data-power], [data-edit], [data-visit]')) return close();
    const link = target?.closest<HTMLAnchorElement>('a[data-experiment]');
    if (!link || event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    close();
    open(link);
  };
  document.addEventListener('click', onClick, until);
  addEventListener('beforeprint', showStills, until);
  addEventListener('afterprint', hideStills, until);
  return close;
}

function showStills(): void {
  if (document.querySelector('noscript + .experiment-still')) return;
  for (const each of document.querySelectorAll('.experiment-card noscript'))
    each.insertAdjacentHTML('afterend', each.textContent);
}

function hideStills(): void {
  for (const each of document.querySelectorAll('noscript + .experiment-still')) each.remove();
}

function open(link: HTMLAnchorElement): void {
  const { experiment: title = '', close: label = '' } = link.dataset;
  const lab = document.querySelector<HTMLElement>('.lab');
  const hasRoom = (): boolean =>
    lab?.checkVisibility({ visibilityProperty: true }) === true &&
    lab.offsetWidth >= leastRoom.width &&
    lab.offsetHeight >= leastRoom.height;
  const place = isGrowing() ? 'text' : hasRoom() ? 'lab' : 'window';
  const theme = document.documentElement.dataset['theme'] ?? 'auto';
  const query = new URLSearchParams({ theme, [placeQuery]: place });
  const frame = Object.assign(document.createElement('iframe'), { title, src: `${link.href}?${query}` });
  const button = Object.assign(document.createElement('button'), { className: 'btn s', textContent: label });
  const header = document.createElement('header');
  header.append(Object.assign(document.createElement('b'), { textContent: title }), button);
  const dialog = Object.assign(document.createElement('dialog'), { className: 'experiment-dialog', ariaLabel: title });
  dialog.dataset['place'] = place;
  dialog.append(header, frame);
  if (place === 'text') link.closest('.experiment-card')!.after(dialog);
  else document.body.append(dialog);

  const closed = new AbortController();
  const until = { signal: closed.signal };
  const close = (): void => dialog.close();
  button.onclick = close;
  dialog.onkeydown = ({ key }) => key === 'Escape' && close();
  addEventListener(
    'message',
    ({ source, data }) => source === frame.contentWindow && data === closeMessage && close(),
    until,
  );
  const sizes = new ResizeObserver(() => {
    const { top, left, width, height } = lab!.getBoundingClientRect();
    dialog.style.cssText = hasRoom()
      ? `inset: ${top}px auto auto ${left}px; width: ${width}px; height: ${height}px`
      : '';
  });
  if (place === 'lab') {
    lab!.inert = true;
    sizes.observe(lab!);
  }
  dialog.onclose = () => {
    closed.abort();
    sizes.disconnect();
    dialog.remove();
    if (lab && !document.querySelector('.experiment-dialog')) lab.inert = false;
  };
  if (place === 'window') dialog.showModal();
  else dialog.show();
}
