import { currentAgenda, watchAgenda, type ListedTask, type ScheduledTask } from '../model/reviews.ts';
import { fill, type Locale } from '../../../ui/words/index.ts';
import { reviewWords } from '../words/index.ts';
import { inDays, summaryOf } from './due-words.ts';
import * as css from './review.module.css';

/** Fills the lists of ReviewList.astro, and keeps them up to date. */
export function startList(root: HTMLElement): void {
  const tasks = JSON.parse(root.dataset['tasks']!) as ListedTask[];
  const locale = root.dataset['locale'] as Locale;
  const find = (selector: string): HTMLElement => root.querySelector(selector)!;
  const rows = new Map([...root.querySelectorAll('li')].map((row) => [row.dataset['task'], row]));
  const rowOf = (task: ScheduledTask, isToday: boolean): HTMLElement => {
    const row = rows.get(task.lesson)!;
    row.classList.toggle(css.done, task.isReviewedToday);
    row.querySelector(`.${css.when}`)!.textContent = stateOf(task, isToday, locale);
    return row;
  };
  let shown = '';
  watchAgenda(() => {
    const agenda = currentAgenda(tasks);
    // Moving a row takes the focus from it, and cancels a click.
    if (shown === JSON.stringify(agenda)) return;
    shown = JSON.stringify(agenda);
    const { today, later } = agenda;
    find('[role=status]').textContent = summaryOf(agenda, locale);
    find('[data-today]').replaceChildren(...today.map((task) => rowOf(task, true)));
    find('[data-later-tasks] ol').replaceChildren(...later.map((task) => rowOf(task, false)));
    find('[data-today]').hidden = find('[data-start]').hidden = today.length === 0;
    find('[data-lessons]').hidden = today.length > 0;
    find('[data-later-tasks]').hidden = later.length === 0;
    if (today[0]) find('[data-start]').setAttribute('href', rows.get(today[0].lesson)!.querySelector('a')!.href);
  });
}

function stateOf({ dueIn, hints = 0, isReviewedToday }: ScheduledTask, isToday: boolean, locale: Locale): string {
  const w = reviewWords[locale];
  if (isToday) return hints > 0 ? w.neededHelp : '';
  if (dueIn <= 0) return w.waiting;
  return fill(isReviewedToday ? w.solvedToday : w.dueLater, { when: inDays(dueIn, locale) });
}
