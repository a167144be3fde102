import { progressToStore, serialize, storedProgress, type Progress } from '../../lessons/model/progress.ts';
import { jsonIn } from '../../text/json.ts';

/* Several tabs may store the state of one lab. lab/remembered.ts describes it. */

const fieldsOf = (state: string): Record<string, unknown> => Object(jsonIn(state)) as Record<string, unknown>;

const progressIn = ({ progress }: Record<string, unknown>): Progress =>
  storedProgress(typeof progress === 'string' ? progress : undefined, '');

/** Whether two states differ in nothing but the lab's time. */
export function isSameWork(first: string, second: string): boolean {
  const [a, b] = [first, second].map((state) => JSON.stringify({ ...fieldsOf(state), now: 0 }));
  return a === b;
}

/** A tab's state, with the solved steps, hints and predictions of the stored one added. */
export function mergeState(ownState: string, storedState: string): string {
  const [own, stored] = [fieldsOf(ownState), fieldsOf(storedState)];
  const [progress, earlier] = [progressIn(own), progressIn(stored)];
  if (progress.lesson !== earlier.lesson) return ownState;
  return JSON.stringify({
    ...own,
    solved: [...new Set([own['solved'], stored['solved'] ?? []].flat())],
    progress: serialize(progressToStore(progress, earlier)),
  });
}
