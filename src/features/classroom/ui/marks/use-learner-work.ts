import { useEffect, useState } from 'preact/hooks';
import { gradeLab } from '../../../../client/grading/grade-lab.ts';
import type { LatestChecks } from '../../../../client/grading/latest-checks.ts';
import type { LabPort } from '../../../../lab/index.ts';
import { openLab } from '../../../../lab/worker/open.ts';
import type { Lesson } from '../../../../lessons/model/schema.ts';
import { SharingError, type SharedLab } from '../../../../sharing/index.ts';
import { loadLesson } from '../../../../ui/lab/start/load-lesson.ts';
import { latestLab, type StoredLab } from '../../model/marks/stored-lab.ts';
import { RefusedByServer } from '../../model/server-connection.ts';
import type { BoardState } from '../state/board.ts';

export type LearnerWork =
  | { readonly is: 'loading' | 'none' | 'tooLarge' | 'failed'; readonly lab?: undefined; readonly lesson?: undefined }
  | { readonly is: 'checking' | 'noStep' | 'failed'; readonly lab: SharedLab; readonly lesson: Lesson | undefined }
  | { readonly is: 'checked'; readonly lab: SharedLab; readonly lesson: Lesson; readonly checks: LatestChecks };

const isTooLarge = (error: unknown): boolean =>
  (error instanceof RefusedByServer && error.reason === 'too large') ||
  (error instanceof SharingError && error.fault === 'large');

async function check(lesson: Lesson, lab: SharedLab, testsNow: boolean, signal: AbortSignal): Promise<LearnerWork> {
  const { latestChecks, withTest } = await import('../../../../client/grading/latest-checks.ts');
  signal.throwIfAborted();
  const open = (): LabPort => {
    const port = openLab();
    signal.addEventListener('abort', () => port.close());
    return port;
  };
  const result = await gradeLab(
    () => (testsNow ? withTest(lab) : lab),
    async (shared, port) => ({ checks: await latestChecks(lesson, shared, port) }),
    open,
  );
  if ('verdict' in result) return result.verdict === 'tooLarge' ? { is: 'tooLarge' } : { is: 'failed', lab, lesson };
  return result.checks ? { is: 'checked', lab, lesson, checks: result.checks } : { is: 'noStep', lab, lesson };
}

/**
 * Fetches a learner's lab for an assignment, and replays it in a worker, which ends when the component does.
 * @param testsNow whether to run a project's test on the lab as they left it
 */
export function useLearnerWork(board: BoardState, learner: string, item: string, testsNow: boolean): LearnerWork {
  const [work, setWork] = useState<LearnerWork>({ is: 'loading' });
  useEffect(() => {
    const stopper = new AbortController();
    const load = async (): Promise<LearnerWork> => {
      const lab = await latestLab(await board.request<StoredLab>('stored-lab', { learner, item }));
      if (!lab) return { is: 'none' };
      const lesson = await loadLesson(item);
      if (!lesson) return { is: 'noStep', lab, lesson };
      setWork({ is: 'checking', lab, lesson });
      return check(lesson, lab, testsNow, stopper.signal).catch(() => ({ is: 'failed', lab, lesson }));
    };
    load().then(setWork, (error: unknown) => setWork({ is: isTooLarge(error) ? 'tooLarge' : 'failed' }));
    return () => stopper.abort();
  }, [board, learner, item, testsNow]);
  return work;
}
