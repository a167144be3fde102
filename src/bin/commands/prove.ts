import { existsSync, readdirSync, statSync } from 'node:fs';
import { exerciseFiles, proveExercise } from '../shared/exercise-files.ts';
import { fail, readOptions } from '../../cli/options.ts';
import { ProgressLine } from '../../cli/progress-line.ts';
import { ownOptions } from '../shared/own-labs.ts';
import { isCourseFolder, isPageWithoutLabs, pagesAt, provePages } from '../shared/prove-pages.ts';
import { proveCourse, targetOf } from '../shared/prove-course.ts';
import { readText } from '../../cli/read-text.ts';

const usage = `usage: swarmbox prove [COURSE|LESSON|PAGE|FILE.json|FOLDER …] [OPTIONS]
  Checks that every step starts unsolved, that its solution solves it, and that its Run buttons work.
  COURSE           a course, with its tests and sample outputs (default: the course or lesson in the current folder)
  LESSON           one lesson or challenge: NAME.lab.md, its folder, or any file in that
  PAGE             a page of your site, as its source or as built: every <swarm-lab> on it
  FILE.json        a <swarm-lab> exercise; also warns about Markdown that exercises don't support
  FOLDER           the pages and lab files in and below it, and the exercises directly in it
  --course FOLDER  the course whose lessons the pages show
  --labs FOLDER    where to look for the lab files that the pages name (default: in and below the current folder)
  --base PATH      the path that your site is under, such as /docs/, to check the addresses in src
  --help           show this help
  If anything fails, lists each error with its location and exits with status 1.`;

const { positionals, values } = readOptions(usage, {
  allowPositionals: true,
  options: { ...ownOptions, base: { type: 'string' } },
});
if (positionals.length === 0 && !targetOf('.')) fail(usage);
const paths = positionals.length > 0 ? positionals : ['.'];
for (const path of paths) if (!path.endsWith('.json') && !existsSync(path)) fail(`${path} doesn't exist`);

/** Whether a path is a page of a site that has no labs. A pattern such as `docs/*.md` names those too. */
function isPlainPage(path: string): boolean {
  const { root } = targetOf(path) ?? {};
  return isPageWithoutLabs(path) && (root === undefined || !isCourseFolder(root));
}

const chosen = paths.filter((path) => !isPlainPage(path));
const inputs = (chosen.length > 0 ? chosen : paths).map((path) => {
  const isFolder = statSync(path, { throwIfNoEntry: false })?.isDirectory() === true;
  const target = chosen.length > 0 ? targetOf(path) : undefined;
  // A page with labs stands for itself, even if it's beside a lesson's text.
  const pages = isFolder && target && isCourseFolder(path) ? undefined : pagesAt(path);
  if (!pages) return { target, exercises: target ? [] : exerciseFiles(path) };
  // Beside pages, a JSON file may be anything.
  const hasJson = isFolder && readdirSync(path).some((name) => /^[^.].*\.json$/i.test(name));
  return { pages, exercises: hasJson ? exerciseFiles(path).filter((file) => readText(file).includes('"steps"')) : [] };
});

const progress = new ProgressLine();
for (const target of inputs.flatMap((each) => each.target ?? []))
  if (!(await proveCourse(target, progress))) process.exitCode = 1;
const allPages = inputs.flatMap((each) => each.pages ?? []);
if (allPages.length > 0 && !(await provePages(allPages, values, progress))) process.exitCode = 1;
const files = inputs.flatMap(({ exercises }) => exercises);
for (const [done, file] of files.entries()) {
  progress.show(`Proving ${file}`, { done, total: files.length });
  if (await proveExercise(file, readText(file))) process.stdout.write(`${file}: starts unsolved and can be solved\n`);
  else process.exitCode = 1;
}
