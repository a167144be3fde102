/** The front page. */
export const home = {
  problem:
    'When a server dies, so do its containers. Swarm joins your servers into one cluster, and starts the lost containers on the others.',
  headline: { first: 'Three hosts are running in this tab.', second: 'Learn Docker Swarm on their command line.' },
  honest:
    "An emulator with the same `docker` commands and output as a real Docker Swarm. There's nothing to install, no account and no time limit.",
  all: 'All lessons',
  begin: 'Start lesson {n}',
  resume: 'Resume lesson {n}, step {step}',
  far: '{done} of {all} lessons done',
  allDone: 'You have finished all {all} lessons. The cluster below is yours to experiment with.',
  afterAll: 'Fix a broken swarm',
  running: 'The running cluster',
  noScript: 'The lab needs JavaScript. You can read the lessons without it.',
  hint: 'Click a command to run it',
  endOne: 'Kill a container',
  course: 'Lessons',
  courseNote: 'Every step comes with the cluster it needs, so you can start anywhere.',
  forWhom:
    "For developers and operators who have run a container before. You'll learn to join servers into a swarm, deploy without downtime, and find and fix failures. The whole course takes about {n} hours.",
  done: 'Done',
  begun: 'Resume {done}/{all}',
  minutes: '{n} min',
  tools: 'Try it on your own setup',
  others: 'For your class and your docs',
  real: 'How it compares with real Docker',
  realText: {
    emulator:
      'The Docker in this tab is an emulator written in TypeScript. Its commands, output, error messages and timings are compared with recordings of a real swarm.',
    limits:
      "The containers have no Linux kernel: small programs stand in for each image. If you try something that isn't emulated, you get a message that says so instead of a fake result.",
  },
  facts: {
    version: 'emulated version of Docker Engine and the CLI',
    lessons: 'lessons, each with a lab',
    requests: 'requests sent outside this tab by the lab',
  },
};
