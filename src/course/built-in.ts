/*
 * Our own course, whole. In Node it is read from `content/`. Bundlers replace this module with one that imports it
 * ready-made, without its tests: see `plugin.ts`.
 */
import { loadCourse, type Course } from './index.ts';

export const course: Course = await loadCourse();
