/* Our own course, whole, from `content/`. The package has `bundle/packaged-course.ts` instead. */
import { loadCourse, type Course } from './index.ts';

export const course: Course = await loadCourse();
