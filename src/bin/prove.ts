import { exerciseFiles, proveExercise } from './exercise-files.ts';
import { fail, readOptions } from './options.ts';
import { readText } from './read-text.ts';

const usage = `usage: prove FILE.json|FOLDER …
  Checks that exercises for <swarm-lab> start unsolved and are solved by their solutions.
  Warns about Markdown that their texts don't support.
  --help   prints this
  Exits with 1 if an exercise fails, and names each mistake with its place.`;

const { positionals } = readOptions(usage, { allowPositionals: true, options: {} });
if (positionals.length === 0) fail(usage);

for (const file of positionals.flatMap(exerciseFiles)) {
  if (await proveExercise(file, readText(file))) process.stdout.write(`${file}: starts unsolved and can be solved\n`);
  else process.exitCode = 1;
}
