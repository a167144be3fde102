import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { proveJson } from '../../course/prove/prove-json.ts';
import { fail } from '../../cli/options.ts';

/* What `prove` and `scorm` both do with JSON exercises. */

/**
 * The exercises that a path stands for: the file itself, or a folder's JSON files in natural order. Hidden files, such as
 * the `._name.json` that macOS leaves on USB drives, are skipped. A folder without exercises ends the program.
 */
export function exerciseFiles(path: string): string[] {
  const asLesson = 'To make a Markdown page a lesson, name it after its language, such as en.md, or NAME.lab.md.';
  if (/\.mdx?$/i.test(path)) fail(`${path} has no <swarm-lab>, and isn't in a lesson's folder. ${asLesson}`);
  if (/\.(?:html?|rst)$/i.test(path)) fail(`${path} has no <swarm-lab>.`);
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
  const { mistakes, warnings } = await proveJson(json);
  for (const { message } of warnings) process.stderr.write(`${file}: ${message.replace(': ', ': warning: ')}\n`);
  for (const { message } of mistakes) process.stdout.write(`${file}: ${message}\n`);
  return mistakes.length === 0;
}
