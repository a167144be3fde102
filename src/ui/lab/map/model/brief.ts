import { code } from './code.ts';
import type { Shape } from './picture.ts';
import type { TaskRow } from './tasks.ts';

/* Lists that are cut short, for pictures that are about something else. */

/** The first few of some names, and how many more there are. */
export const listOf = (names: readonly string[], most: number): string =>
  names.slice(0, most).join(', ') + (names.length > most ? ` +${names.length - most}` : '');

/** How many of some tasks each service has: `web` ×3, `db` ×1. */
export function tallyOf(tasks: readonly TaskRow[], most: number): string {
  const names = tasks.map(({ task }) => task!.serviceName);
  return listOf(
    [...new Set(names)].map((name) => `${code(name)}\u00a0×${names.filter((each) => each === name).length}`),
    most,
  );
}

/** Some tasks as hexagons, up to a number. */
export const hexagonsOf = (tasks: readonly TaskRow[], most: number): Shape => ({
  is: 'row',
  shapes: [
    { is: 'tasks', tasks: tasks.slice(0, tasks.length > most ? most - 1 : most), size: 'small' },
    ...(tasks.length > most ? [{ is: 'text', text: `+${tasks.length - most + 1}` } as const] : []),
  ],
});
