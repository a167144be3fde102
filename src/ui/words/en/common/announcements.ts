export const announcements = {
  said: {
    goals: '{done} of {all} conditions met',
    allMet: 'All conditions met',
    service: '{name}: {have} of {want} running',
    gone: '{name} removed',
    node: '{host} is {state}',
    joined: '{host} joined the swarm',
    failed: '{name} failed',
  },
};
