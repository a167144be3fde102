import { code } from './code.ts';
import type { Shape } from './picture.ts';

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

export type Choice = Extract<Shape, { is: 'choice' }>;

/** A row of choices, if there's anything else to choose. */
export const choicesOf = (choices: readonly Choice[]): Shape[] =>
  choices.every(({ isChosen }) => isChosen) ? [] : [{ is: 'row', shapes: choices }];
