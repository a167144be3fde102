/** The card at the end of a lesson, a part and the course. */
export const finish = {
  titles: {
    steps: 'To finish this lesson, go back to:',
    lesson: 'You’ve finished lesson {n}',
    project: 'You’ve passed project {n}',
    part: 'You’ve finished {part}',
    course: 'You’ve finished the course',
  },
  counts: {
    lesson: '{done} of {all} lessons done in {part}.',
    project: '{done} of {all} {all|project|projects} passed.',
    part: '{done} of {all} {all|lesson|lessons} done.',
    course: '{done} of {all} {all|lesson|lessons} done.',
  },
  missed: 'Lesson {n} is still open.',
  nextProject: 'Skip ahead to project {n}.',
  canDo: 'What you can do now',
  tryIt: 'Put it to the test',
  challenge: 'Challenge:',
  onCall: 'On call:',
  incident: 'Handle an incident based on the lessons you’ve finished',
};
