// @module-tag slow
import { expect, test, vi } from 'vitest';
import { proofThreads } from '../../../src/bin/shared/proof-threads.ts';
import { loadCourse } from '../../../src/course/index.ts';
import { proveEach, type ProofOptions } from '../../../src/course/prove/prove-course.ts';
import type { Proof } from '../../../src/course/prove/prove-lesson.ts';
import { challenge, lab, text, writeCourse } from './sample.ts';

test('threads find the same mistakes as one core, in the same order', async () => {
  const misses = (replicas: number) =>
    `    - { actions: [docker service create -d --name web --replicas ${replicas} nginx], unmet: { service: web, running: 2 } }\n`;
  const folder = writeCourse({
    'scaling/tests.yaml': `create:\n  nearMisses:\n${[2, 0, 2, 1].map(misses).join('')}`,
    'unsolved/en.mdx': text.replace('--replicas 2', '--replica 2'),
    'unsolved/lab.yaml': lab,
    ...challenge(),
  });
  const course = await loadCourse(folder);
  const prove = async (options: ProofOptions) => {
    const found: [string, number[]][] = [];
    for await (const { lesson, mistakes } of proveEach(course, folder.root, options))
      found.push([lesson.id, mistakes.map(({ line }) => line)]);
    return found;
  };
  const answered = vi.fn((proof: Proof) => proof);
  const start = () => {
    const { run, stop } = proofThreads.start();
    return { run: (job: Parameters<typeof run>[0]) => run(job).then(answered), stop };
  };
  const onProgress = vi.fn();
  const inThreads = await prove({ threadsFor: () => ({ count: 2, start }), onProgress });
  expect(inThreads).toEqual([
    ['scaling', [3, 5]],
    ['unsolved', [22, 4]],
    // No lesson teaches its `docker service scale`.
    ['gone', [1]],
  ]);
  expect(answered).toHaveBeenCalledTimes(onProgress.mock.calls.length);
  expect(await prove({})).toEqual(inThreads);
});
