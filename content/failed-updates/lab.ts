import { slotsOn, type LessonLogic } from '../../src/lessons/index.ts';

/** The correct options of the questions whose answer depends on the learner's lab. */
export const answers: LessonLogic['answers'] = {
  reached: (view) => String(slotsOn(view, 'web', 'demo/web:2.0-crash')),
};
