import { course } from '../../course/built-in.ts';

/** All challenges, for the build of the site. In the browser, a page loads only its own. */
export const { challenges } = course;
