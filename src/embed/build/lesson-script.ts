import type { LessonData } from '../../lessons/formats/data.ts';

/** The content of `lessons/LESSON.js` for a lesson of another author's course. The lab's script has what it refers to. */
export const lessonScript = (lesson: LessonData): string =>
  `self.swarmboxLesson=new swarmboxLessons.LessonBuilder(swarmboxChecks).lesson(JSON.parse(${JSON.stringify(JSON.stringify(lesson))}))`;
