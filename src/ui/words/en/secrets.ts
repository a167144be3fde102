/** The question before a link or a file with values that the user has brought in. */
export const secrets = {
  title: 'This contains values of your own.',
  values: 'The values',
  inText: 'In the text',
  inFile: 'In {path}',
  removeFirst: 'Whoever gets it can read them. If one is a real password, key or token, remove it first.',
  doNotShare: "If one is a real password, key or token, don't pass this on.",
  confirm: 'None of them is secret, so include them',
  cut: 'Share the lab as it was before the first of them',
  readable: "Whoever gets the file can read them, even if you've deleted them since.",
  withoutSteps: 'Leave out the steps whose labs contain them: {steps}',
  solveAgain: 'To hand in such a step, restart it and solve it without them.',
  withoutIncidents: 'Leave out the incidents that contain them, which then count as unfinished: {numbers}',
};
