import { expect, onTestFinished, test, vi } from 'vitest';
import { gradeLab } from '../../../src/client/grading/grade-lab.ts';
import { silenceLimit } from '../../../src/client/grading/limits.ts';
import { headerOf, type FromLab, type LabPort } from '../../../src/lab/index.ts';
import type { DownloadDelay } from '../../../src/lab/port.ts';
import { starts } from '../../../src/lessons/model/starts.ts';

const lab = { script: { header: headerOf(starts.S3, 'long'), lines: [] }, until: 0 };

/** Grades a lab that takes a hundred times the limit on silence, in an emulator that tells its time when asked. */
async function gradeSlowly(download?: DownloadDelay) {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  let tell: (message: FromLab) => void;
  const port: LabPort = {
    post: () => tell({ type: 'clock', now: 0, rate: 0, events: 0, ...(download && { download }) }),
    listen: (listener) => ((tell = listener), vi.fn()),
    close: vi.fn(),
  };
  const judge = () => new Promise((resolve) => setTimeout(resolve, 100 * silenceLimit, { verdict: 'resolved' }));
  const grading = gradeLab(
    () => lab,
    judge,
    () => port,
  );
  await vi.advanceTimersByTimeAsync(100 * silenceLimit);
  return grading;
}

test('a long lab gets its mark, however long that takes', async () => {
  expect(await gradeSlowly()).toMatchObject({ verdict: 'resolved' });
});

test('a lab that waits for a download is given up, to be tried again', async () => {
  expect(await gradeSlowly('failing')).toMatchObject({ verdict: 'failed' });
});
