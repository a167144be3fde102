import { exerciseFiles, proveExercise } from './exercise-files.ts';
import { fail, readOptions } from './options.ts';
import { courseOf, proveCourse } from './prove-course.ts';
import { readText } from './read-text.ts';

const usage = `usage: prove FILE.json|FOLDER …
  Checks that exercises for <swarm-lab> start unsolved and are solved by their solutions.
  A FOLDER may also be a course, or one lesson of it. Then its tests and outputs are run too.
  Warns about Markdown that the texts of exercises don't support.
  --help   prints this
  Exits with 1 if anything fails, and names each mistake with its place.`;

const { positionals } = readOptions(usage, { allowPositionals: true, options: {} });
if (positionals.length === 0) fail(usage);

for (const path of positionals) {
  const root = courseOf(path);
  if (root !== undefined && !(await proveCourse(path, root))) process.exitCode = 1;
}
for (const file of positionals.filter((path) => courseOf(path) === undefined).flatMap(exerciseFiles)) {
  if (await proveExercise(file, readText(file))) process.stdout.write(`${file}: starts unsolved and can be solved\n`);
  else process.exitCode = 1;
}
