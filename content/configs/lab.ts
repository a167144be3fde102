import { configText, type LessonLogic } from '../../src/lessons/index.ts';

/** The correct options of the questions whose answer depends on the learner's lab. */
export const answers: LessonLogic['answers'] = {
  addr: (view) => /addr: (\S+)/.exec(configText(view, 'registry-config') ?? '')?.[1] ?? 'none',
};
