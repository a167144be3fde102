import { basename, join, resolve } from 'node:path';
import { DiskFolder } from '../files/disk-folder.ts';
import { CourseError } from '../mistakes.ts';
import type { CourseFolder } from './course-folder.ts';
import type { Outline } from './outline.ts';

/** Whether a site has these pages depends on all of its lessons. */
const aboutAll = /\b(commands|review|teach)\b|\bchallenges\/?$/;

/**
 * Tells which lessons, guides and challenges have to be read to find the mistakes of one: those whose steps it names, the
 * project that it continues, any that may have its number, and those that have to teach what its tasks need.
 *
 * @param only its folder
 */
export function neededFor(only: string, course: CourseFolder, outline: Outline): (id: string) => boolean {
  const own = basename(resolve(only));
  const isChallenge = outline.challenges.includes(own);
  const [siblings, parent] = isChallenge ? [outline.challenges, 'challenges'] : [outline.lessons, ''];
  if (![...siblings, ...outline.guides].includes(own)) return () => false;
  try {
    const lesson = isChallenge ? undefined : course.lesson(own, outline);
    const { data } = lesson ?? course.challenge(own, outline);
    const { number } = data;
    const { project, removed = [] } = lesson?.data ?? {};
    const hasTasks = project !== undefined || lesson?.data.steps.some((step) => step.own ?? step.faults);
    const taughtUpTo = 'after' in data ? data.after : hasTasks ? own : '';
    const teaching = outline.lessons.slice(0, outline.lessons.indexOf(taughtUpTo) + 1);
    const named = [own, ...teaching, project?.continues, ...removed.map(({ movedTo }) => movedTo?.lesson)];
    const links = (lesson?.references ?? []).flatMap(({ kind, target }) => (kind === 'link' ? target : []));
    if (links.some((link) => !link.includes('://') && aboutAll.test(link))) return () => true;
    const linksToStepOf = (id: string): boolean => links.some((link) => link.includes(id) && link.includes('#'));
    const mayHaveNumber = (id: string): boolean =>
      siblings.indexOf(id) === number - 1 ||
      (siblings.includes(id) && !outline.included.has(id) && statesNumber(join(course.root, parent, id), number));
    return (id) => named.includes(id) || linksToStepOf(id) || mayHaveNumber(id);
  } catch (error) {
    if (!(error instanceof CourseError)) throw error;
    return (id) => id === own;
  }
}

/** Searches the text of a folder's sources, which is far quicker than parsing them. */
function statesNumber(path: string, number: number): boolean {
  const folder = new DiskFolder(path);
  const pattern = new RegExp(`number['"]?\\s*:\\s*${number}\\b`);
  const sources = folder.entries().filter((name) => /\.(?:mdx?|yaml)$/.test(name));
  return sources.some((name) => pattern.test(new TextDecoder().decode(folder.read(name))));
}
