import { signal } from '@preact/signals';
import type { notStored as original, SavedLab } from '../../../site/state/saved-labs.ts';

export type { SavedLab };

export const notStored: typeof original = signal(undefined);

export const build = '';

let recorded: SavedLab | undefined;

/** Makes the next lab begin in the state of this one. */
export function beginWith(saved: SavedLab): void {
  recorded = saved;
}

export const isFirstVisit = (): boolean => false;
export const loadLab = (): Promise<SavedLab | undefined> => Promise.resolve(recorded);
export const saveLab = (): Promise<unknown> => Promise.resolve();
export const withStore = (): Promise<undefined> => Promise.resolve(undefined);
export const setAside = (): Promise<void> => Promise.resolve();
