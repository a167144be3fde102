/** SCORM packages. */
export const scorm = {
  course: 'Learn Docker Swarm',
  contents: 'Contents',
  next: 'Next: {title}',
  unrecorded: "This page isn't connected to your course, so your progress won't be recorded.",
  sameBrowser: 'Your cluster and files are saved in this browser, so come back to it to finish this project.',
  recorded: 'Recorded so far: {n} of {all} steps solved.',
  completed: "Recorded as complete. Practicing again won't lower your score.",
  kept: 'Progress not sent yet, but you can carry on. If you leave, reopen this lesson in this browser to send it.',
  unsaved: "Progress not sent yet. Keep this page open while it retries, or you'll lose your latest steps.",
  signedOutKept: "You've been signed out. This browser keeps your solved steps until you're back.",
  signedOutUnsaved: "You've been signed out, so you'll need to redo your latest steps.",
  otherLearner: 'Someone else is signed in, so work here would count for them. Sign out, then sign in as yourself.',
  signIn: 'Sign in',
};
