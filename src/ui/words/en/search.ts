/** The search. */
export const search = {
  title: 'Search this site',
  found: '{n} {n|result|results}',
  failed: 'Search could not be loaded.',
  /** The search shows the lesson of each result. */
  lesson: 'Lesson {n}',
  project: 'Project {n}',
  projectShort: 'P{n}',
  lessonNumber: '{n}',
  review: 'Practice',
  instead: 'Other ways to find it',
  nothing: 'No results. Try fewer words, a command or an error message.',
};
