/** The front page. */
export const home = {
  headline: 'Learn Docker Swarm by breaking one',
  lead: "Three emulated servers are running in this tab. There's nothing to install, and no account.",
  honest:
    "An emulator with the same `docker` commands and output as a real Docker Swarm. There's nothing to install, no account and no time limit.",
  all: 'See {n|the|all} {n} {n|lesson|lessons}',
  begin: 'Start lesson {n}',
  resume: 'Resume lesson {n}, step {step}',
  far: '{done} of {all} lessons done',
  allDone: 'You have finished all {all} lessons. The cluster below is yours to experiment with.',
  afterAll: 'Fix a broken swarm',
  running: 'The running cluster',
  noScript: 'The lab needs JavaScript. You can read the lessons without it.',
  demo: {
    cut: 'Cut the power',
    turnOn: 'Turn it back on',
    openTerminal: 'Open a terminal',
    hideTerminal: 'Hide the terminal',
    suggestions: 'Try:',
    scenes: {
      serving: "Three servers share a shop's visitors. What if `{host}` dies?",
      unnoticed:
        "`{host}` is dead, and the manager doesn't know yet. A few requests time out before the other servers stop passing them to it.",
      replacing: 'The manager has noticed that `{host}` is gone, and is starting a replacement.',
      recovered: 'All three copies of the shop are running without `{host}`, and nobody had to step in.',
      booting: 'The swarm is waiting to hear from `{host}`.',
      starting: 'A copy of the shop is missing, so the manager is starting another.',
      back: "`{host}` is ready for work, but has none, because Swarm doesn't move healthy containers.",
      changed: "You've made this cluster your own. Carry on in the terminal, or start over to see the power cut.",
    },
  },
  course: 'Lessons',
  courseNote:
    'After each part, a project has you take one online shop a step closer to production. If you know the material already, try the project first.',
  forWhom:
    "You'll learn to join servers into a swarm, deploy without downtime, and find and fix failures, in about {n} hours.",
  done: 'Done',
  begun: 'Resume {done}/{all}',
  minutes: '{n} min',
  tools: 'Try it on your own setup',
  beginProject: 'Start project {n}',
  resumeProject: 'Resume project {n}',
  farProjects: '{done} of {all} projects passed',
  optional: 'Optional',
  here: 'You are here',
  primer: 'New to containers? Start with lesson 0',
  more: 'There’s more',
};
