import type { AgendaItem } from '../model/agenda.ts';
import { present } from './slides/presentation.ts';

/** Makes the links to slides on a plan's page start the plan at their part. `data-present` is `DAY-PART`, both from 1. */
export function presentOnClick(): void {
  for (const link of document.querySelectorAll<HTMLElement>('[data-present]')) {
    const [day, part] = link.dataset['present']!.split('-');
    const items = JSON.parse(
      document.querySelector<HTMLElement>(`[data-day="${day}"]`)!.dataset['items']!,
    ) as AgendaItem[];
    // A link can also be opened in another tab, with the middle button or from its menu.
    for (const type of ['click', 'auxclick', 'contextmenu'])
      link.addEventListener(type, () => present({ items, at: Number(part) - 1, since: Date.now() }));
  }
}
