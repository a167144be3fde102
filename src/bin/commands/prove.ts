import { existsSync } from 'node:fs';
import { exerciseFiles, proveExercise } from '../shared/exercise-files.ts';
import { fail, readOptions } from '../../cli/options.ts';
import { proveCourse, targetOf } from '../shared/prove-course.ts';
import { readText } from '../../cli/read-text.ts';

const usage = `usage: swarmbox prove [COURSE|LESSON|FILE.json|FOLDER …]
  Checks that every step starts unsolved, that its solution solves it, and that its Run buttons work.
  COURSE      a course, with its tests and sample outputs (default: the course or lesson in the current folder)
  LESSON      one lesson or challenge: its folder, or any file in it
  FILE.json   a <swarm-lab> exercise, or a FOLDER of them; also warns about Markdown that exercises don't support
  --help      show this help
  If anything fails, lists each error with its location and exits with status 1.`;

const { positionals } = readOptions(usage, { allowPositionals: true, options: {} });
if (positionals.length === 0 && !targetOf('.')) fail(usage);
const paths = positionals.length > 0 ? positionals : ['.'];
for (const path of paths) if (!path.endsWith('.json') && !existsSync(path)) fail(`${path} doesn't exist`);

for (const target of paths.flatMap((path) => targetOf(path) ?? []))
  if (!(await proveCourse(target))) process.exitCode = 1;
for (const file of paths.filter((path) => !targetOf(path)).flatMap(exerciseFiles)) {
  if (await proveExercise(file, readText(file))) process.stdout.write(`${file}: starts unsolved and can be solved\n`);
  else process.exitCode = 1;
}
