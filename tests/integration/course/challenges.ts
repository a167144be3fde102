import { course } from '../../../src/course/built-in.ts';

/** All challenges, in their order. */
export const { challenges } = course;
