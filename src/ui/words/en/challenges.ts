/** The challenges, and the guide to diagnosis. */
export const challenges = {
  title: 'Fix a broken swarm',
  about: 'You get one symptom and no steps. Any fix that leaves the swarm healthy counts.',
  guide: 'Find the fault in seven steps',
  number: 'Challenge {n}',
  stars: 'Difficulty {n} of 3',
  colleague: 'A colleague says',
  rules: "Removing the service doesn't count. You're done once the swarm has stayed healthy for 15 seconds.",
  hardware:
    'In any challenge, the fault could be in the hardware, such as a loose cable that no command can fix. Press a host in the cluster view to get at its power, disk and cables.',
  stuck: 'Not sure where to start?',
  solved: 'Fixed',
  took: 'Time taken: {time}',
  minutes: '{m} min {s} s',
  commands: 'Commands you used: {n}',
  noCommands: 'You fixed it without running any commands.',
  cause: 'What was wrong',
  ways: 'Ways to fix it',
  next: 'Next challenge',
  all: 'All challenges',
};
