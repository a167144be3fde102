import { serviceNamed, type LessonLogic } from '../../src/lessons/index.ts';

/** The correct options of the questions whose answer depends on the learner's lab. */
export const answers: LessonLogic['answers'] = {
  replicas: (view) => {
    const { running = 0, desired = 0 } = serviceNamed(view, 'web') ?? {};
    return running > desired ? 'more' : running < desired ? 'fewer' : 'same';
  },
};
