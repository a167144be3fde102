import * as z from 'zod/mini';
import { count, read } from '../../validation/read.ts';
import { mergeProgress, storedProgress } from '../../lessons/model/progress.ts';
import { jsonIn } from '../../text/json.ts';
import { markedStep, startsWith, stepsIn } from '../script.ts';
import type { KeyValueStore, LabTransaction } from './backend.ts';
import { applyWrite } from './lab-write.ts';
import { progressKey, progressPrefix } from './progress-store.ts';
import { mergeHistories, parseHistory, reviewPrefix } from './review-history.ts';
import { isSolutionKey, parseEarlierKey, type SavedLab } from './saved-lab.ts';

/* The rules for uniting the work of two browsers, whether it travels in a file or through a class server. */

const shift = z.object({ opened: count, finished: z.array(z.unknown()) });

const storedShift = (text: string): z.infer<typeof shift> => read(shift, jsonIn(text)) ?? { opened: 0, finished: [] };

/** Unites two values of a key. Progress, reviews and shifts only move forward, and in all else `preferred` stays. */
export function mergeValues(key: string, preferred: string, other: string): string {
  if (key.startsWith(reviewPrefix)) return JSON.stringify(mergeHistories(parseHistory(preferred), parseHistory(other)));
  if (key.startsWith(progressPrefix)) {
    const lesson = key.slice(progressPrefix.length);
    return JSON.stringify(mergeProgress(storedProgress(preferred, lesson), storedProgress(other, lesson)));
  }
  if (!key.startsWith('swarmbox:shift:')) return preferred;
  const [a, b] = [storedShift(preferred), storedShift(other)];
  const finished = [...a.finished, ...b.finished.slice(a.finished.length)];
  return JSON.stringify({ ...a, opened: Math.max(a.opened, b.opened), finished });
}

const addsNothing = (name: string, lab: SavedLab, own: SavedLab): boolean =>
  isSolutionKey(name) || (startsWith(own, lab) && own.now >= lab.now);

/** Whether `addLab` would put a lab in the place of this browser's own. */
export const supersedes = (name: string, lab: SavedLab & { saved: number }, own: SavedLab): boolean =>
  !parseEarlierKey(name) && !addsNothing(name, lab, own) && lab.saved > (own.saved ?? 0);

/**
 * Adds another browser's lab. The newer of two is opened from now on, and the other becomes an earlier lab.
 * @param isPreferred it's opened even if it's the older one
 */
export async function addLab(
  labs: LabTransaction,
  name: string,
  lab: SavedLab & { saved: number },
  isPreferred = false,
): Promise<void> {
  const own = await labs.get(name);
  const earlier = parseEarlierKey(name);
  if (!own) await labs.put(name, lab);
  else if (addsNothing(name, lab, own)) return;
  else if (earlier) await applyWrite(labs, { name: earlier.name, as: 'earlier', lab });
  else await applyWrite(labs, { name, as: 'current', lab }, !isPreferred);
}

/** Whether a lab has solved a step that this browser's progress lacks. */
export function solvesMore(values: KeyValueStore, lesson: string, { lines }: SavedLab): boolean {
  const { steps } = storedProgress(values.get(progressKey(lesson)), lesson);
  const goals = lines.flatMap(({ input }) => markedStep(input, 'goal') ?? []);
  return goals.some((step) => steps[step] !== 'solved' && steps[step] !== 'shown');
}

/** Makes a lesson open at the last step that began in its lab. */
export function placeAtStepOf(values: KeyValueStore, lesson: string, { lines }: SavedLab): void {
  const [stored, at] = [values.get(progressKey(lesson)), stepsIn(lines).at(-1)];
  if (stored !== undefined && at !== undefined)
    values.set(progressKey(lesson), JSON.stringify({ ...storedProgress(stored, lesson), at }));
}
