/** Exams in a live class. */
export const exam = {
  // Teacher
  heading: 'Set an exam',
  about:
    'Everyone gets the same on-call incidents, without hints. The clock starts for everyone at once, and the reviews stay closed until you end the exam.',
  limit: 'Time limit (minutes)',
  noLimit: 'None',
  start: 'Start the exam',
  running: 'The exam is running',
  changeLimit: 'Change the limit',
  untimed: "There's no time limit, so the exam runs until you end it.",
  left: '{time} left',
  extraLeft: 'Time is up, except for those with extra time, who have up to {time} left.',
  allUp: 'Time is up for everyone. End the exam to open the reviews.',
  end: 'End the exam',
  endSure: "This stops everyone, including those with extra time, and opens the reviews. You can't reopen the exam.",
  endNow: 'End it now',
  tooLate:
    "Work from {names} doesn't count, because it arrived too late or couldn't be replayed. If an outage held it up, give them extra time while the exam is running, or add their hand-in file.",
  overridden:
    "You've changed the exam marks of {names}. The results below show only what the replays earned, so export from the Marks tab.",
  extra: 'Extra time',
  extraHelp:
    "Set it before or during an exam. It applies to every exam until you remove it, and other learners don't see it.",
  choose: 'Choose…',
  extraMinutes: 'Extra minutes',
  give: 'Set extra time',
  hasExtra: '{name}: {n} extra {n|minute|minutes}',
  take: 'Remove',
  takeFrom: "Remove {name}'s extra time",
  // Learner
  started: 'Your teacher has started an exam.',
  goThere: 'Go to the exam',
  keepsRunning: '(runs even before you type, or if you pause)',
  almostUp: 'You have less than five minutes left.',
  sending: 'Sending your finished incidents to the teacher…',
  received: 'The teacher has received {n} {n|incident|incidents}.',
  refused:
    "The server didn't accept some of your incidents. They only count if you save the hand-in file and your teacher adds it.",
};
