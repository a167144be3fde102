/** The links to the parts of the site, in the top bar, the menu, the footer and on the front page. */
export const siteLinks = {
  groups: {
    learn: 'Learn',
    practice: 'Practice',
    playground: 'Experiment',
    yourApp: 'Your app',
    reference: 'Reference',
    teach: 'Teach and write',
  },
  links: {
    overview: { name: 'How Swarm works', about: 'The whole idea in ten minutes, with nothing to type.' },
    lessons: { name: 'All lessons', about: 'The whole course, and how far you’ve come.' },
    fromCompose: { name: 'Move a Compose app', about: 'The lessons you need for the move, and then your own app.' },
    challenges: { name: 'Challenges', about: 'Repair a broken swarm, given only the symptom.' },
    onCall: { name: 'On call', about: 'Get paged for a new outage every day, find the cause, and fix it.' },
    review: { name: 'Today’s practice', about: 'About ten minutes of mixed tasks, from what you’ve learned.' },
    commands: { name: 'Cheat sheet', about: 'Every command in the course, on one page.' },
    playground: {
      name: 'Playground',
      about: 'Experiment on a swarm of your own: run any command, break things, and rewind.',
    },
    rehearse: {
      name: 'Convert and rehearse',
      about: 'Turn a Compose project into a stack, and see what would break before you deploy it.',
    },
    import: {
      name: 'Import your swarm',
      about: 'Copy a real swarm into the playground, and try a drain or an update there first.',
    },
    serve: { name: 'Test your tools', about: 'Connect the real Docker CLI or an SDK to an emulated swarm.' },
    teach: { name: 'Teach a class', about: 'Use ready-made plans and slides, and watch your learners’ clusters live.' },
    plans: { name: 'Teaching plans', about: 'Timetables for an hour, three hours, half a day and two days.' },
    handouts: { name: 'Handouts', about: 'Each lesson’s goals, key points and commands, ready to print.' },
    workshop: {
      name: 'Write a lesson',
      about: 'Write your own lesson or exercise, and export it for your site or LMS.',
    },
    embed: { name: 'Use it in your docs', about: 'Add a running cluster or Run buttons to your page.' },
    glossary: { name: 'Glossary', about: 'Swarm’s terms and task states, explained.' },
    emulated: { name: 'What is emulated', about: 'The commands and flags that work here, and what differs.' },
    laptop: { name: 'On your laptop', about: 'Start three real Docker hosts, and take the lessons on them.' },
    real: { name: 'On your own servers', about: 'Install Docker and set up a real swarm.' },
    manual: {
      name: 'Tools and manual',
      about: 'Teach a class, write lessons, put labs in your docs, or host Swarmbox.',
    },
  },
};
