/*
 * `node bench/build.ts [--against FOLDER]`: how long the site takes to build, without caches and again after a change to
 * one lesson's command. FOLDER is another checkout with its packages installed. Needs an idle machine, and replaces dist/.
 */
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs, stripVTControlCharacters } from 'node:util';

const lesson = 'rolling-updates';
const caches = ['dist', 'lib', '.astro', 'node_modules/.astro', 'node_modules/.vite', 'node_modules/.cache/node'];
/** The command is in both texts and in the solution, and gets a flag that leaves the lesson solvable. */
const sources = ['en.mdx', 'ko.mdx', 'lab.yaml'];
const edited = (text: string): string => text.replace('docker service create --name myweb2', '$& --label edited=true');

interface Build {
  readonly seconds: number;
  /** The lessons that ran, if the build reports them. */
  readonly lessons: string | undefined;
}

function build(cwd: string): Build {
  const began = performance.now();
  const log = execFileSync('npm', ['run', '-s', 'build'], { cwd, encoding: 'utf8', stdio: 'pipe' });
  const seconds = (performance.now() - began) / 1000;
  return { seconds, lessons: /Lessons to play: (.*)/.exec(stripVTControlCharacters(log))?.[1] };
}

function measure(checkout: string): { cold: Build; edited: Build } {
  const files = sources.map((name) => join(checkout, 'content', lesson, name));
  const originals = new Map(files.map((file) => [file, existsSync(file) ? readFileSync(file, 'utf8') : '']));
  for (const [file, text] of originals) if (edited(text) === text) throw new Error(`${file} has no command to change.`);
  for (const cache of caches) rmSync(join(checkout, cache), { recursive: true, force: true });
  const cold = build(checkout);
  try {
    for (const [file, text] of originals) writeFileSync(file, edited(text));
    return { cold, edited: build(checkout) };
  } finally {
    for (const [file, text] of originals) writeFileSync(file, text);
  }
}

const { against } = parseArgs({ options: { against: { type: 'string' } } }).values;
const other = against === undefined ? undefined : measure(against);
const own = measure('.');
for (const [kind, title] of [
  ['cold', 'without caches'],
  ['edited', `after changing a command in ${lesson}`],
] as const) {
  const [ours, theirs] = [own[kind].seconds, other?.[kind].seconds];
  const ratio = theirs && `, ${(ours / theirs).toFixed(2)} times the ${theirs.toFixed(1)} s of ${against}`;
  console.log(`${title}: ${ours.toFixed(1)} s${ratio ?? ''}`);
}
console.log(`lessons that ran after the edit: ${own.edited.lessons}`);
