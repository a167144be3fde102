import {
  sharedNetwork,
  hostRunning,
  faultTolerance,
  rollbackChange,
  type LessonLogic,
} from '../../src/lessons/index.ts';

/** The correct options of the questions whose answer depends on the learner's lab. */
export const answers: LessonLogic['answers'] = {
  1: ({ swarm }) => swarm?.nodes[swarm.leader ?? '']?.hostname ?? 'none',
  2: (view) => String(faultTolerance(view)),
  3: (view) => hostRunning('app_db', view) ?? 'none',
  4: (view) => (sharedNetwork(view, 'app_vote', 'app_db') === undefined ? 'two' : 'three'),
  5: (view) => rollbackChange('app_vote', view),
};
