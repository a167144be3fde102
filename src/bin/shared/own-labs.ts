import { existsSync } from 'node:fs';
import { fail } from '../../cli/options.ts';
import { CourseError, warningLine } from '../../course/mistakes.ts';
import { isToolkitBuilt, siteFolder } from '../../publish/toolkit.ts';
import { checkCourseFolder, checkLabsFolder, OwnLessons, type Findings } from '../../publish/embeds/own-lessons.ts';

/* What `embed` and `prove` both do with the lab files and the course of somebody's site. */

export const ownOptions = { course: { type: 'string' }, labs: { type: 'string', default: '.' } } as const;

/** Only a project that has packages has a place for it. */
export const cacheFolder = (): string | undefined =>
  existsSync('node_modules') ? 'node_modules/.cache/swarmbox' : undefined;

/** Ends the program if an option names the wrong folder. */
export function ownLessons({ course, labs }: { course?: string | undefined; labs: string }): OwnLessons {
  if (!isToolkitBuilt()) fail(`The site hasn't been built yet (${siteFolder}). Run npm run build first.`);
  try {
    checkLabsFolder(labs);
    if (course !== undefined) checkCourseFolder(course);
  } catch (error) {
    fail((error as Error).message);
  }
  return new OwnLessons(course, cacheFolder());
}

/** Returns whether there are no mistakes. */
export function printFindings({ mistakes, warnings }: Findings, stream: NodeJS.WriteStream): boolean {
  for (const warning of warnings) stream.write(`${warningLine(warning)}\n`);
  if (mistakes.length > 0) stream.write(`${new CourseError(mistakes).message}\n`);
  return mistakes.length === 0;
}
