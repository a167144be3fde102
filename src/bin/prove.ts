import { existsSync } from 'node:fs';
import { exerciseFiles, proveExercise } from './exercise-files.ts';
import { fail, readOptions } from './options.ts';
import { courseOf, proveCourse } from './prove-course.ts';
import { readText } from './read-text.ts';

const usage = `usage: prove FILE.json|FOLDER …
  Checks that each <swarm-lab> exercise starts unsolved and that its solution solves it.
  FOLDER can also be a course or one of its lessons, in which case its tests and sample outputs are run too.
  Warns about Markdown that exercises don't support.
  --help   show this help
  If anything fails, lists each error with its location and exits with status 1.`;

const { positionals } = readOptions(usage, { allowPositionals: true, options: {} });
if (positionals.length === 0) fail(usage);
for (const path of positionals) if (!path.endsWith('.json') && !existsSync(path)) fail(`${path} doesn't exist`);

for (const path of positionals) {
  const root = courseOf(path);
  if (root !== undefined && !(await proveCourse(path, root))) process.exitCode = 1;
}
for (const file of positionals.filter((path) => courseOf(path) === undefined).flatMap(exerciseFiles)) {
  if (await proveExercise(file, readText(file))) process.stdout.write(`${file}: starts unsolved and can be solved\n`);
  else process.exitCode = 1;
}
