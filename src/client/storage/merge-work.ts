import * as z from 'zod/mini';
import { count, read } from '../../validation/read.ts';
import { mergeProgress, storedProgress } from '../../lessons/model/progress.ts';
import { jsonIn } from '../../text/json.ts';
import type { Script } from '../../lab/index.ts';
import { isByLearner, markedStep, startsWith, stepsIn } from '../script.ts';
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

/** Whether a lab has got to a step. A lab has the marks of all steps before its own. */
export const hasReached = ({ lines }: Script, step: string | undefined): boolean =>
  step === undefined || stepsIn(lines).includes(step);

const ownWork = ({ header, lines }: Script): Script => ({ header, lines: lines.filter(isByLearner) });

/** Whether a learner would go back by changing from the other lab to this one: in the lesson, or within its step. */
function isBehind(lab: Script, other: Script): boolean {
  const step = stepsIn(other.lines).at(-1);
  if (stepsIn(lab.lines).at(-1) !== step) return !hasReached(lab, step);
  const isSolved = ({ lines }: Script): boolean =>
    step !== undefined && lines.some(({ input }) => markedStep(input, 'goal') === step);
  if (isSolved(lab) !== isSolved(other)) return isSolved(other);
  const [less, more] = [ownWork(lab), ownWork(other)];
  return less.lines.length < more.lines.length && startsWith(more, less);
}

/** Whether a lab takes the place of this browser's own: if it's further along, or as far and newer. */
export const supersedes = (name: string, lab: SavedLab & { saved: number }, own: SavedLab): boolean =>
  !parseEarlierKey(name) &&
  !addsNothing(name, lab, own) &&
  !isBehind(lab, own) &&
  (isBehind(own, lab) || lab.saved > (own.saved ?? 0));

/**
 * Adds another browser's lab. Of two, the one that `supersedes` the other is opened from now on, and the other becomes
 * an earlier lab. Returns whether that has happened to either.
 * @param place the step at which the learner is. A lab that hasn't reached it is never opened.
 */
export async function addLab(
  labs: LabTransaction,
  name: string,
  lab: SavedLab & { saved: number },
  place?: string,
): Promise<boolean> {
  const own = await labs.get(name);
  if (own && addsNothing(name, lab, own)) return false;
  const opens = hasReached(lab, place) && (!own || supersedes(name, lab, own));
  if (opens) return applyWrite(labs, { name, as: 'current', lab });
  if (own && startsWith(own, lab)) return false;
  return applyWrite(labs, { name: parseEarlierKey(name)?.name ?? name, as: 'earlier', lab });
}

/** Makes a lesson open at the last step that began in its lab. */
export function placeAtStepOf(values: KeyValueStore, lesson: string, { lines }: SavedLab): void {
  const [stored, at] = [values.get(progressKey(lesson)), stepsIn(lines).at(-1)];
  if (stored !== undefined && at !== undefined)
    values.set(progressKey(lesson), JSON.stringify({ ...storedProgress(stored, lesson), at }));
}
