import { readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';
import type { ProgressLine } from '../../cli/progress-line.ts';
import { isTextFile, readLabName } from '../../course/files/names.ts';
import type { JsonProof } from '../../course/prove/prove-json.ts';
import { embedFiles } from '../../publish/embeds/embed-files.ts';
import { findOnSite, pathOf } from '../../publish/embeds/exercise-src.ts';
import { labFilesIn } from '../../publish/embeds/lab-files.ts';
import { cacheIn } from '../../publish/embeds/own-lessons.ts';
import { labsOn, pageName, type PageLab } from '../../publish/embeds/page-labs.ts';
import { checkLab, type LabContext } from '../../publish/embeds/page-mistakes.ts';
import { projectFiles } from '../../publish/embeds/project-files.ts';
import { decodeText } from '../../text/text-file.ts';
import { cacheFolder, ownLessons, printFindings } from './own-labs.ts';

/** The pages of somebody's site, and lab files. */
export interface Pages {
  readonly labs: readonly PageLab[];
  readonly labFiles: readonly string[];
}

/** Three letters, as in `faq.mdx`, are more often a page than a language. */
const hasLanguageName = (name: string): boolean => isTextFile(name) && /^[a-z]{2}\b/.test(name);

/** A lesson's own text may have `<swarm-lab blocks>`. */
const isLessonText = (name: string): boolean => readLabName(name) !== undefined || hasLanguageName(name);

export const isPageWithoutLabs = (path: string): boolean =>
  pageName.test(path) && !isLessonText(basename(path)) && statSync(path).isFile() && labsIn(path).length === 0;

const labsIn = (file: string): PageLab[] =>
  pageName.test(file) && !isLessonText(basename(file))
    ? labsOn(relative('', file), decodeText(readFileSync(file)) ?? '')
    : [];

/** Whether a folder is certainly a course's or a lesson's, and doesn't only have a page such as `api.mdx`. */
export const isCourseFolder = (folder: string): boolean =>
  readdirSync(folder).some((name) => /^(?:course|lab)\.yaml$/.test(name) || hasLanguageName(name));

/** The labs on a page, or those in and below a folder; undefined if there are none. */
export function pagesAt(path: string): Pages | undefined {
  const stat = statSync(path, { throwIfNoEntry: false });
  const files = stat?.isDirectory() ? projectFiles(path, pageName) : stat ? [path] : [];
  const labs = files.flatMap(labsIn);
  const labFiles = stat?.isDirectory() ? files.filter((file) => readLabName(basename(file))) : [];
  return labs.length + labFiles.length > 0 ? { labs, labFiles } : undefined;
}

/**
 * Only the generator knows a page's address, so this looks wherever the usual ones would serve the file from.
 * @param base the site's path. If it's unknown, an address may begin with any.
 */
function findNear(page: string, src: string, base: string | undefined): ReturnType<LabContext['find']> {
  const above: string[] = [];
  for (let folder = dirname(resolve(page)); !above.includes(folder); folder = dirname(folder)) above.push(folder);
  const folders = above.flatMap((folder) => [folder, join(folder, 'public'), join(folder, 'static')]);
  const path = pathOf(src, '/');
  if (base !== undefined && src.startsWith('/'))
    return findOnSite(src, path, `/${base}/`.replace(/\/+/g, '/'), folders);
  const bases = src.startsWith('/') ? [...path.matchAll(/\//g)].map(({ index }) => path.slice(0, index + 1)) : ['/'];
  const found = bases.map((each) => findOnSite(src, path, each, folders)).find((each) => 'path' in each);
  return found ?? { problem: `src="${src}" leads to no file beside or above this page, or in public or static.` };
}

/** Proves the labs on some pages, with the lab files that they name, and prints the results. Returns whether all passed. */
export async function provePages(
  pages: readonly Pages[],
  options: { course?: string | undefined; labs: string; base?: string | undefined },
  progress: ProgressLine,
): Promise<boolean> {
  const lessons = ownLessons(options);
  const labs = pages.flatMap((each) => each.labs);
  const idOf = (file: string): string => readLabName(basename(file))!.id;
  const named = labs.map(({ attributes }) => attributes['lesson']);
  const found = labFilesIn(options.labs);
  const labFiles = [
    ...pages.flatMap((each) => each.labFiles),
    ...found.files.filter((file) => named.includes(idOf(file))),
  ];
  const own = await lessons.read([...new Set(labFiles.map((file) => relative('', file)))], (root, count) =>
    progress.show(`Proving ${root}`, count),
  );
  let allPassed = printFindings({ ...own, warnings: [...found.warnings, ...own.warnings] }, process.stdout);
  if (allPassed && own.labs.length > 0) process.stdout.write(`Proved your labs: ${own.labs.join(', ')}\n`);
  const site = {
    files: embedFiles({}, own),
    isBroken: own.isBroken,
    unusedLabs: found.files.map(idOf),
    cache: cacheIn<JsonProof>(cacheFolder(), 'exercises'),
  };
  for (const [done, lab] of labs.entries()) {
    progress.show(`Checking ${lab.file}`, { done, total: labs.length });
    const findings = await checkLab(lab, { ...site, find: (src) => findNear(lab.file, src, options.base) });
    allPassed = printFindings(findings, process.stdout) && allPassed;
  }
  progress.clear();
  if (allPassed && labs.length > 0)
    process.stdout.write(`No mistakes in ${labs.length} <swarm-lab> ${labs.length === 1 ? 'element' : 'elements'}\n`);
  return allPassed;
}
