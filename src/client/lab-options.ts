import type { LabHeader, LabPort, View } from '../lab/index.ts';
import type { Walkthrough } from '../lessons/run/walkthrough.ts';
import type { CrashNotes } from './crash-guard.ts';
import type { Micros } from './phase.ts';
import type { TabChannel } from './storage/autosave.ts';
import type { LabStore } from './storage/lab-store.ts';
import type { SavedLab, Snapshot } from './storage/saved-lab.ts';

export interface LabOptions {
  readonly header: LabHeader;
  /** The name under which the lab is saved. */
  readonly name: string;
  /** Starts an emulator. */
  readonly connect: () => LabPort;
  readonly store: LabStore;
  /** Connects the tabs that share the store. */
  readonly tabs?: TabChannel | undefined;
  /** The state in which the lab begins, also after a reset: a shared lab, for example. */
  readonly start?: SavedLab | undefined;
  /** The moment of `start` at which the lab opens, paused. By default it opens at the end, and runs. */
  readonly startAt?: Micros | undefined;
  /** Whether the lab refuses all input, because it belongs to someone else. Its timeline still works. */
  readonly isReadOnly?: boolean | undefined;
  readonly crashNotes?: CrashNotes | undefined;
}

/** What a page does with its lab besides running it. */
export interface LabPlan {
  /** Whether no saved lab is expected. A new lab then starts at once, instead of waiting for storage. */
  readonly isFirstVisit?: boolean;
  /** Whether the page wants to continue this saved lab. By default it does. */
  readonly accepts?: (saved: SavedLab) => boolean;
  /** Sets up each new lab. */
  readonly setUp?: (view: View) => Walkthrough<unknown>;
  /** What the page shows of the lab, to be saved with it. */
  readonly snapshot?: () => Snapshot;
}
