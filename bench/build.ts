/*
 * `node bench/build.ts [--against FOLDER]`: how long the site takes to build, without caches and again after an edit to
 * one lesson. FOLDER is another checkout with its packages installed. Needs an idle machine, and replaces dist/.
 */
import { execFileSync } from 'node:child_process';
import { appendFileSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs, stripVTControlCharacters } from 'node:util';

const lesson = 'rolling-updates';
const caches = ['dist', '.astro', 'node_modules/.astro', 'node_modules/.vite'];
/** The files that may define a lesson's lab, each with a line that changes only the file. */
const edits = [
  ['lab.yaml', '# edited\n'],
  ['lab.ts', '// edited\n'],
] as const;

interface Build {
  readonly seconds: number;
  /** The lessons that ran, if the build reports them. */
  readonly lessons: string | undefined;
}

function build(cwd: string): Build {
  const began = performance.now();
  const log = execFileSync('npm', ['run', '-s', 'build'], { cwd, encoding: 'utf8', stdio: 'pipe' });
  const seconds = (performance.now() - began) / 1000;
  return { seconds, lessons: /Lessons to run: (.*)/.exec(stripVTControlCharacters(log))?.[1] };
}

function measure(checkout: string): { cold: Build; edited: Build } {
  const folder = join(checkout, 'content', lesson);
  const edit = edits.find(([name]) => existsSync(join(folder, name)));
  if (!edit) throw new Error(`${checkout} is not a checkout of this project: it has no lesson ${lesson}.`);
  for (const cache of caches) rmSync(join(checkout, cache), { recursive: true, force: true });
  const cold = build(checkout);
  const file = join(folder, edit[0]);
  const original = readFileSync(file);
  try {
    appendFileSync(file, edit[1]);
    return { cold, edited: build(checkout) };
  } finally {
    writeFileSync(file, original);
  }
}

const { against } = parseArgs({ options: { against: { type: 'string' } } }).values;
const other = against === undefined ? undefined : measure(against);
const own = measure('.');
for (const [kind, title] of [
  ['cold', 'without caches'],
  ['edited', `after editing ${lesson}`],
] as const) {
  const [ours, theirs] = [own[kind].seconds, other?.[kind].seconds];
  const ratio = theirs && `, ${(ours / theirs).toFixed(2)} times the ${theirs.toFixed(1)} s of ${against}`;
  console.log(`${title}: ${ours.toFixed(1)} s${ratio ?? ''}`);
}
console.log(`lessons that ran after the edit: ${own.edited.lessons}`);
