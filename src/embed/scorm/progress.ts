import { hasWorkedOn } from '../../lessons/model/revisions.ts';

/* A learner's progress in a lesson, as the learning system stores and shows it. */

export interface SavedProgress {
  /** The IDs of the solved steps, of any revision of the lesson. */
  readonly solved: readonly string[];
  /** Those of them that were solved after the page had shown the solution. */
  readonly shown: readonly string[];
  /** If the lesson has several revisions, the one in which the learner began. */
  readonly began?: number;
  /** The files that passed a project, compressed. */
  readonly files?: string;
}

/** The most characters that SCORM 1.2 stores for a package (`cmi.suspend_data`). */
export const storageLimit = 4096;

const format = '1';
/** Stands behind a step whose solution was shown. */
const shownMark = '*';
/** Stands before the files. */
const filesMark = '~';

/** The files are left out if there's no room for them. */
export function writeProgress({ solved, shown, began, files }: SavedProgress): string {
  const steps = solved.map((step) => (shown.includes(step) ? step + shownMark : step));
  const text = [format, ...(began ? [`@${began}`] : []), ...steps].join(' ');
  const whole = `${text} ${filesMark}${files}`;
  return files !== undefined && whole.length <= storageLimit ? whole : text;
}

/** Reads stored progress. For an invalid text, no step counts as solved. */
export function readProgress(text: string, steps: readonly string[]): SavedProgress {
  const [version, ...stored] = text.trim().split(/\s+/);
  if (version !== format) return { solved: [], shown: [] };
  const shown = steps.filter((step) => stored.includes(step + shownMark));
  const files = stored.find((word) => word.startsWith(filesMark))?.slice(1);
  const began = Number(/^@(\d+)$/.exec(stored[0] ?? '')?.[1]);
  return {
    solved: steps.filter((step) => stored.includes(step) || shown.includes(step)),
    shown,
    ...(began && { began }),
    ...(files && { files }),
  };
}

/** The better result of each step. */
export function mergeProgress(first: SavedProgress, second: SavedProgress): SavedProgress {
  const solved = [...new Set([...first.solved, ...second.solved])];
  const isUnaided = (step: string): boolean =>
    [first, second].some((each) => each.solved.includes(step) && !each.shown.includes(step));
  return { ...second, ...first, solved, shown: solved.filter((step) => !isUnaided(step)) };
}

/** The score, 0 to 100: the share of these steps that is solved. One whose solution was shown counts half. */
export function scoreOf({ solved, shown }: SavedProgress, steps: readonly string[]): number {
  const count = (ids: readonly string[]): number => steps.filter((step) => ids.includes(step)).length;
  return Math.round((100 * (count(solved) - count(shown) / 2)) / steps.length);
}

/**
 * The score, and whether the lesson is complete. Someone who began an earlier revision of the lesson loses nothing by
 * working on the current one.
 *
 * @param revisions the step IDs of every revision, oldest first
 */
export function resultOf(
  progress: SavedProgress,
  revisions: readonly (readonly string[])[],
): { score: number; isComplete: boolean } {
  const counted = revisions.filter((_, i) => hasWorkedOn(revisions, i + 1, progress.solved, progress.began));
  return {
    score: Math.max(...counted.map((steps) => scoreOf(progress, steps))),
    isComplete: counted.some((steps) => steps.every((step) => progress.solved.includes(step))),
  };
}

/**
 * The step with which a learner goes on: the last one that was open or, if it is solved, the next unsolved one. Undefined
 * for a lesson that has not begun.
 */
export function stepToOpen(place: string, { solved }: SavedProgress, steps: readonly string[]): string | undefined {
  const at = steps.indexOf(place);
  if (at < 0) return undefined;
  return [...steps.slice(at), ...steps.slice(0, at)].find((step) => !solved.includes(step)) ?? place;
}

/** A span as SCORM 1.2 writes it (CMITimespan): `0001:02:03.45`. */
export function timespan(milliseconds: number): string {
  const hundredths = Math.min(Math.floor(milliseconds / 10), 9999 * 360_000);
  const part = (unit: number, size: number): string =>
    String(Math.floor(hundredths / unit) % (size === 4 ? 10_000 : 60)).padStart(size, '0');
  return `${part(360_000, 4)}:${part(6_000, 2)}:${part(100, 2)}.${String(hundredths % 100).padStart(2, '0')}`;
}
