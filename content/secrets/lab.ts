import { hostRunning, type LessonLogic } from '../../src/lessons/index.ts';

/** The correct options of the questions whose answer depends on the learner's lab. */
export const answers: LessonLogic['answers'] = {
  where: (view) => hostRunning('mysql', view) ?? 'none',
};
