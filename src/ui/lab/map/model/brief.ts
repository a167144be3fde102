import { code } from './code.ts';
import type { Shape } from './picture.ts';
import type { TaskRow } from './tasks.ts';

/* Lists that are cut short, for pictures that are about something else. */

/** The first few of some names, and how many more there are. */
export const listOf = (names: readonly string[], most: number): string =>
  names.slice(0, most).join(', ') + (names.length > most ? ` +${names.length - most}` : '');

/** Each name once, with how often it occurs: `web` ×3, `db`. */
export function countedNames(names: readonly string[], most: number): string {
  const counted = (name: string): string => {
    const n = names.filter((each) => each === name).length;
    return n > 1 ? `${code(name)}\u00a0×${n}` : code(name);
  };
  return listOf([...new Set(names)].map(counted), most);
}

/** How many of some tasks each service has. */
export function tallyOf(tasks: readonly TaskRow[], most: number): string {
  const names = tasks.map(({ task }) => task!.serviceName);
  return countedNames(names, most);
}

/** Some tasks as hexagons, up to a number. */
export const hexagonsOf = (tasks: readonly TaskRow[], most: number): Shape => ({
  is: 'row',
  shapes: [
    { is: 'tasks', tasks: tasks.slice(0, tasks.length > most ? most - 1 : most), size: 'small' },
    ...(tasks.length > most ? [{ is: 'text', text: `+${tasks.length - most + 1}` } as const] : []),
  ],
});

export type Choice = Extract<Shape, { is: 'choice' }>;

/** About as many letters fit into a row of choices. Each choice's hexagon and padding count as six. */
const lettersInRow = 100;

/** One row of choices, if there's anything to choose. Too many are cut down to the chosen one and its neighbors. */
export function choicesOf(choices: readonly Choice[]): Shape[] {
  if (choices.length < 2) return [];
  const chosen = choices.findIndex(({ isChosen }) => isChosen);
  const widthOf = (some: readonly Choice[]): number => some.reduce((sum, { text }) => sum + text.length + 4, 0);
  let [from, to] = [0, choices.length];
  while (to - from > 3 && widthOf(choices.slice(from, to)) > lettersInRow) {
    if (chosen - from >= to - chosen) from++;
    else to--;
  }
  const hidden = choices.length - (to - from);
  const more: Shape[] = hidden > 0 ? [{ is: 'text', text: `+${hidden}`, tone: 'quiet' }] : [];
  return [{ is: 'row', shapes: [...choices.slice(from, to), ...more] }];
}
