import { parseArgs } from 'node:util';
import { isCoverageCurrent } from './coverage-files.ts';
import { isRecorded } from './recordings.ts';
import { loadCourse, select } from './subjects.ts';
import { verify } from './verify.ts';

/*
 * run.ts [NAME...] [-v]: checks the recordings of lessons and challenges, by default all of them. It fails when a lesson
 * has changed since its recording, when the real swarm contradicts it, or when the emulator differs in a way that
 * differences.ts does not explain. -v also prints the known differences.
 */

const { values, positionals } = parseArgs({
  options: { verbose: { type: 'boolean', short: 'v', default: false } },
  allowPositionals: true,
});

const course = await loadCourse();
const lessons = positionals.length > 0 ? select(course, positionals) : course.filter(({ id }) => isRecorded(id));
for (const lesson of lessons) if (!(await verify(lesson, values.verbose))) process.exitCode = 1;

if (!isCoverageCurrent(course)) {
  console.error('The list of checked steps is out of date. Run: node tests/conformance/course/write-coverage.ts');
  process.exitCode = 1;
}
