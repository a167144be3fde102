import type { Course } from '../../course/index.ts';
import { withRole } from '../../lessons/model/roles.ts';
import type { Lesson } from '../../lessons/model/schema.ts';
import { embeddableIn } from '../../lessons/model/embeddable.ts';

const namesOf = (items: readonly { id: string }[]): string => items.map(({ id }) => id).join(', ');

/**
 * What goes into a course's SCORM package, and a notice about everything that doesn't. Challenges are added only on
 * request: an LMS grades a package by all its activities, so new ones would lower the results of a running course.
 */
export function contentsOf(
  course: Course,
  withChallenges: boolean,
): { activities: readonly Lesson[]; notices: readonly string[] } {
  const { lessons, challenges, guides } = course;
  const notices: string[] = [];
  if (!withChallenges && challenges.length > 0)
    notices.push(`Challenges are left out unless you add --challenges: ${namesOf(challenges)}`);
  if (withChallenges && challenges.length === 0) notices.push('--challenges adds nothing, because the course has none');
  if (guides.length > 0) notices.push(`Guides are left out, because they can't be packaged: ${namesOf(guides)}`);
  return { activities: withChallenges ? embeddableIn(course) : lessons, notices };
}

/** A package resumes by step, and most projects have only one. */
export function projectNotices(activities: readonly Lesson[]): string[] {
  const projects = withRole(activities, 'project');
  if (projects.length === 0) return [];
  return [`Learners have to finish a packaged project in one browser, which keeps its cluster: ${namesOf(projects)}`];
}

/** For a package with several lessons. Moodle's defaults grade and complete separate activities by the best one. */
export const gradingNotice = (separate = false): string =>
  separate
    ? 'In Moodle, set "Grading method" to "Learning objects" for a package with several activities. ' +
      'With any other method, one finished activity earns the full grade. ' +
      'If completion requires a status, also tick "All SCOs must return completion status", ' +
      'or one finished activity marks the whole package as done.'
    : 'The lessons are one activity, whose score is their average. To replace a package that has an activity for each ' +
      "lesson, add --separate, or the LMS drops its learners' records.";
