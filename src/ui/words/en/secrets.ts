/** The question before a link or a file that contains secrets. */
export const secrets = {
  title: 'This seems to contain secrets.',
  inText: 'In the text',
  inFile: 'In {path}',
  removeFirst: 'Whoever gets it can read them. If any of them are real, remove them first.',
  doNotShare: "If any of them are real, don't pass this on.",
  madeUp: "They're all made up, so include them",
  cut: 'Share the lab as it was before the first of them',
  readable: "Whoever gets the file can read them, even if you've deleted them since.",
  withoutSteps: 'Leave out the steps whose labs contain them: {steps}',
  solveAgain: 'To hand in such a step, restart it and solve it without them.',
  withoutIncidents: 'Leave out the incidents that contain them, which then count as unfinished: {numbers}',
};
