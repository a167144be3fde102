/** The menu, and the links at the end of lessons and pages. */
export const menu = {
  menu: 'Menu',
  about: 'Links to every lesson, challenge, tool and reference page.',
  steps: 'Steps in this lesson',
  ownLab: 'Playground',
  challenges: 'Challenges',
  onCall: 'On call',
  lessons: 'Lessons',
  real: 'On your own servers',
  wholeManual: 'Manual: all topics',
  done: 'done',
  /** Steps that are solved, for screen readers. */
  begun: '{done} of {all} steps done',
  failed: 'The menu could not be loaded. Check your connection and open it again.',
};
