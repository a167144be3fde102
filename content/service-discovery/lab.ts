import { serviceNamed, type LessonLogic } from '../../src/lessons/index.ts';

/** The correct options of the questions whose answer depends on the learner's lab. */
export const answers: LessonLogic['answers'] = {
  listed: (view) => {
    const running = serviceNamed(view, 'api')?.running ?? 0;
    return running > 3 ? 'more' : String(running);
  },
};
