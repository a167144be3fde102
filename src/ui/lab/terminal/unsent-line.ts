import { inCourse } from '../../storage/course-storage.ts';
import { tabStore } from '../../storage/safe-store.ts';

/*
 * Keeps the text of a phone's input field through a reload. The saved lab has only what the shell was given. A tab keeps
 * one line, for the page and the profile in which it was typed.
 */

interface UnsentLine {
  readonly page: string;
  readonly text: string;
}

const key = 'swarmbox:unsent-line';
const thisPage = (): string => inCourse(location.pathname);

export const readUnsentLine = (): string =>
  tabStore.readJson(key, ({ page, text }: UnsentLine) => (page === thisPage() ? text : undefined)) ?? '';

export function keepUnsentLine(text: string): void {
  if (text !== readUnsentLine()) tabStore.writeJson(key, text === '' ? undefined : { page: thisPage(), text });
}
