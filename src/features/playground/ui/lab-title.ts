import { isStartingPoint } from '../model/new-lab.ts';
import type { PlaygroundLab } from '../model/playground-address.ts';
import type { Locale } from '../../../ui/words/index.ts';
import { sharingWords } from '../../../ui/words/sections/sharing.ts';
import { playgroundWords } from '../words/index.ts';

/** A saved lab's name as the user sees it. The names of starting points are IDs. */
export const displayName = (name: string, locale: Locale): string =>
  isStartingPoint(name) ? playgroundWords[locale].startingPoints[name].name : name;

/** The heading of a lab's page; undefined for a starting point, whose page is just the playground. */
export function labTitle({ name, title, start }: PlaygroundLab, locale: Locale): string | undefined {
  if (name !== undefined) return isStartingPoint(name) ? undefined : name;
  return title ?? (start ? sharingWords[locale].found : playgroundWords[locale].classLab);
}
