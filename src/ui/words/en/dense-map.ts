/** The map of a cluster with many hosts. */
export const denseMap = {
  help: 'Select a host for its terminal and actions, or a task for its state.',
  find: 'Find a host or task',
  noMatch: 'No host or task matches.',
  stateOnly: 'State only',
  stateOnlyHelp: "Show each task's state instead of its service's color",
  onlyProblems: 'Problems only',
  services: '{n} {n|service|services}',
  failing: '{n} failing',
  tasks: '{host}, {n} {n|task|tasks}',
  problems: '{n} {n|problem|problems}',
  none: 'No problems',
  next: 'Next problem',
};
