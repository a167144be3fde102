import { expect, onTestFinished, test, vi } from 'vitest';
import { readCourse } from '../../../src/bin/shared/own-course.ts';
import { proveCourse } from '../../../src/bin/shared/prove-course.ts';
import { ProgressLine } from '../../../src/cli/progress-line.ts';
import { writeCourse } from '../course/sample.ts';

test.each([
  ['prove', 'stdout', (root: string) => proveCourse({ root }, new ProgressLine())],
  ['any other command', 'stderr', readCourse],
] as const)('%s warns of an outdated string on %s, and goes on', async (_, stream, run) => {
  const { root } = writeCourse({ 'interface.en.yaml': 'common:\n  stepNo: Part {n}\n' });
  const write = vi.spyOn(process[stream], 'write').mockReturnValue(true);
  onTestFinished(() => write.mockRestore());
  expect(await run(root)).toBeTruthy();
  expect(write).toHaveBeenCalledWith(
    expect.stringContaining('interface.en.yaml:2: warning: "common.stepNo" stays English.'),
  );
});
