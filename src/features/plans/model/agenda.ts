import type { Text } from '../../../i18n/text.ts';
import type { Discussion, Who } from './plan.ts';

/* Moving through the plan of a class, changing it, and telling its times. */

/** One part of the plan that a class follows. */
export interface AgendaItem {
  /** `lesson` includes challenges, and `joining` is the time for learners to join. */
  readonly kind: 'lesson' | 'talk' | 'joining' | 'pause';
  readonly title: Text;
  readonly minutes: number;
  /** The folder of the lesson or challenge. */
  readonly folder?: string;
  /** By default all steps of the lesson. */
  readonly steps?: readonly string[];
  readonly who?: Who;
  readonly asks?: readonly Discussion[];
}

/** The plan that a class follows, as its teacher has arranged it, and where the class is in it. */
export interface Agenda {
  readonly items: readonly AgendaItem[];
  /** The index of the current item; the number of items once the class is over. */
  readonly at: number;
  /** When the current item began. If a teacher leaves this out, the server fills in its own time. */
  readonly since?: number;
}

export const agendaLimits = { items: 100, minutes: 600, title: 200 } as const;

/** A plan that a teacher can choose. */
export interface PlanChoice {
  readonly id: string;
  readonly title: string;
  readonly items: readonly AgendaItem[];
}

const minute = 60_000;

/** Learners open the lesson of such an item. A demo runs on the teacher's screen only. */
export const isForLearners = (item: AgendaItem): item is AgendaItem & { readonly folder: string } =>
  item.folder !== undefined && item.who !== 'shown';

/** The first lesson or challenge that learners open, from an index on. */
export const nextForLearners = (
  items: readonly AgendaItem[],
  from = 0,
): (AgendaItem & { folder: string }) | undefined => items.slice(from).find(isForLearners);

/** What the plan has for learners after a lesson. For a lesson that it doesn't have, that's where the class is. */
export function itemAfter({ items, at }: Agenda, folder: string): (AgendaItem & { folder: string }) | undefined {
  const coming = items.findIndex((item, i) => i >= at && item.folder === folder);
  const own = coming >= 0 ? coming : items.findLastIndex((item) => item.folder === folder);
  return nextForLearners(items, own >= 0 ? own + 1 : at);
}

/** Swaps an item with the one after it. The class stays with its current item. */
export function withSwap(agenda: Agenda, first: number): Agenda {
  const { items, at } = agenda;
  const [a, b] = [items[first], items[first + 1]];
  if (!a || !b) return agenda;
  const moved = at === first ? at + 1 : at === first + 1 ? first : at;
  return { ...agenda, items: items.toSpliced(first, 2, b, a), at: moved };
}

/** Drops an item. If it's the current one, the class goes on with the next, whose clock has yet to start. */
export function withoutItem(agenda: Agenda, index: number): Agenda {
  const items = agenda.items.toSpliced(index, 1);
  return index === agenda.at ? { items, at: index } : { ...agenda, items, at: agenda.at - (index < agenda.at ? 1 : 0) };
}

/** Whole minutes until the current item is due to end; negative once it runs over. */
export function minutesLeft({ items, at, since }: Agenda, now: number): number | undefined {
  const item = items[at];
  return item && since !== undefined ? item.minutes - Math.max(0, Math.floor((now - since) / minute)) : undefined;
}

/**
 * When each item begins, and last when the class ends; undefined for items that are over. An item that runs over delays
 * all later ones.
 */
export function startTimes({ items, at, since }: Agenda, now: number): (number | undefined)[] {
  const times: (number | undefined)[] = items.slice(0, at).map(() => undefined);
  let time = since ?? now;
  for (const { minutes } of items.slice(at)) {
    times.push(time);
    time = Math.max(now, time + minutes * minute);
  }
  return [...times, time];
}
