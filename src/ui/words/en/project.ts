/** Projects: their tests, the replays of those, and the learner's files. */
export const project = {
  title: 'What the test checks',
  about: 'It runs on a copy of your cluster, so try as often as you like.',
  unsaved: 'The editor has unsaved changes, which the test won’t see.',
  savedSince: 'You’ve saved a file since these results, so run the test again.',
  tested: 'The test is over: {n} of {all} checks passed.',
  passed: 'Passed.',
  failed: 'Failed.',
  taughtIn: 'Lessons that help:',
  promises: '{n} earlier {n|promise|promises} to keep',
  promisesKept: 'Earlier promises: {n} of {all} kept',
  promisedIn: 'You promised this in:',
  watch: 'Watch',
  replay: 'This is what happened to the copy of your cluster.',
  again: 'Play again',
  progress: 'Position in the replay',
  share: 'Share the replay',
  shared: 'Whoever opens this link watches the same test on your cluster. They can also see your commands and files.',
  files: {
    startedWith: {
      own: 'These are new servers, set up with your own files from the last project.',
      provided: 'You’re starting from the sample solution to the last project.',
    },
    startWith: { own: 'Use my files instead', provided: 'Use the sample solution instead' },
    confirm:
      'The project starts over on new servers. Your files from the last project are kept, so you can switch back.',
    startOver: 'Start over',
    download: 'Download your files',
    readme:
      'These are your files from the project “{title}”. Its recap says what to do next:\n{address}\n\n' +
      '{script} gives new hosts whatever you set up by hand in the lab, such as the swarm itself and its node labels. ' +
      'Run it on the first host before you deploy your stack. The data in your volumes isn’t included.\n',
    tooLarge:
      '`{folder}` has more than {n} files or {size} KB, so it can’t be downloaded or kept for the next project. Move out what you don’t need.',
    notKept: 'This browser couldn’t store your files for the next project. Download them to keep a copy.',
    notSaved: 'The download didn’t work. Please try again.',
  },
};
