export const announcements = {
  said: {
    goals: '{done} of {all} conditions met',
    explained: 'The explanation is now in the text, below the goal',
    allMet: 'All conditions met',
    service: '{name}: {have} of {want} running',
    gone: '{name} removed',
    node: '{host} is {state}',
    joined: '{host} joined the swarm',
    failed: '{name} failed',
  },
};
