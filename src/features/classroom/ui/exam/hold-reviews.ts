import { effect } from '@preact/signals';
import { siteRoot } from '../../../../ui/layout/site-root.ts';
import { acrossProfiles } from '../../../../ui/storage/course-storage.ts';
import { localStore } from '../../../../ui/storage/safe-store.ts';
import { formatShiftId } from '../../../on-call/model/shift/id.ts';
import type { OpenShift } from '../../../on-call/ui/shift/current-shift.ts';
import { connectToClass } from '../../model/server-connection.ts';
import { people } from '../state/people.ts';
import { Polled } from '../state/polled.ts';

function hasClassServer(): boolean {
  try {
    return people().some(({ member }) => member) || document.cookie.includes('swarmbox-class-server=1');
  } catch {
    // A sandboxed frame has no cookies.
    return false;
  }
}

/**
 * While any class on the site's server has a shift as an exam, keeps its reviews closed, and the shift itself too for
 * anyone who isn't signed in: their work wouldn't count. Neither leaving the class nor
 * going offline opens them, because the browser remembers the last answer.
 * @returns a function that stops it
 */
export function holdReviews({ progress, areReviewsHeld, setting }: OpenShift, isMember: boolean): () => void {
  const shift = formatShiftId(progress.shift);
  const key = acrossProfiles(`swarmbox exam ${shift}`);
  if (!hasClassServer()) return () => undefined;
  const exam = new Polled(() => connectToClass(siteRoot()).post<{ isRunning: boolean }>('exam', { shift }), 5_000);
  const stopHolding = effect(() => {
    const isRunning = exam.answer?.isRunning ?? localStore.readText(key) !== undefined;
    localStore.writeText(key, isRunning ? 'running' : undefined);
    if (!isMember) setting.value = isRunning ? 'signedOut' : undefined;
    areReviewsHeld.value = isRunning || (!exam.answer && !exam.hasFailed.value);
  });
  const stopAsking = exam.follow();
  return () => {
    stopAsking();
    stopHolding();
  };
}
