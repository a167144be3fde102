import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { advanceTo } from '../../lab/index.ts';
import { readExercise } from '../../lessons/formats/exercise/index.ts';
import { prove } from '../../lessons/formats/exercise/prove.ts';
import { markdownWarnings } from '../../lessons/formats/exercise/warnings.ts';
import { mistakeLine } from '../../validation/mistake.ts';
import { fail } from '../../cli/options.ts';

/* What `prove` and `scorm` both do with JSON exercises. */

/**
 * The exercises that a path stands for: the file itself, or a folder's JSON files in natural order. Hidden files, such as
 * the `._name.json` that macOS leaves on USB drives, are skipped. A folder without exercises ends the program.
 */
export function exerciseFiles(path: string): string[] {
  const asLesson = 'To make a Markdown page a lesson, name it after its language, such as en.md.';
  if (/\.mdx?$/i.test(path)) fail(`${path} isn't in a lesson's folder. ${asLesson}`);
  if (!statSync(path, { throwIfNoEntry: false })?.isDirectory()) return [path];
  const files = readdirSync(path, { withFileTypes: true })
    .filter((entry) => /^[^.].*\.json$/i.test(entry.name) && !entry.isDirectory())
    .map(({ name }) => name)
    .sort((a, b) => a.localeCompare(b, 'en', { numeric: true }))
    .map((name) => join(path, name));
  if (files.length > 0) return files;
  const hasMarkdown = readdirSync(path).some((name) => /\.mdx?$/i.test(name));
  return fail(`No exercises (*.json) found in ${path}${hasMarkdown ? `. ${asLesson}` : ''}`);
}

/**
 * Proves an exercise. Prints its problems to standard output and its warnings to standard error.
 *
 * @returns whether it has no problems
 */
export async function proveExercise(file: string, json: string): Promise<boolean> {
  const exercise = readExercise(json);
  if ('mistakes' in exercise)
    return report(
      file,
      exercise.mistakes.map((each) => mistakeLine(each)),
    );
  for (const { place, what } of markdownWarnings(exercise))
    process.stderr.write(`${file}: ${place}: warning: ${what.en}\n`);
  const work = prove(exercise);
  let next = work.next();
  // The coroutine waits wherever the emulator has to load a part of its code.
  for (; !next.done; next = work.next()) await advanceTo(next.value, next.value.now);
  const problems = next.value.map(({ place, what }) => `${place}: ${what.en}`);
  return report(file, problems);
}

function report(file: string, problems: readonly string[]): boolean {
  for (const problem of problems) process.stdout.write(`${file}: ${problem}\n`);
  return problems.length === 0;
}
