import { exerciseFiles, proveExercise } from './exercise-files.ts';
import { fail, readOptions } from './options.ts';
import { isCourse, proveCourse } from './prove-course.ts';
import { readText } from './read-text.ts';

const usage = `usage: prove FILE.json|FOLDER …
  Checks that exercises for <swarm-lab> start unsolved and are solved by their solutions.
  A FOLDER with a course.yaml is a course: each of its lessons is checked in the same way.
  Warns about Markdown that the texts of exercises don't support.
  --help   prints this
  Exits with 1 if anything fails, and names each mistake with its place.`;

const { positionals } = readOptions(usage, { allowPositionals: true, options: {} });
if (positionals.length === 0) fail(usage);

for (const root of positionals.filter(isCourse)) if (!(await proveCourse(root))) process.exitCode = 1;
for (const file of positionals.filter((path) => !isCourse(path)).flatMap(exerciseFiles)) {
  if (await proveExercise(file, readText(file))) process.stdout.write(`${file}: starts unsolved and can be solved\n`);
  else process.exitCode = 1;
}
