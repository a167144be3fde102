import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { CourseError } from '../../course/index.ts';
import { isLabFile } from '../../course/files/lab-file-folder.ts';
import { warningLine } from '../../course/mistakes.ts';
import { isSingleLesson } from '../../course/read/single-lesson.ts';
import { CourseReader, type Editions } from '../../publish/course-reader.ts';
import { Recorder } from '../../publish/recordings/recorder.ts';
import { SiteBuilder } from '../../publish/site-builder.ts';
import { isToolkitBuilt, loadToolkit, siteFolder, type Toolkit } from '../../publish/toolkit.ts';
import { makeSite, writeSite } from '../../publish/write-site.ts';
import { fail } from '../../cli/options.ts';
import type { ProgressLine } from '../../cli/progress-line.ts';
import { temporaryFolder } from '../../cli/shutdown.ts';

/* What the commands for an author's course share. Each function ends the program with a message if it can't go on. */

export function requireCourse(folder: string): void {
  if (isLabFile(folder) || existsSync(join(folder, 'course.yaml'))) return;
  // Challenges and guides are one folder further down than lessons.
  const root = [join(folder, '..'), join(folder, '../..')].find((each) => existsSync(join(each, 'course.yaml')));
  if (root !== undefined && existsSync(folder))
    fail(`${folder} is only part of a course. Pass the course's folder instead: ${root}`);
  if (isSingleLesson(folder)) return;
  if (folder.endsWith('.md') && existsSync(folder)) fail(`To make ${folder} a lab, name it NAME.lab.md.`);
  const cause = existsSync(folder)
    ? `${folder} has neither a course.yaml nor a text such as en.md`
    : `The folder ${folder} doesn't exist`;
  fail(`${cause}. Pass a course's folder, or create one with \`swarmbox new my-course\`.`);
}

export function requireToolkit(): Promise<Toolkit> {
  if (!isToolkitBuilt()) fail(`The site hasn't been built yet (${siteFolder}). Run npm run build first.`);
  return loadToolkit();
}

/** The result of some work on a course. Its mistakes end the program with status 1. */
export async function unlessMistaken<T>(work: Promise<T>): Promise<T> {
  try {
    return await work;
  } catch (error) {
    if (!(error instanceof CourseError)) throw error;
    process.stderr.write(`${error.message}\n`);
    return process.exit(1);
  }
}

/** Reads a course for its learners, so without its drafts. */
export async function readCourse(folder: string, { isForClass = false } = {}): Promise<Editions> {
  requireCourse(folder);
  const reader = new CourseReader(folder, { withoutDrafts: true, isForClass });
  const { warnings, ...editions } = await unlessMistaken(reader.read());
  for (const warning of warnings) process.stderr.write(`${warningLine(warning)}\n`);
  for (const id of reader.drafts())
    process.stderr.write(`${join(folder, id)}: left out, because course.yaml doesn't list it\n`);
  return editions;
}

export const siteOf = (folder: string, editions: Editions, toolkit: Toolkit, address?: URL): SiteBuilder =>
  new SiteBuilder({ ...editions, recordings: new Recorder(folder).of(editions.course), address }, toolkit);

/** Builds a course's site for a server, in a folder that is removed when the program ends. Returns that folder. */
export async function buildForServing(folder: string, editions: Editions, progress: ProgressLine): Promise<string> {
  const toolkit = await requireToolkit();
  process.stderr.write(`Building ${editions.course.title.en} …\n`);
  const site = siteOf(folder, editions, toolkit);
  const made = await unlessMistaken(makeSite(site, (count) => progress.show("Making the site's files", count)));
  const out = temporaryFolder('swarmbox-site-');
  await writeSite(made, out, toolkit);
  progress.clear();
  return out;
}
