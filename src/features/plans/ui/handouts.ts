import { qrShapes } from '../../../ui/controls/qr-shapes.ts';
import * as css from './plans.module.css';
import * as sharingCss from '../../../ui/sharing/sharing.module.css';

/** Writes each lesson's address on its sheet, as text and as a QR code. Only the browser knows where the site is. */
function showAddresses(): void {
  if (/(^|\.)localhost$|^(127\.[\d.]+|0\.0\.0\.0|\[::1?\])$/.test(location.hostname))
    document.querySelector<HTMLElement>(`.${css.handoutTools} .${css.onlyHere}`)!.hidden = false;
  for (const link of document.querySelectorAll<HTMLAnchorElement>('[data-address]')) {
    link.textContent = link.href;
    const place = link.closest(`.${css.handoutHead}`)!.appendChild(document.createElement('div'));
    // Without Preact, which would bring the lab's scripts with it.
    const { viewBox, content } = qrShapes(link.href);
    place.innerHTML = `<svg class="${sharingCss.qr}" viewBox="${viewBox}" role="img">${content}</svg>`;
    place.firstElementChild!.setAttribute('aria-label', link.dataset['address']!);
  }
}

/** Shows the chosen lessons. The address keeps the choice as `?lessons=ID,ID`, and gives their order. */
function chooseLessons(boxes: readonly HTMLInputElement[]): void {
  const named = (new URLSearchParams(location.search).get('lessons') ?? '').split(',');
  let chosen = [...new Set(named)].filter((id) => boxes.some(({ value }) => value === id));
  if (chosen.length === 0) chosen = boxes.map(({ value }) => value);
  const parts = [
    ...document.querySelectorAll<HTMLElement>(
      `:is(.${css.handouts}, .${css.questionSheet}, .${css.answerKey}) [data-lesson]`,
    ),
  ];
  const show = (): void => {
    for (const part of parts) part.hidden = !chosen.includes(part.dataset['lesson']!);
    for (const id of chosen)
      for (const part of parts) if (part.dataset['lesson'] === id) part.parentElement!.append(part);
  };
  for (const box of boxes) {
    box.checked = chosen.includes(box.value);
    box.addEventListener('change', () => {
      chosen = box.checked ? [...chosen, box.value] : chosen.filter((id) => id !== box.value);
      history.replaceState(history.state, '', `?lessons=${chosen.join(',')}`);
      show();
    });
  }
  show();
}

/** Connects the controls of a handout or booklet. */
export function startHandouts(): void {
  showAddresses();
  document.querySelector('[data-print]')!.addEventListener('click', () => print());
  const boxes = [...document.querySelectorAll<HTMLInputElement>(`.${css.handoutTools} [name="lesson"]`)];
  if (boxes.length > 0) chooseLessons(boxes);
}
