import type { CourseLab } from '../../../lessons/model/course-lab.ts';
import { exampleOf, type StartingPoint } from './new-lab.ts';

/** Takes the place of a lesson's ID in a recording's address. It's the playground's page, so no lesson has it. */
export const recordedAs = 'lab';

/**
 * The starting points whose diagram the build records: those that deploy an application. Each costs every build a
 * replay, so an author's course only has the one that its playground opens with.
 */
export const recordedStarts = (course: { isBuiltIn: boolean; lab?: CourseLab | undefined }): StartingPoint[] =>
  course.isBuiltIn ? ['example-shop', 'example-votes', 'example-trouble'] : [exampleOf(course.lab)];
