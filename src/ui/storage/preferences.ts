/* The learner's preferences, in localStorage: sizes of panes. Without storage they last as long as the page. */

const key = (name: string): string => `swarmbox:${name}`;

function attempt<T>(work: () => T): T | undefined {
  try {
    return work();
  } catch {
    return undefined;
  }
}

export const preference = (name: string): string | undefined =>
  attempt(() => localStorage.getItem(key(name))) ?? undefined;

export function savePreference(name: string, value: string): void {
  attempt(() => localStorage.setItem(key(name), value));
}

export function removePreference(name: string): void {
  attempt(() => localStorage.removeItem(key(name)));
}
